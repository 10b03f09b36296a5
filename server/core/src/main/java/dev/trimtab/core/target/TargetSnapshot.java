package dev.trimtab.core.target;

import dev.trimtab.core.port.render.LazyRenderState;
import dev.trimtab.engine.schema.CanonicalPaths;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.SecretText;
import dev.trimtab.engine.validation.ConstraintIndexes;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.secret.SecretForms;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/**
 * One target's intended configuration at one revision; immutable, shares its structure with its neighbours.
 *
 * @param transaction index of the transaction that led here; 0 for a target that was never configured
 * @param time when that transaction was committed
 * @param indexes what validation knows about the tree
 * @param bytes its size, as {@link dev.trimtab.engine.tree.TreeSize} has it; 0 for one that was never the present configuration
 * @param renderState what the renderer knows about it; {@code RenderStates} resolves it
 */
public record TargetSnapshot(
        TargetId target,
        ServedModel served,
        Revision revision,
        long transaction,
        Instant time,
        DataTreeSnapshot intended,
        ConstraintIndexes indexes,
        long bytes,
        LazyRenderState renderState) {

    /** A configuration of which validation knows nothing yet. */
    public TargetSnapshot(
            TargetId target,
            ServedModel served,
            Revision revision,
            long transaction,
            Instant time,
            DataTreeSnapshot intended) {
        this(
                target,
                served,
                revision,
                transaction,
                time,
                intended,
                ConstraintIndexes.UNKNOWN,
                0,
                LazyRenderState.UNKNOWN);
    }

    public TargetSnapshot with(LazyRenderState known) {
        return new TargetSnapshot(target, served, revision, transaction, time, intended, indexes, bytes, known);
    }

    public LoadedModel model() {
        return served.model();
    }

    /** The defaults in use; for one thread. */
    public Existence existence() {
        return served.validator().existence(root());
    }

    /**
     * The topmost nodes that exist by default either here or in {@code after}, a snapshot of the same model, although nothing of
     * them was written or deleted.
     *
     * @param edited the topmost nodes that were
     */
    public List<Instance> implied(TargetSnapshot after, List<Instance> edited) {
        return served.validator().implied(root(), after.root(), edited);
    }

    /** A client's path with canonical keys, but for those that are stored in the spelling that it has. */
    public Path canonical(Path path) {
        return CanonicalPaths.of(
                model(), path, read(YangInstanceIdentifier.of()).orElse(null));
    }

    /** The whole configuration. */
    public NormalizedNode root() {
        return read(YangInstanceIdentifier.of()).orElseThrow();
    }

    public Optional<NormalizedNode> read(YangInstanceIdentifier id) {
        return intended.readNode(id);
    }

    /** A text about it or its backend, without its marked secrets. */
    public String masked(String text) {
        return model().root().hasMarks() ? SecretText.masked(model(), root(), text) : SecretForms.masked(text);
    }
}
