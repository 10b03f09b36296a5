package dev.trimtab.adapter.kit.entries;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.MapMaker;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.adapter.kit.objects.Omissions;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Makes an object of each entry that has functions. A normaliser may be in another process, and the kit's translation must not wait for one.
 * So each configuration is {@linkplain #prepare prepared} first. Thread-safe.
 */
final class EntryTranslator implements Translation {
    /** The keys of both maps are compared by identity. An entry that has not changed is the same node in the next configuration. */
    private final Map<JsonNode, EntryModel> models = new MapMaker().weakKeys().makeMap();

    private final Map<JsonNode, Prepared> prepared = new MapMaker().weakKeys().makeMap();

    /**
     * What an entry, or the root, gives.
     *
     * @param values the identities of the entry and of those above it
     * @param objects its own, if its list has functions, and the orders of the lists in it
     */
    private record Prepared(List<String> values, List<WantedObject> objects) {}

    /** Prepares the entries of a configuration that are new. */
    void prepare(TargetSystem system, JsonNode configuration) throws BackendException {
        EntryModel model = system.model();
        if (!models.containsKey(configuration)) {
            List<WantedObject> orders = new ArrayList<>();
            prepareBelow(system, model.model.root(), configuration, Path.ROOT, List.of(), orders);
            prepared.put(configuration, new Prepared(List.of(), orders));
            models.put(configuration, model);
        }
    }

    private void prepareBelow(
            TargetSystem system,
            SchemaNode schema,
            JsonNode node,
            Path path,
            List<String> parents,
            List<WantedObject> orders)
            throws BackendException {
        for (SchemaNode child : system.model().ways(schema)) {
            JsonNode value = node.path(EntryValues.member(child));
            if (child.kind() != SchemaNode.Kind.LIST) {
                prepareBelow(system, child, value, path.child(child.name()), parents, orders);
                continue;
            }
            prepareEntries(
                    system,
                    child,
                    value.valueStream()
                            .filter(one -> !prepared.containsKey(one))
                            .toList(),
                    path,
                    parents);
            Shape shape = system.model().shape(child);
            if (shape != null && shape.isOrdered() && !value.isEmpty()) {
                List<String> names = value.valueStream()
                        .map(entry -> requireNonNull(prepared.get(entry))
                                .objects()
                                .getFirst()
                                .key()
                                .name())
                        .toList();
                orders.add(new WantedObject(
                        EntryObjects.orderKey(shape, system.address, parents, system.target),
                        system.address,
                        path.child(child.name()),
                        EntryObjects.orderBody(shape, names)));
            }
        }
    }

    private void prepareEntries(
            TargetSystem system, SchemaNode list, List<JsonNode> entries, Path above, List<String> parents)
            throws BackendException {
        Shape shape = system.model().shape(list);
        List<ObjectNode> own =
                entries.stream().map(entry -> system.model().own(list, entry)).toList();
        List<ObjectNode> normalized = shape == null ? own : system.normalized(shape, parents, own);
        for (int i = 0; i < entries.size(); i++) {
            Path path = above.child(EntryValues.element(list, entries.get(i)));
            List<String> values = EntryObjects.joined(parents, EntryValues.identity(list, normalized.get(i)));
            List<WantedObject> objects = new ArrayList<>();
            if (shape != null) {
                ObjectKind kind = shape.list().kind();
                objects.add(new WantedObject(
                        EntryObjects.key(kind, system.address, values),
                        system.address,
                        path,
                        EntryObjects.body(kind, own.get(i), normalized.get(i))));
            }
            prepareBelow(system, list, entries.get(i), path, values, objects);
            prepared.put(entries.get(i), new Prepared(values, objects));
        }
    }

    /** Returns the identities of a prepared entry and of those above it. */
    List<String> values(JsonNode entry) {
        return requireNonNull(prepared.get(entry)).values();
    }

    /** Returns the objects of a prepared configuration in its own order, each before those that are inside it. */
    List<WantedObject> objects(ConfigNode configuration) {
        return parts(configuration).stream()
                .flatMap(part -> objectsOf(part).stream())
                .toList();
    }

    private List<WantedObject> objectsOf(ConfigNode part) {
        return requireNonNull(prepared.get(part.subtree())).objects();
    }

    @Override
    public List<ConfigNode> parts(ConfigNode configuration) {
        EntryModel model = models.get(configuration.subtree());
        List<ConfigNode> parts = new ArrayList<>();
        if (model != null) {
            if (!objectsOf(configuration).isEmpty()) {
                parts.add(configuration);
            }
            findParts(model, model.model.root(), configuration, parts);
        }
        return parts;
    }

    private static void findParts(EntryModel model, SchemaNode schema, ConfigNode node, List<ConfigNode> into) {
        for (SchemaNode child : model.ways(schema)) {
            String name = EntryValues.member(child);
            if (child.kind() == SchemaNode.Kind.LIST) {
                for (ConfigNode entry : node.entries(name, child.keys().toArray(String[]::new))) {
                    into.add(entry);
                    findParts(model, child, entry, into);
                }
            } else {
                findParts(model, child, node.container(name), into);
            }
        }
    }

    @Override
    public void translate(ConfigNode configuration, ConfigNode part, Wanted wanted) {
        objectsOf(part).forEach(wanted::add);
    }

    /** {@link EntryModel#unsent} accounts for the nodes outside the lists. */
    @Override
    public Omissions omissions() {
        return new Omissions().leavingTheRest();
    }
}
