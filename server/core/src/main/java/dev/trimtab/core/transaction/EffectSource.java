package dev.trimtab.core.transaction;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Asks the adapters of a target what a change destroys or leaves without effect. Thread-safe; a call blocks for some seconds at most, and does not fail. */
public interface EffectSource {
    /** Whether it is worth asking this source about a target. It answers at once. */
    boolean mayHaveEffects(TargetId target);

    /** Whether it is worth asking about one change of a target that has no effects otherwise. It calls no backend. */
    default boolean mayHaveEffects(TargetSnapshot before, TargetSnapshot after, TargetChange change) {
        return false;
    }

    /** Whether a backend has rules of its own for the objects of others, so that a take-over needs no right. Answers at once. */
    default boolean decidesTakeOvers(TargetId target, String backend) {
        return false;
    }

    /** Whether a backend of the target has not answered yet, and so may turn out to be an adapter. Answers at once. */
    default boolean hasUnknownBackend(TargetId target) {
        return false;
    }

    /** The destructive effects of a change, whether or not the adapters have it already. */
    List<DestructiveEffect> ofChange(TargetSnapshot before, TargetSnapshot after, Lineage lineage);

    /** The destructive effects of a migration that is not committed. */
    default List<DestructiveEffect> ofMigration(TargetId target, Migrated migration, Lineage lineage) {
        return List.of();
    }

    /** The places of a change that its rollback timer could not give back. It may be asked about any target. */
    default List<DestructiveEffect> ofPromisedUndo(TargetSnapshot before, TargetChange change) {
        return List.of();
    }

    /** The destructive effects of removing a target. Asked before it is removed. */
    List<DestructiveEffect> ofRemoval(TargetSnapshot present, boolean isUndo, boolean isUnconfirmed);

    /** Whether it is worth asking this source for the {@link #notices} of a target. Answers at once. */
    default boolean mayHaveNotices(TargetId target) {
        return false;
    }

    /** The adapters' warnings of a change, and the values that it leaves without effect. */
    default Notices notices(TargetSnapshot before, TargetSnapshot after, boolean isUndo) {
        return Notices.NONE;
    }

    /**
     * A value of somebody else that a change overwrites at a backend.
     *
     * @param path null if it is not known what the change overwrites there
     * @param text for people: the values with secrets masked, or why they are not known
     */
    record Overwrite(@Nullable Path path, String text) {}

    /** Reads the backends of one of the targets of a change that is not committed. */
    default List<Overwrite> overwrites(TargetId target, Map<TargetId, TargetChange> changes) {
        return List.of();
    }

    /** Whether a backend of the target gets no changes until somebody decides. Answers at once. */
    default boolean isHeld(TargetId target) {
        return false;
    }
}
