package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.objects.ClientContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives the objects that an import reads their keys in the model. Source: ADR 100. */
final class ImportKeys {
    private final NetBoxApi api;
    private final ClientContext context;
    private final boolean wasConfigured;

    /** @param wasConfigured whether the target has the site. What has the tag there is then the target's already, whatever its name */
    ImportKeys(NetBoxApi api, ClientContext context, boolean wasConfigured) {
        this.api = api;
        this.context = context;
        this.wasConfigured = wasConfigured;
    }

    boolean isOwn(JsonNode object) {
        return wasConfigured && api.isTagged(object);
    }

    /** The key of the entry that the ledger has an object for. */
    Optional<String> inLedger(Kind kind, JsonNode object) {
        return kind.keysInLedger(context, api.url(), object).stream()
                .map(key -> key.name().substring(key.name().lastIndexOf(Kind.SEPARATOR) + 1))
                .findFirst();
    }

    /**
     * The key of each object, by ID: that of the entry which the list has for it, or else a new one.
     *
     * @param taken the keys of the list, and of those that share its names; gets the new ones
     */
    Map<Long, String> of(Entry parent, String list, Kind kind, List<JsonNode> objects, Names names, Set<String> taken) {
        Map<String, Long> counts =
                objects.stream().collect(Collectors.groupingBy(kind::localName, Collectors.counting()));
        Map<String, List<String>> configured = parent.list(list)
                .collect(Collectors.groupingBy(
                        entry -> Names.inNetBox(entry.json()),
                        Collectors.mapping(entry -> entry.text("name"), Collectors.toList())));
        Set<String> present = parent.keys(list);
        Map<Long, String> keys = new HashMap<>();
        for (JsonNode object : objects.stream()
                .sorted(Comparator.comparing(one -> !names.isKey(kind.localName(one))))
                .toList()) {
            String name = kind.localName(object);
            String suffix = "-" + NetBoxApi.id(object);
            boolean isAlone = !name.isEmpty() && counts.getOrDefault(name, 0L) == 1;
            Optional<String> known = inLedger(kind, object)
                    .filter(present::contains)
                    .or(() -> configured.getOrDefault(name, List.of()).stream()
                            .filter(key -> isAlone || key.endsWith(suffix))
                            .findFirst());
            keys.put(NetBoxApi.id(object), known.orElseGet(() -> {
                String plain = names.isKey(name) ? name : names.derive(name, "");
                return isAlone && taken.add(plain) ? plain : names.free(names.derive(name, suffix), taken);
            }));
        }
        return keys;
    }
}
