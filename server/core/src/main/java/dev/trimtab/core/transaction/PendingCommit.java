package dev.trimtab.core.transaction;

import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A commit that waits for its confirmation, as one principal may see it.
 *
 * @param transaction 0 if it changed nothing
 * @param targets those that it locks, as far as the principal may see them; in the order of their names
 * @param mayDecide whether the principal may confirm it, cancel it and move its deadline
 * @param problem why it is not undone although its deadline has passed; empty if nothing is in the way
 * @param cause why it waits for a person, without a timer and without locks; null while it has both
 */
public record PendingCommit(
        String id,
        long transaction,
        String author,
        Instant deadline,
        List<TargetId> targets,
        boolean mayDecide,
        String problem,
        @Nullable Cause cause) {
    /** The names are stored. */
    public enum Cause {
        /** Its undo at the deadline has failed. */
        DEADLINE,
        /** A backend has refused it, and the undo that its author had asked for has failed. */
        REFUSAL,
        /** It is from a backup, and may have been confirmed since. */
        RESTORE
    }

    public boolean isLocking() {
        return cause == null;
    }
}
