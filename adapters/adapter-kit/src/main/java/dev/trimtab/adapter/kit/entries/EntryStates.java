package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leaves of state that the reads have returned for one target's own entries. Thread-safe. */
final class EntryStates {
    private static final Logger log = LoggerFactory.getLogger(EntryStates.class);

    private final TargetSystem system;
    private final ClientContext context;
    private final Runnable onChange;
    private final Map<ObjectKey, State> states = new ConcurrentHashMap<>();

    /** @param fits whether the model takes the leaves */
    private record State(Shape shape, Path entry, ObjectNode leaves, boolean fits) {}

    EntryStates(TargetSystem system, ClientContext context, Runnable onChange) {
        this.system = system;
        this.context = context;
        this.onChange = onChange;
    }

    /** Takes the state of some entries from their last read. */
    void follow(Collection<ObjectKey> keys) throws BackendException {
        List<ObjectKey> own = keys.stream().filter(this::hasState).toList();
        Map<ObjectKey, JsonNode> entries = system.entries(own);
        boolean isChanged = false;
        for (ObjectKey key : own) {
            Shape shape = system.shape(key);
            Path path = context.origin(key).orElse(null);
            JsonNode entry = entries.get(key);
            if (path == null || entry == null) {
                isChanged |= states.remove(key) != null;
                continue;
            }
            ObjectNode leaves = system.model()
                    .own(shape.schema(), EntryValues.part(shape.schema(), entry, false))
                    .remove(shape.schema().keys());
            State before = states.get(key);
            if (before == null || !before.equals(new State(shape, path, leaves, before.fits()))) {
                states.put(key, new State(shape, path, leaves, fits(new State(shape, path, leaves, true))));
                isChanged = true;
            }
        }
        if (isChanged) {
            onChange.run();
        }
    }

    private boolean hasState(ObjectKey key) {
        Shape shape = system.shape(key.kind().name());
        return shape != null && shape.schema().hasStateBelow() && !EntryObjects.isOrder(shape, key) && system.owns(key);
    }

    /** A system that cannot be read has no known state. */
    void clear() {
        if (!states.isEmpty()) {
            states.clear();
            onChange.run();
        }
    }

    private boolean fits(State state) {
        ObjectNode tree = JSON.createObjectNode();
        add(state, tree, new HashMap<>());
        LoadedModel model = system.model().model;
        List<Violation> violations = JsonReader.read(
                        model,
                        Instance.root(model),
                        tree.toString().getBytes(StandardCharsets.UTF_8),
                        true,
                        Content.ALL)
                .violations();
        if (!violations.isEmpty()) {
            log.atWarn()
                    .addKeyValue("target", system.target)
                    .addKeyValue("path", violations.getFirst().path())
                    .log("the state of an entry does not fit the model, and is left out");
        }
        return violations.isEmpty();
    }

    /** Returns the state as RFC 7951 JSON. */
    ObjectNode tree() {
        states.keySet().removeIf(key -> !system.owns(key));
        ObjectNode tree = JSON.createObjectNode();
        Map<Path, ObjectNode> nodes = new HashMap<>();
        states.values().stream()
                .filter(one -> one.fits()
                        && !one.leaves().isEmpty()
                        && system.model().shapes().contains(one.shape()))
                .sorted(Comparator.comparingInt(one -> one.entry().elements().size()))
                .forEach(one -> add(one, tree, nodes));
        return tree;
    }

    private static void add(State state, ObjectNode tree, Map<Path, ObjectNode> nodes) {
        node(state.shape().schema(), state.entry(), tree, nodes)
                .setAll(state.leaves().deepCopy());
    }

    private static ObjectNode node(SchemaNode schema, Path path, ObjectNode tree, Map<Path, ObjectNode> nodes) {
        ObjectNode known = path.isRoot() ? tree : nodes.get(path);
        if (known != null) {
            return known;
        }
        ObjectNode parent = node(requireNonNull(schema.parent()), path.parent(), tree, nodes);
        String name = EntryValues.member(schema);
        ObjectNode node = schema.kind() == SchemaNode.Kind.LIST
                ? parent.withArrayProperty(name)
                        .addObject()
                        .setAll(EntryValues.keys(schema, path.elements().getLast()))
                : parent.withObjectProperty(name);
        nodes.put(path, node);
        return node;
    }
}
