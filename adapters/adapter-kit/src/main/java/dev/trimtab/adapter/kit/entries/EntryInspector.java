package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Inspector.Difference;
import dev.trimtab.adapter.kit.Inspector.Discovery;
import dev.trimtab.adapter.kit.Observer;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.entries.EntryValues.Deviation;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the system with a target's configuration, and finds what an import would take. It writes nothing. Thread-safe. */
record EntryInspector(EntryEngine engine, EntryModel model) implements Inspector, Observer {
    @Override
    public List<Difference> drift(TargetId target, Configuration accepted) throws BackendException {
        return observe(target, accepted);
    }

    @Override
    public List<Difference> observe(TargetId target, Configuration configuration) throws BackendException {
        EntryClient client = engine.prepared(target, model, configuration.json());
        awaitOthers();
        List<WantedObject> wanted = engine.translator.objects(ConfigNode.root(configuration.json()));
        Map<ObjectKey, JsonNode> shown =
                client.shown(wanted.stream().map(WantedObject::key).toList());
        Set<Path> refused = engine.objects.remarks(target).stream()
                .filter(remark -> remark.status() == Remark.Status.REFUSED)
                .map(Remark::path)
                .collect(Collectors.toSet());
        List<Difference> differences = new ArrayList<>();
        Set<Path> missing = new HashSet<>();
        for (WantedObject object : wanted) {
            Path node = object.origin();
            JsonNode found = shown.get(object.key());
            if (Stream.iterate(node, path -> !path.isRoot(), Path::parent).anyMatch(missing::contains)) {
                continue;
            }
            if (found == null) {
                missing.add(node);
                differences.add(
                        refused.contains(node)
                                ? words(node, "no entry", "the refused entry")
                                : new Difference(node, null, null));
                continue;
            }
            List<Deviation> deviations =
                    EntryObjects.deviations(client.system.shape(object.key()), object.body(), found);
            // To name an entry in a configuration gives no right to read what somebody else has in it.
            if (!deviations.isEmpty()
                    && (refused.contains(node) || !engine.context().hasWritten(target, object.key()))) {
                differences.add(words(node, "an entry with other values", "as configured"));
            } else {
                deviations.forEach(one -> differences.add(difference(node, one)));
            }
            boolean isFromBackup =
                    engine.context().hasWritten(target, object.key()) && !client.system.owns(object.key());
            if (isFromBackup && client.hidesValues(object.body(), found)) {
                differences.add(
                        words(node, "a secret that cannot be read, and may be newer than the backup", "as configured"));
            }
        }
        return differences;
    }

    private void awaitOthers() throws BackendUnavailableException {
        try {
            Thread.sleep(engine.sharingWindow());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new BackendUnavailableException("the adapter stops");
        }
    }

    private static Difference difference(Path entry, Deviation deviation) {
        Path node = entry.append(deviation.path());
        if (deviation.isOrder()) {
            boolean isWholeList = !node.isRoot()
                    && node.elements().getLast().keys().isEmpty()
                    && deviation.path().isRoot();
            return words(
                    isWholeList ? node.parent() : node,
                    "another order of the list " + deviation.schema().name(),
                    "the configured order");
        }
        if (!(deviation.found() instanceof ObjectNode members)
                || deviation.schema().kind() != SchemaNode.Kind.LIST) {
            return new Difference(node, deviation.found(), null);
        }
        ObjectNode qualified = JSON.createObjectNode();
        members.forEachEntry((name, value) ->
                qualified.set(name.contains(":") ? name : deviation.schema().module() + ":" + name, value));
        return new Difference(node, qualified, null);
    }

    /** Such a difference cannot be adopted. */
    private static Difference words(Path node, String found, String intended) {
        return new Difference(node, new TextNode(found), new TextNode(intended));
    }

    @Override
    public List<Difference> takeCorrections(TargetId target) {
        return engine.objects.observer().orElseThrow().takeCorrections(target);
    }

    @Override
    public Discovery discover(TargetId target, JsonNode present) throws BackendException {
        ObjectNode all = present.isObject() ? present.deepCopy() : JSON.createObjectNode();
        discoverBelow(engine.prepared(target, model, all).system, model.model.root(), all, List.of());
        return new Discovery(all, List.of(), Set.of());
    }

    /** Adds the entries below a node that no target has. */
    private void discoverBelow(TargetSystem system, SchemaNode schema, ObjectNode node, List<String> parents)
            throws BackendException {
        for (SchemaNode child : model.ways(schema)) {
            String name = EntryValues.member(child);
            boolean isNew = !node.has(name);
            if (child.kind() == SchemaNode.Kind.LIST) {
                discoverEntries(system, child, node.withArrayProperty(name), parents);
            } else {
                discoverBelow(system, child, node.withObjectProperty(name), parents);
            }
            if (isNew && node.path(name).isEmpty()) {
                node.remove(name);
            }
        }
    }

    private void discoverEntries(TargetSystem system, SchemaNode list, ArrayNode entries, List<String> parents)
            throws BackendException {
        Map<List<String>, JsonNode> all = new LinkedHashMap<>();
        entries.forEach(entry -> all.put(engine.translator.values(entry), entry));
        Shape shape = model.shape(list);
        if (shape != null) {
            Predicate<List<String>> isOfOthers = values -> {
                ObjectKey key = EntryObjects.key(shape.list().kind(), system.address, values);
                return engine.context().owner(key).isPresent() && !system.owns(key);
            };
            system.list(shape, parents).forEach((own, entry) -> {
                List<String> values = EntryObjects.joined(parents, own);
                if (!all.containsKey(values) && !isOfOthers.test(values)) {
                    all.put(values, system.configuration(shape, entry));
                    entries.add(all.get(values));
                }
            });
            all.keySet().removeIf(isOfOthers);
        }
        for (var entry : all.entrySet()) {
            discoverBelow(system, list, (ObjectNode) entry.getValue(), entry.getKey());
        }
    }

    /** The consent of the import names the entries that it takes over. */
    @Override
    public void prepareImport(TargetId target, Configuration imported) {}
}
