package dev.trimtab.southbound.state;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.FittingReader;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/**
 * What a device answers when it is asked for its state now. A subscription may be sampled rarely, or have fallen silent.
 *
 * @param view has only that state; null if the device gives none on request
 * @param isUnanswered whether the device has failed to answer
 */
public record FreshState(@Nullable TargetView view, boolean isUnanswered) {
    public static final FreshState NONE = new FreshState(null, false);

    /** Reads some nodes. The target's reported state stays as it is. Blocks. */
    public static FreshState read(Backend device, TargetView target, List<Path> nodes) {
        LoadedModel model = target.model();
        DataTree tree = model.newOperationalTree();
        var draft = new TreeDraft(tree.takeSnapshot().newModification());
        try {
            for (Path node : nodes) {
                readings(device, node).forEach(reading -> add(draft, model, reading));
            }
            DataTreeModification modification = draft.finish();
            tree.validate(modification);
            tree.commit(tree.prepare(modification));
            return new FreshState(target.reporting(tree.takeSnapshot()), false);
        } catch (BackendUnavailableException _) {
            return new FreshState(null, true);
        } catch (DataValidationFailedException _) {
            return NONE;
        }
    }

    private static List<Backend.Reading> readings(Backend device, Path node) throws BackendUnavailableException {
        try {
            return device.readState(node);
        } catch (BackendRefusedException _) {
            return List.of();
        }
    }

    private static void add(TreeDraft draft, LoadedModel model, Backend.Reading reading) {
        try {
            Path path = CanonicalPaths.of(model, reading.path(), null);
            Instance at = PathResolver.resolve(model, path);
            NormalizedNode node =
                    FittingReader.read(model, path, reading.value()).node();
            if (node != null && !at.schema().isKey()) {
                TreeEdits.merge(draft, model, at, node);
            }
        } catch (FailureException _) {
            // The model lacks this node, so no hint refers to it.
        }
    }
}
