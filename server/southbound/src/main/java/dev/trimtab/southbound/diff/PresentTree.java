package dev.trimtab.southbound.diff;

import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.FittingReader;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.CanonicalValues;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.backend.Backend.Reading;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

    public boolean isEmpty() {
        return tree.readNode(YangInstanceIdentifier.of())
                .map(root -> ((DataContainerNode) root).isEmpty())
                .orElse(true);
    }

    public NormalizedNode root() {
        return tree.readNode(YangInstanceIdentifier.of()).orElseThrow();
    }
}
