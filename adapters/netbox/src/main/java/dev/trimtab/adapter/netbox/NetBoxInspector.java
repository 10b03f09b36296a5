package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Inspector.Difference;
import dev.trimtab.adapter.kit.Inspector.Discovery;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.Ownership;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Compares NetBox with a configuration, and prepares imports. Thread-safe. */
final class NetBoxInspector implements Inspector {
    private final NetBoxSettings settings;
    private final NetBoxApi api;
    private final NetBoxTranslation translation;
    private final ClientContext context;
    private final Grants grants;

    NetBoxInspector(
            NetBoxSettings settings,
            NetBoxApi api,
            NetBoxTranslation translation,
            ClientContext context,
            Grants grants) {
        this.settings = settings;
        this.api = api;
        this.translation = translation;
        this.context = context;
        this.grants = grants;
    }

    @Override
    public List<Difference> drift(TargetId target, Configuration accepted) throws BackendException {
        api.list("extras/tags/", "slug", List.of(api.tag())); // NetBox has to answer, also if nothing is configured
        Collection<Item> items = translation.items(accepted);
        Map<ObjectKey, JsonNode> found = find(items);
        Set<Path> missing = new HashSet<>();
        List<Difference> differences = new ArrayList<>();
        for (Item item : items) { // parents come first
            JsonNode object = found.get(item.key());
            if (isInside(missing, item.nearestLeaf())) {
                continue;
            }
            if (object != null && !isLoose(object)) {
                differences.addAll(compare(item, object, found));
            } else if (item.isImplied()) {
                differences.add(unfit(item, "is missing", "exists"));
            } else {
                missing.add(item.origin());
                differences.add(new Difference(item.origin(), null, null));
            }
        }
        return differences;
    }

    private Map<ObjectKey, JsonNode> find(Collection<Item> items) throws BackendException {
        Map<ObjectKey, JsonNode> bodies = items.stream().collect(Collectors.toMap(Item::key, Item::body));
        return new Finder(api, context, bodies)
                .find(items.stream().map(Item::key).toList());
    }

    /** Deleting a device leaves its cables with one end. */
    private static boolean isLoose(JsonNode object) {
        return object.has("a_terminations")
                && (object.path("a_terminations").isEmpty()
                        || object.path("b_terminations").isEmpty());
    }

    private static boolean isInside(Set<Path> nodes, Path path) {
        return !path.isRoot() && (nodes.contains(path) || isInside(nodes, path.parent()));
    }

    private List<Difference> compare(Item item, JsonNode object, Map<ObjectKey, JsonNode> found) {
        Kind kind = Kind.of(item.key());
        if (!api.isTagged(object)) {
            return kind.mayBeForeign() ? List.of() : List.of(unfit(item, "lacks the tag " + api.tag(), "has the tag"));
        }
        ObjectNode held = Fields.flat(kind, object);
        List<Difference> differences = new ArrayList<>();
        for (var field : differing(item, held, found).properties()) {
            String name = field.getKey();
            Item.Source source = item.source(name).orElse(null);
            JsonNode value = source == null ? null : source.reader().read(object);
            if (source != null && value != null && !Fields.isSame(value, source.configured())) {
                differences.add(new Difference(source.path(), Fields.isEmpty(value) ? null : value, null));
            } else {
                differences.add(unfit(
                        item,
                        "has " + name + " " + text(held.path(name)),
                        "has " + name + " " + text(field.getValue())));
            }
        }
        return differences;
    }

    private static String text(JsonNode value) {
        return Fields.isEmpty(value) ? "unset" : value.isTextual() ? value.asText() : value.toString();
    }

    /** The fields that an object has otherwise. A reference stands for the object that NetBox has for its key now. */
    private ObjectNode differing(Item item, JsonNode held, Map<ObjectKey, JsonNode> found) {
        return Fields.differing(resolved(item.body(), found), held);
    }

    private JsonNode resolved(JsonNode value, Map<ObjectKey, JsonNode> found) {
        ObjectKey key = Kind.referredTo(value, api.url());
        if (key != null) {
            JsonNode object = found.get(key);
            return object == null ? TextNode.valueOf(NetBoxBatch.name(key)) : object.path("id");
        }
        if (value.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(value.valueStream()
                            .map(element -> resolved(element, found))
                            .toList());
        }
        if (value.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            value.forEachEntry((name, member) -> copy.set(name, resolved(member, found)));
            return copy;
        }
        return value;
    }

    private static Difference unfit(Item item, String found, String intended) {
        String name = NetBoxBatch.name(item.key()) + " ";
        return new Difference(item.nearestLeaf(), TextNode.valueOf(name + found), TextNode.valueOf(name + intended));
    }

    @Override
    public Discovery discover(TargetId target, JsonNode present) throws BackendException {
        try {
            return new Importer(settings, api, context, present).run();
        } finally {
            api.setProgress("");
        }
    }

    @Override
    public String progress(TargetId target) {
        return api.progress();
    }

    /**
     * Only an object that is as the import describes it is handed over, so an import changes nothing in it but the tags. One that is the
     * target's already gets its tag back at once: no change would send it, and a correction would also overwrite people's edits.
     */
    @Override
    public void prepareImport(TargetId target, Configuration imported) throws BackendException {
        Collection<Item> items = translation.items(imported);
        Map<ObjectKey, JsonNode> found;
        api.setProgress("comparing " + items.size() + " objects with NetBox");
        try {
            found = find(items);
        } finally {
            api.setProgress("");
        }
        List<String> granted = new ArrayList<>();
        Map<Kind, List<JsonNode>> own = new TreeMap<>();
        for (Item item : items) {
            Kind kind = Kind.of(item.key());
            JsonNode object = found.get(item.key());
            if (object == null || api.isTagged(object)) {
                continue;
            }
            boolean isAsDescribed = !item.origin().isRoot()
                    && differing(item, Fields.flat(kind, object), found).isEmpty();
            Ownership ownership = context.ownership(item.key()).orElse(null);
            if (ownership != null && (isAsDescribed || isKnown(item.key(), ownership, object))) {
                context.identify(item.key(), object.path("id"));
                own.computeIfAbsent(kind, _ -> new ArrayList<>()).add(object);
            } else if (isAsDescribed) {
                granted.add(grants.name(kind, object));
            }
        }
        Tags.giveBack(api, own);
        grants.replace(granted);
    }

    /** Whether it is the very object of the ledger, and not one of others that is only referred to. */
    private boolean isKnown(ObjectKey key, Ownership ownership, JsonNode object) {
        return context.identifier(key)
                        .filter(id -> id.asLong() == NetBoxApi.id(object))
                        .isPresent()
                && (!Kind.of(key).mayBeForeign()
                        || ownership.provenance() == Provenance.CREATED
                        || Deletions.hadTag(ownership));
    }
}
