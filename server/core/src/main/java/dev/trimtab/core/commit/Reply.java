package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.PendingCommand;
import java.util.concurrent.CompletableFuture;

/**
 * The answer to a command that changes nothing: it is refused, or everything is as it wants it already.
 *
 * <p>It may follow from changes that are not durable yet, so it is given after them.
 *
 * @param result complete
 */
record Reply(PendingCommand pending, CompletableFuture<Attempt> result) implements Finished {
    static Reply of(PendingCommand pending, Attempt result) {
        return new Reply(pending, CompletableFuture.completedFuture(result));
    }

    static Reply failed(PendingCommand pending, Throwable failure) {
        return new Reply(pending, CompletableFuture.failedFuture(failure));
    }

    void give() {
        var _ = result.whenComplete((success, failure) -> {
            if (failure == null) {
                pending.result().complete(success);
            } else {
                pending.result().completeExceptionally(failure);
            }
        });
    }
}
