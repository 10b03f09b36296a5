package dev.trimtab.southbound.diff;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;

/**
 * The configuration by others in a list entry, or a container with presence, that is to be deleted.
 *
 * <p>That is everything that this server has not sent and that is no default of the model, also what a device fills in by itself.
 */
final class ForeignConfig {
    private static final JsonWriter.Options WRITTEN = new JsonWriter.Options(true, false, Content.CONFIG, 0);

    private final Path entry;
    private final LoadedModel model;
    private final List<TargetSnapshot> ours;
    private final Set<Path> theirs = new HashSet<>();
    /** Whether the backend tells of something that is ours. Some answer a question that they do not understand with nothing. */
    private boolean isSensible;

    private ForeignConfig(Path entry, LoadedModel model, List<TargetSnapshot> ours) {
        this.entry = entry;
        this.model = model;
        this.ours = ours;
    }

    /**
     * Asks a backend.
     *
     * @param ours all that this server may have sent
     * @return whether others have configured something at or below a path in the entry; yes where the backend does not tell
     */
    static Predicate<Path> in(Instance entry, LoadedModel model, List<TargetSnapshot> ours, DeviceReads device)
            throws BackendUnavailableException {
        var others = new ForeignConfig(entry.path(), model, ours);
        try {
            List<Reading> readings = device.at(entry);
            readings.forEach(others::add);
            others.addNodes(entry.path(), PresentTree.of(model, readings, null), device.areExact());
        } catch (BackendRefusedException e) {
            return _ -> true;
        }
        if (!others.isSensible) {
            return _ -> true;
        }
        return at -> others.theirs.stream().anyMatch(their -> at.contains(their) || their.contains(at));
    }

    private void add(Reading reading) {
        try {
            Instance at = PathResolver.resolve(model, reading.path());
            if (reading.value() instanceof Value.Json(byte[] text, boolean strict)) {
                Decoded decoded = JsonReader.read(model, at, text, strict, Content.ALL);
                if (decoded.node() == null || !decoded.violations().isEmpty()) {
                    theirs.add(entry); // such as nodes that the device's maker has added
                } else {
                    Leaves.walk(at, decoded.node(), WRITTEN, Visibility.ALL, Existence.STORED, this::addLeaf);
                }
            } else {
                addLeaf(at.path(), at.schema(), reading.value());
            }
        } catch (FailureException e) {
            theirs.add(entry);
        }
    }

    /** An entry with nothing but its keys is configuration too, and so is an empty container with presence. */
    private void addNodes(Path pattern, PresentTree present, boolean isExact) {
        for (Match node : PathResolver.expand(model, pattern, present.root())) {
            Instance at = node.instance();
            if (at.isEntry() || at.schema().presence()) {
                if (isOurs(at.path())) {
                    isSensible |= isExact;
                } else if (at.schema().config() && (isExact || !mayBeState(at.schema()))) {
                    theirs.add(at.path());
                }
            }
            if (node.node() instanceof LeafSetNode<?>
                    && isOurs(at.path())
                    && SharedLeafLists.ofOthers(node, ours).isPresent()) {
                theirs.add(at.path());
            }
            if (!at.schema().children().isEmpty() && !at.path().hasWildcard()) {
                addNodes(at.path().child(PathElement.ANY), present, isExact);
            }
        }
    }

    /** In OpenConfig's lists an entry without {@code config} is only state. Its key shows all the same. */
    static boolean mayBeState(SchemaNode list) {
        return list.children().stream()
                .anyMatch(child -> child.kind() == SchemaNode.Kind.CONTAINER
                        && Set.of("config", "state").contains(child.name()));
    }

    private boolean isOurs(Path path) {
        return ours.stream()
                .anyMatch(snapshot ->
                        !Nodes.at(snapshot, snapshot.canonical(path)).isEmpty());
    }

    private void addLeaf(Path path, SchemaNode schema, Value value) {
        if (isOurs(path)) {
            isSensible = true;
        } else if (schema.config() && !schema.isKey() && !isDefault(schema, value)) {
            theirs.add(path);
            theirs.add(CanonicalPaths.of(model, path, null));
        }
    }

    private static boolean isDefault(SchemaNode leaf, Value value) {
        if (leaf.defaults().isEmpty()) {
            return false;
        }
        List<Value> values = value instanceof Value.Sequence(var many) ? many : List.of(value);
        try {
            List<String> texts = values.stream()
                    .map(one -> leaf.type()
                            .canonical(leaf.type().normalize(leaf.type().fromValue(one))))
                    .toList();
            return Nodes.areDefault(leaf, texts);
        } catch (InvalidValueException e) {
            return false;
        }
    }
}
