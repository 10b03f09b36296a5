package dev.trimtab.core.transaction;

import com.google.common.base.Ascii;
import dev.trimtab.connections.Backoff;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetLockedException;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Undoes refused transactions for {@code undo-if-refused}. An undo that fails is stored like that of an unconfirmed commit, which raises an
 * alarm. It is retried while its cause may pass. Thread-safe.
 */
final class RefusalUndos {
    private static final Backoff RETRIES = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final int REASON_MAX = 2000;

    private final TransactionService transactions;
    private final ConfigStore store;
    private final Authorizer authorizer;

    /** In memory, since the store may be the cause. */
    private final Map<Long, Failed> failed = new ConcurrentHashMap<>();

    /** {@code due} is a {@link System#nanoTime}. */
    private record Failed(
            Principal author, TargetResult refusal, FailureException cause, int tries, long due, boolean isStored) {
        Failed again(FailureException next, boolean isNowStored) {
            return new Failed(
                    author,
                    refusal,
                    next,
                    tries + 1,
                    System.nanoTime() + RETRIES.after(tries).toNanos(),
                    isNowStored);
        }

        String id() {
            return "refused-" + refusal.index();
        }
    }

    private volatile Runnable onFailure = () -> {};

    RefusalUndos(TransactionService transactions, ConfigStore store, Authorizer authorizer) {
        this.transactions = transactions;
        this.store = store;
        this.authorizer = authorizer;
    }

    Failure.Refused undo(Principal author, TargetResult refusal) {
        try {
            return new Failure.Refused(
                    refusal.target(),
                    refusal.index(),
                    refusal.message(),
                    attempt(author, refusal.index()).index());
        } catch (FailureException e) {
            failed.put(refusal.index(), new Failed(author, refusal, e, 1, System.nanoTime(), false));
            onFailure.run();
            return new Failure.Refused(
                    refusal.target(),
                    refusal.index(),
                    refusal.message() + "; it could not be undone: " + reason(author, e)
                            + (mayPass(e) ? ". The server retries the undo" : ""),
                    0);
        }
    }

    /** The comment names no target: the readers of every other target of the transaction see it too. The key finds an undo whose answer was lost. */
    private CommitResult attempt(Principal author, long index) {
        return transactions
                .confirmedCommits()
                .undoRefused(author, index)
                .orElseGet(() -> transactions
                        .rollbacks()
                        .rollBack(
                                new RollbackCommand(
                                        author,
                                        index,
                                        new Terms(
                                                "a backend refused transaction " + index,
                                                "undo-if-refused-" + index,
                                                false),
                                        Source.REFUSAL_UNDO),
                                () -> false));
    }

    private static boolean mayPass(FailureException cause) {
        return ConfirmedCommits.isTransient(cause.failure()) || cause instanceof TargetLockedException;
    }

    private String reason(Principal author, FailureException cause) {
        return new VisibleFailures(authorizer).of(author, cause.failure()).message();
    }

    /** For one thread. */
    void retry() {
        failed.values().stream()
                .filter(one -> System.nanoTime() - one.due() >= 0)
                .forEach(this::retry);
    }

    private void retry(Failed one) {
        long index = one.refusal().index();
        Table<CommitRecord> records = CommitRecord.failedUndos(store);
        boolean isStored = one.isStored();
        try {
            if (!isStored) {
                records.put(one.id(), record(one));
                isStored = true;
            }
            if (mayPass(one.cause()) && records.find(one.id()).isPresent()) { // otherwise a person decides, or has
                attempt(one.author(), index);
                records.remove(one.id());
            }
            failed.remove(index);
        } catch (FailureException e) {
            failed.put(index, one.again(e, isStored));
        }
    }

    /** Its target counts as unchanged, so that delivery does not take the transaction for an unconfirmed one. */
    private CommitRecord record(Failed one) {
        TargetResult refusal = one.refusal();
        var targets = new TreeSet<>(Set.of(refusal.target()));
        return new CommitRecord(
                one.id(),
                one.author().subject(),
                refusal.time(),
                refusal.time(),
                refusal.target(),
                refusal.revision().value(),
                targets,
                targets,
                Map.of(),
                new CommitRecord.FailedUndo(
                        refusal.index(),
                        Ascii.truncate(reason(one.author(), one.cause()), REASON_MAX, "..."),
                        PendingCommit.Cause.REFUSAL));
    }

    /** Has {@code wake} called when there is something new to {@link #retry}. */
    void onFailure(Runnable wake) {
        onFailure = wake;
    }

    boolean hasRetries() {
        return !failed.isEmpty();
    }
}
