package dev.trimtab.core.transaction;

import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;

/**
 * A commit that waits for its confirmation, as one principal may see it.
 *
 * @param transaction 0 if it changed nothing
 * @param targets those that it locks, as far as the principal may see them; in the order of their names
 * @param mayDecide whether the principal may confirm it, cancel it and move its deadline
 * @param problem why it is not undone although its deadline has passed; empty if nothing is in the way
 * @param isLocking false once its undo has failed
 */
public record PendingCommit(
        String id,
        long transaction,
        String author,
        Instant deadline,
        List<TargetId> targets,
        boolean mayDecide,
        String problem,
        boolean isLocking) {}
