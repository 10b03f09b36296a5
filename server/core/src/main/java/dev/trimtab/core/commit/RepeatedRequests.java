package dev.trimtab.core.commit;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.log.TransactionLog;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Answers a request whose idempotency key has led to a transaction already. Thread-safe. */
final class RepeatedRequests {
    private final TransactionLog store;
    private final IdempotencyKeys keys;
    private final Executor background;

    /** @param background reads the earlier transaction, which may be large */
    RepeatedRequests(TransactionLog store, IdempotencyKeys keys, Executor background) {
        this.store = store;
        this.keys = keys;
        this.background = background;
    }

    /** Whether the request is such a one; it is answered then. */
    boolean answer(PendingCommand pending) {
        try {
            Optional<Long> index = keys.find(pending);
            index.ifPresent(earlier -> background.execute(() -> answer(pending, earlier)));
            return index.isPresent();
        } catch (FailureException e) {
            return pending.result().completeExceptionally(e);
        } catch (OutOfMemoryError e) { // the system has no thread left
            return pending.result().completeExceptionally(new Failure.Internal(e).asException());
        }
    }

    private void answer(PendingCommand pending, long index) {
        try {
            pending.result().complete(new Attempt.Done(earlier(index)));
        } catch (FailureException e) {
            pending.result().completeExceptionally(e);
        } catch (RuntimeException e) {
            pending.result().completeExceptionally(new Failure.Internal(e).asException());
        }
    }

    Optional<CommitResult> find(Principal principal, String key) {
        return keys.find(principal, key).map(this::earlier);
    }

    private CommitResult earlier(long index) {
        Transaction transaction = store.transaction(index)
                .map(TransactionCodec::decode)
                .orElseThrow(() -> new Failure.FailedPrecondition(
                                "this request was committed already, as transaction " + index
                                        + ", which is no longer kept; use a new idempotency key to make the change again")
                        .asException());
        return new CommitResult(index, transaction.time(), transaction.targets());
    }
}
