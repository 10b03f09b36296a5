package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.TransactionLog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes candidates to the log, one batch at a time, while the next batch is built on top of them. A large candidate is written
 * by itself, beside the batches.
 *
 * <p>What was built on a batch can be written only if all of that batch was committed and nothing else came between: {@link #awaitBatch}
 * says whether it was so. Not thread-safe: the committer uses it.
 */
final class LogWriter {
    /** The share of the newest batch in an average, as its reciprocal. */
    private static final int NEWEST = 8;

    private final TransactionLog store;
    private final LogFollower log;
    private final WorkingTrees trees;
    private final CommandQueue queue;
    private final Executor background;
    private final List<Large> large = new ArrayList<>();
    private @Nullable Batch written;
    private boolean isAsExpected = true;
    private boolean isInBackground;
    /** Moving averages of the times to build and to write a batch, in nanoseconds. */
    private long building;

    private volatile long writing;
    /** How many batches are in these averages; those of a few say nothing. */
    private long measured;

    private record Batch(List<Built> built, List<Reply> replies, CompletableFuture<List<CommitOutcome>> outcomes) {}

    /** Nothing is built on a large candidate, since its targets are locked. */
    private record Large(Batch batch, Runnable onSettled) {}

    /**
     * Writes nothing yet.
     *
     * @param queue gets the commands that have to be built again, and is woken when something is written
     */
    LogWriter(TransactionLog store, LogFollower log, WorkingTrees trees, CommandQueue queue, Executor background) {
        this.store = store;
        this.log = log;
        this.trees = trees;
        this.queue = queue;
        this.background = background;
    }

    boolean isBusy() {
        return written != null || !large.isEmpty();
    }

    boolean isWritingBatch() {
        return written != null && !written.outcomes().isDone();
    }

    /** Whether the same request is being written. */
    boolean isWriting(PendingCommand repeated) {
        return written != null
                && !repeated.key().isNone()
                && written.built().stream().anyMatch(one -> one.pending().repeats(repeated));
    }

    /** Brings the trees up to the log; called while nothing is being built. */
    void follow() {
        if (!log.follow()) {
            isAsExpected = false;
            awaitBatch();
        }
    }

    /** Does nothing if no batch is being written. */
    void whenBatchIsWritten(Runnable action) {
        if (written != null) {
            var _ = written.outcomes().whenComplete((_, _) -> action.run());
        }
    }

    /** Begins to write a large candidate, which the store takes in parts while batches go on. */
    void writeLarge(Built built, Runnable onSettled) {
        log.expect(List.of(built));
        var outcomes = begin(() -> store.commit(List.of(built.append())), background);
        var _ = outcomes.whenComplete((_, _) -> queue.wakeUp());
        large.add(new Large(new Batch(List.of(built), List.of(), outcomes), onSettled));
    }

    /** Shows and answers the large candidates that are written; called while nothing is being built. */
    void settleLarge() {
        for (Large one : List.copyOf(large)) {
            if (one.batch().outcomes().isDone()) {
                awaitBatch();
                large.remove(one);
                settle(one.batch().built(), one.batch().outcomes());
                one.onSettled().run();
            }
        }
    }

    /**
     * Begins to write what is stacked; the batch before must be settled.
     *
     * @param replies given when the batch is durable
     * @param isMoreComing whether there will be something else to do; otherwise the batch is settled when this returns
     * @param buildTime what it took to build the batch, in nanoseconds; 0 if it was built aside
     */
    void write(List<Built> stacked, List<Reply> replies, boolean isMoreComing, long buildTime) {
        building += buildTime == 0 ? 0 : (buildTime - building) / NEWEST;
        List<Built> wanted = wanted(stacked);
        boolean isWhole = wanted.size() == stacked.size();
        if (!isWhole) {
            trees.unstack();
            wanted.forEach(one -> one.candidate().stack());
            buildAgain(replies);
        }
        List<Reply> due = isWhole ? replies : List.of();
        if (wanted.isEmpty()) {
            due.forEach(Reply::give);
            return;
        }
        // Commands for a target that the batch adds can be built only when it is there.
        isInBackground = isMoreComing
                && isWorthwhile()
                && wanted.stream().noneMatch(one -> one.candidate().isOfSystem());
        measured++;
        log.expect(wanted);
        written = new Batch(wanted, due, commit(wanted, isInBackground ? background : Runnable::run));
        if (isInBackground) {
            whenBatchIsWritten(queue::wakeUp);
        } else {
            settle();
        }
    }

    /**
     * Whether to build and to write at the same time. The same writers make two batches of half the size then, and each takes as long to be
     * written as one of all: that pays only where building all takes longer.
     */
    private boolean isWorthwhile() {
        return measured < NEWEST || writing < (isInBackground ? 2 * building : building);
    }

    private CompletableFuture<List<CommitOutcome>> commit(List<Built> batch, Executor executor) {
        return begin(() -> commit(batch), executor);
    }

    /** Begins some work, which fails if it cannot begin. */
    private static <T> CompletableFuture<T> begin(Supplier<T> work, Executor executor) {
        try {
            return CompletableFuture.supplyAsync(work, executor);
        } catch (OutOfMemoryError e) { // the system has no thread left
            return CompletableFuture.failedFuture(e);
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one batch is written at a time
    private List<CommitOutcome> commit(List<Built> batch) {
        long began = System.nanoTime();
        List<CommitOutcome> outcomes =
                store.commit(batch.stream().map(Built::append).toList());
        writing += (System.nanoTime() - began - writing) / NEWEST;
        return outcomes;
    }

    /** Those that somebody still waits for. What was built on one of the others has to be built again. */
    private static List<Built> wanted(List<Built> stacked) {
        Set<UUID> dropped = new HashSet<>();
        List<Built> wanted = new ArrayList<>();
        for (Built built : stacked) {
            boolean orphan = !dropped.isEmpty() && built.candidate().buildsOnOneOf(dropped);
            if (orphan) {
                built.pending().result().complete(new Attempt.Overtaken());
            }
            if (orphan || built.pending().isGivenUp()) {
                dropped.add(built.candidate().id());
            } else {
                wanted.add(built);
            }
        }
        return wanted;
    }

    /** Shows and answers the batch if it is written. */
    void settleBatchIfWritten() {
        if (written != null && written.outcomes().isDone()) {
            settle();
        }
    }

    /**
     * Waits for the batch that is being written, and shows and answers it.
     *
     * @return whether what is stacked now can be written; otherwise it is forgotten, and has to be built again
     */
    boolean awaitBatch() {
        settle();
        boolean stands = isAsExpected;
        if (!stands) {
            trees.unstack();
            isAsExpected = true;
        }
        return stands;
    }

    private void settle() {
        Batch batch = written;
        if (batch != null) {
            written = null;
            boolean isCommitted = settle(batch.built(), batch.outcomes());
            isAsExpected &= isCommitted;
            if (isCommitted) {
                batch.replies().forEach(Reply::give);
            } else {
                buildAgain(batch.replies());
            }
        }
    }

    private void buildAgain(List<Reply> replies) {
        queue.putBack(replies.stream().map(Reply::pending).toList());
    }

    /** Returns whether all of it was committed, and nothing else came between. */
    private boolean settle(List<Built> batch, CompletableFuture<List<CommitOutcome>> written) {
        try {
            List<CommitOutcome> outcomes = written.join();
            boolean isExpected = log.follow();
            for (int i = 0; i < outcomes.size(); i++) {
                batch.get(i).answer(outcomes.get(i));
            }
            return isExpected && areCommitted(outcomes);
        } catch (CompletionException e) {
            if (batch.size() > 1 && isTooMuch(e.getCause())) {
                return batch.stream()
                        .map(one -> settle(List.of(one), commit(List.of(one), Runnable::run)))
                        .reduce(true, Boolean::logicalAnd);
            }
            for (Built one : batch) {
                if (batch.size() > 1
                        && isUnavailable(e.getCause())
                        && one.append().mayUseReserve()) {
                    settle(List.of(one), commit(List.of(one), Runnable::run)); // the disk may have room for it alone
                } else {
                    one.fail(e);
                }
            }
            return false;
        } catch (RuntimeException e) { // the next look at the log tells it again
            batch.forEach(one -> one.fail(e));
            return false;
        } finally {
            log.forget(batch);
        }
    }

    private static boolean areCommitted(List<CommitOutcome> outcomes) {
        return outcomes.stream().allMatch(CommitOutcome.Committed.class::isInstance);
    }

    private static boolean isUnavailable(@Nullable Throwable refusal) {
        return refusal instanceof FailureException e && e.failure() instanceof Failure.Unavailable;
    }

    /** Whether the appends are too large together, and perhaps not each. */
    private static boolean isTooMuch(@Nullable Throwable refusal) {
        return refusal instanceof FailureException e
                && (e.failure() instanceof Failure.Malformed || e.failure() instanceof Failure.Throttled);
    }

    /**
     * Answers what is still being written when its outcome is known, without showing it.
     *
     * @param stopped the answer to commands that would have to be built again
     */
    void close(FailureException stopped) {
        Stream.concat(Stream.ofNullable(written), large.stream().map(Large::batch))
                .forEach(batch -> answerLater(batch, stopped));
        written = null;
        large.clear();
    }

    private static void answerLater(Batch batch, FailureException stopped) {
        var _ = batch.outcomes().whenComplete((outcomes, failure) -> {
            if (failure == null) {
                for (int i = 0; i < outcomes.size(); i++) {
                    batch.built().get(i).answer(outcomes.get(i));
                }
            } else {
                batch.built().forEach(one -> one.fail(failure));
            }
            if (failure == null && areCommitted(outcomes)) {
                batch.replies().forEach(Reply::give);
            } else {
                batch.replies().forEach(reply -> reply.pending().result().completeExceptionally(stopped));
            }
        });
    }
}
