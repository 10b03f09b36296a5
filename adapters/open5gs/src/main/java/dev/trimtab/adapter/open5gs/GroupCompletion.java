package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives each group of a configuration the options that it does not set, and that all its members have. So an import completes the groups
 * of an earlier release under their names.
 *
 * @param configuration is edited
 * @param configured its subscribers before that
 */
record GroupCompletion(
        ObjectNode configuration,
        List<WantedObject> configured,
        Map<ObjectKey, Subscriber> documents,
        Set<ObjectKey> unreadable) {
    /** @param members the container {@code open5gs} that would describe each; an empty one if that is not known */
    private record Group(ObjectNode json, Set<ObjectNode> members) {
        boolean lacks(String option) {
            return !json.path(SessionOptions.CONTAINER).has(option)
                    && members.stream()
                            .anyMatch(member -> member.has(option)
                                    && !member.path(option)
                                            .equals(SessionOptions.DEFAULTS
                                                    .json()
                                                    .path(option)));
        }

        Optional<JsonNode> common(String option) {
            List<JsonNode> values = members.stream()
                    .map(member -> member.path(option))
                    .distinct()
                    .toList();
            return values.size() == 1 && !json.path(SessionOptions.CONTAINER).has(option)
                    ? values.getFirst().asOptional()
                    : Optional.empty();
        }
    }

    /** Answers what stays unset although some members have it, for people. */
    List<String> complete() throws BackendRefusedException {
        List<Group> groups = groups();
        long served = served(configured);
        List<String> options = Stream.concat(SessionOptions.NAMES.stream(), Stream.of(Service.TOTAL))
                .toList();
        for (String option : options) {
            if (groups.stream().anyMatch(group -> group.lacks(option))) {
                complete(groups, option, served);
            }
        }
        return groups.stream()
                .filter(group -> options.stream().anyMatch(group::lacks))
                .map(group ->
                        "group %s: not all its members have the same %s, or some are switched off; each keeps its own, and new cards get the default"
                                .formatted(
                                        group.json.path("device-group-id").asText(),
                                        options.stream().filter(group::lacks).collect(Collectors.joining(", "))))
                .toList();
    }

    /** The order and the total rate come from several groups together, so they are taken back if a document no longer fits. */
    private void complete(List<Group> groups, String option, long served) throws BackendRefusedException {
        List<ObjectNode> edited = new ArrayList<>();
        for (Group group : groups) {
            group.common(option)
                    .ifPresent(value -> edited.add(group.json
                            .withObjectProperty(SessionOptions.CONTAINER)
                            .set(option, value.deepCopy())));
        }
        // A session that is switched off may be the default.
        boolean isUnknown = (option.equals(SessionOptions.ORDER) || option.equals(Service.TOTAL))
                && groups.stream().anyMatch(group -> group.members.stream().anyMatch(ObjectNode::isEmpty));
        if (isUnknown || (!edited.isEmpty() && served(Open5gsTranslation.subscribers(configuration)) < served)) {
            edited.forEach(container -> container.remove(option));
        }
    }

    private long served(List<WantedObject> subscribers) {
        return subscribers.stream()
                .filter(object -> {
                    Subscriber held = documents.get(object.key());
                    return held != null && Subscriber.of(object.body()).isServedBy(held);
                })
                .count();
    }

    private List<Group> groups() {
        List<Group> groups = new ArrayList<>();
        Set<ObjectKey> withTotal = configured.stream()
                .filter(object -> Limit.of(object.body().path("total")).isComplete())
                .map(WantedObject::key)
                .collect(Collectors.toSet());
        ConfigNode root = ConfigNode.root(configuration.deepCopy());
        var sites = new EntryList(configuration, Core.SITES, "site-id");
        for (ConfigNode site : root.entries(Core.SITES, "site-id")) {
            ObjectNode json = sites.get(site.key("site-id"));
            var cards = new EntryList(json, "sim-card", "sim-id");
            var devices = new EntryList(json, "device", "device-id");
            var entries = new EntryList(json, "device-group", "device-group-id");
            Core.find(site)
                    .map(core -> Service.byGroup(root, site, core, (_, _) -> {}))
                    .orElse(Map.of())
                    .forEach((id, service) -> {
                        Set<ObjectNode> members = entries.get(id)
                                .path("device")
                                .valueStream()
                                .flatMap(member ->
                                        devices.get(member.path("device-id").asText()).optional("sim-card").stream())
                                .flatMap(card -> cards.get(card.asText()).optional("imsi").stream())
                                .map(imsi -> Subscriber.key(service.database(), imsi.asText()))
                                .filter(key -> documents.containsKey(key) || unreadable.contains(key))
                                .map(key -> describe(documents.get(key), service, withTotal.contains(key)))
                                .collect(Collectors.toSet());
                        groups.add(new Group(entries.get(id), members));
                    });
        }
        return groups;
    }

    /** @param hasTotal whether one of its groups has the total rate already, also one that is switched off */
    private static ObjectNode describe(@Nullable Subscriber held, Service service, boolean hasTotal) {
        ObjectNode container = JsonNodeFactory.instance.objectNode();
        if (held != null) {
            service.session().in(held.sessions()).ifPresent(session -> {
                container.setAll(session.options().json());
                if (!hasTotal && held.total().isExact() && !held.total().equals(held.highestRate())) {
                    GroupImport.total(held, session).putInto(container, Service.TOTAL);
                }
            });
        }
        return container;
    }
}
