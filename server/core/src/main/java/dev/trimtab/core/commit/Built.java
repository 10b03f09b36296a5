package dev.trimtab.core.commit;

import dev.trimtab.core.command.Lineage;
import java.util.Map;
import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;

/**
 * A candidate that can be proposed.
 *
 * @param transaction what it becomes, still without an index
 * @param payload the transaction as the log has it
 * @param records those of the command and of the write checks
 */
@SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
record Built(Candidate candidate, Transaction transaction, byte[] payload, List<RecordChange> records)
        implements Finished {
    /** The size limit of a candidate that shares a log entry with others. */
    static final int SMALL_BYTES_MAX = 96 << 10;

    static Built of(Candidate candidate, Map<TargetId, Lineage> examined, List<RecordChange> records, Instant now) {
        PendingCommand pending = candidate.pending();
        Command command = pending.command();
        var transaction = new Transaction(
                0,
                now,
                command.principal().subject(),
                command.principal().actor().account(),
                command.comment(),
                pending.key(),
                candidate.changes(examined),
                command.comment().isEmpty() ? Set.of() : candidate.unchanged());
        return new Built(candidate, transaction, TransactionCodec.encode(transaction), records);
    }

    @Override
    public PendingCommand pending() {
        return candidate.pending();
    }

    /** Whether it takes long to write, too. */
    boolean isLarge() {
        return bytes() > SMALL_BYTES_MAX;
    }

    /** About what it takes in the log, with its records. */
    long bytes() {
        long bytes = payload.length;
        for (RecordChange change : records) {
            bytes += change.value().map(value -> value.length).orElse(0);
        }
        return bytes;
    }

    /** Completes the command with the store's outcome. */
    void answer(CommitOutcome outcome) {
        pending()
                .result()
                .complete(
                        switch (outcome) {
                            case CommitOutcome.Committed(long index) ->
                                new Attempt.Done(new CommitResult(
                                                index,
                                                transaction.time(),
                                                transaction.at(index).targets())
                                        .withNotices(candidate.notices()));
                            case CommitOutcome.Conflict _ -> new Attempt.Overtaken();
                            case CommitOutcome.RecordConflict(String key) ->
                                new Attempt.RecordChanged(new RecordChangedException(key));
                        });
    }

    /** Fails the command, since the store gave no outcome. */
    void fail(Throwable reason) {
        Throwable cause = reason.getCause();
        if (cause == null || !(reason instanceof CompletionException)) {
            cause = reason;
        }
        pending()
                .result()
                .completeExceptionally(
                        cause instanceof FailureException ? cause : new Failure.Internal(cause).asException());
    }

    Append append() {
        return candidate.append(payload, records);
    }

    /** The same, where other targets than its own have come, gone or changed since. */
    Built withSystem(Base present) {
        return new Built(candidate.withSystem(present), transaction, payload, records);
    }
}
