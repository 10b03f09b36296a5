package dev.trimtab.core.transaction;

import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.commit.Committer;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Drives a committer on the thread of the test. */
final class Steps {
    private Steps() {}

    /** Queues the commands together, and steps until all are answered. */
    static void commit(Committer committer, List<PendingCommand> commands) {
        commands.forEach(committer::offer);
        until(committer, () -> commands.stream().allMatch(one -> one.result().isDone()));
    }

    static CommitResult result(PendingCommand pending) {
        return ((Attempt.Done) pending.result().join()).result();
    }

    static void until(Committer committer, BooleanSupplier condition) {
        try {
            while (!condition.getAsBoolean()) {
                committer.step();
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
