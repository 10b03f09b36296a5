package dev.trimtab.southbound.observe;

import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.FittingReader;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.CanonicalValues;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/**
 * A backend's configuration, decoded with a model.
 *
 * @param tree everything that fits the model
 * @param foreign what does not
 */
public record PresentTree(DataTreeSnapshot tree, List<Violation> foreign) {
    private static final String UNREADABLE = "unreadable";

    public PresentTree {
        foreign = List.copyOf(foreign);
    }

    /**
     * Builds the tree from a backend's readings.
     *
     * @param intended the root of the configuration that the readings are compared with; null if there is none
     */
    public static PresentTree of(LoadedModel model, List<Reading> readings, @Nullable NormalizedNode intended) {
        var draft = new TreeDraft(model.newOperationalTree().takeSnapshot().newModification());
        List<Violation> foreign = new ArrayList<>();
        for (Reading reading : readings) {
            try {
                Path path = CanonicalPaths.of(model, reading.path(), intended);
                Decoded decoded = FittingReader.read(model, path, reading.value());
                foreign.addAll(decoded.violations());
                reading.unreadable()
                        .forEach((node, reason) -> foreign.add(
                                new Violation(spelled(model, node, intended), UNREADABLE, null, reason, null)));
                if (decoded.node() != null) {
                    Instance at = PathResolver.resolve(model, path);
                    NormalizedNode node = at.schema().isKey()
                            ? ImmutableNodes.leafNode(at.schema().id(), keyOf(at))
                            : CanonicalValues.of(at, decoded.node(), intended);
                    TreeEdits.merge(draft, model, at, node);
                }
            } catch (FailureException e) {
                foreign.add(unknown(model, reading.path(), e));
            }
        }
        return new PresentTree(
                TreeEdits.after(draft.finish()), foreign.stream().distinct().toList());
    }

    private static Path spelled(LoadedModel model, Path node, @Nullable NormalizedNode intended) {
        return Nodes.isKnown(model, node)
                ? PathResolver.resolve(model, CanonicalPaths.of(model, node, intended))
                        .path()
                : node;
    }

    /** A key leaf has the spelling of its path. */
    private static Object keyOf(Instance key) {
        var entry = (NodeIdentifierWithPredicates) key.id().coerceParent().getLastPathArgument();
        return Objects.requireNonNull(entry.getValue(key.schema().qname()));
    }

    /** Names the topmost node that the model does not have: many devices tell each leaf below it. */
    private static Violation unknown(LoadedModel model, Path path, FailureException failure) {
        Path above = path.isRoot() ? path : path.parent();
        if (!above.isRoot()) {
            try {
                PathResolver.resolve(model, above);
            } catch (FailureException e) {
                return unknown(model, above, e);
            }
        }
        String message = failure.failure().message();
        String place = "path " + path;
        String reason =
                message.startsWith(place) ? message.substring(message.indexOf(": ", place.length()) + 2) : message;
        return new Violation(path, "unknown-element", null, reason, null);
    }

    /** Whether the device has a value at or above a node that could not be decoded. */
    public boolean isUnreadable(Path node) {
        return foreign.stream()
                .anyMatch(one -> one.rule().equals(UNREADABLE)
                        ? Nodes.isWithin(node, one.path())
                        : hasUnfitKey(node, one.path()));
    }

    /** An entry whose key does not fit is reported at its list, and may be any of ours. */
    private static boolean hasUnfitKey(Path node, Path unfit) {
        return Stream.iterate(node, path -> !path.isRoot(), Path::parent)
                .filter(entry -> !entry.elements().getLast().keys().isEmpty())
                .anyMatch(entry -> unfit.equals(Nodes.list(entry))
                        || entry.elements().getLast().keys().keySet().stream()
                                .anyMatch(key -> unfit.equals(Nodes.list(entry).child(key))));
    }

    /** Whether the device has a value at a node that its type does not take. */
    public boolean isUnfit(Path node) {
        return foreign.stream()
                .anyMatch(one -> !one.rule().equals(UNREADABLE) && one.path().equals(node));
    }

    /**
     * Whether the device shows a node as configuration. In OpenConfig's lists an entry without {@code config} is only state.
     *
     * @param isExact see {@link Backend#readsExactly}
     */
    public boolean configures(Instance node, boolean isExact) {
        SchemaNode config = isExact ? null : node.schema().child("config");
        boolean hasConfig = config != null
                && config.kind() == SchemaNode.Kind.CONTAINER
                && config.choices().isEmpty();
        return tree.readNode(config != null && hasConfig ? node.id().node(config.id()) : node.id())
                .isPresent();
    }

    /** The configuration at a node; empty if the device does not show it, or the model has none. */
    public Optional<String> json(LoadedModel model, Path node) {
        return Optional.of(node)
                .filter(path -> Nodes.isKnown(model, path))
                .map(path -> PathResolver.logged(model, path))
                .flatMap(at -> tree.readNode(at.id())
                        .map(found -> new String(Difference.json(at.schema(), found), StandardCharsets.UTF_8)));
    }

    /** False if it has something, and none of it fits the model. It has then lost our configuration, or uses another model. */
    public boolean isUnderstood() {
        return !isEmpty() || foreign.isEmpty();
    }

    private boolean isEmpty() {
        return tree.readNode(YangInstanceIdentifier.of())
                .map(root -> ((DataContainerNode) root).isEmpty())
                .orElse(true);
    }

    public NormalizedNode root() {
        return tree.readNode(YangInstanceIdentifier.of()).orElseThrow();
    }
}
