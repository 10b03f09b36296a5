package dev.trimtab.core.commit;

import com.google.common.collect.Sets;
import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.Previews;
import dev.trimtab.core.candidate.RenderStates;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.candidate.UsedValues;
import dev.trimtab.core.candidate.WorkingTree;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Turns commands into committed transactions, a batch at a time, and follows the log; the single writer of the trees.
 *
 * <p>It is a state machine, and {@link #step} makes one transition:
 *
 * <pre>
 * Idle     to Building  when there are commands whose targets are not locked
 * Building to Ready     when all of them are built, or one is slow
 * Ready    to Building  when more arrive while the batch before is being written
 * Ready    to Idle      when that is written; this batch is proposed
 * </pre>
 *
 * A command is in one place at a time: the {@link CommandQueue}, the batch that is being built, a {@link SlowBuild}, or the {@link LogWriter}.
 * Not thread-safe but for what says so: {@link CommitThread} gives it one thread.
 */
public final class Committer {
    /** How long everybody waits for a further slow command, after the first. */
    private static final Duration PATIENCE_MIN = Duration.ofMillis(2);
    /** How soon it sees what nobody wakes it for: a caller that has left, a loaded model, a saved checkpoint. */
    private static final Duration POLL = Duration.ofMillis(20);

    /** How soon an idle one sees that a checkpoint needs a new key, or a retry. */
    private static final Duration IDLE_POLL = Duration.ofSeconds(1);

    /** Replaying one transaction takes less, even if it adds a large model. */
    private static final Duration STALL_MAX = Duration.ofSeconds(30);

    private final ConfigStore store;
    private final TransactionSettings settings;
    private final WorkingTrees trees;
    private final TargetLocks locks;
    private final List<SlowBuild> slow = new ArrayList<>();
    private final CommandQueue queue;
    private final LogFollower log;
    private final AdmissionChain admission;
    private final Builders builders;
    private final Previews previews;
    private final RepeatedRequests repeated;
    private final LogWriter writer;
    private State state = new Idle();
    private Duration patience;

    private sealed interface State {}

    /** No batch is being built. One may be being written. */
    private record Idle() implements State {}

    /** A builder thread works on the batch. */
    private record Building(Batch batch, Future<?> thread) implements State {}

    /** The batch waits for the one before it. */
    private record Ready(Batch batch) implements State {}

    /** @param isPipelined whether the batch before was being written when this one began */
    private record Batch(BatchBuilder builder, boolean isPipelined) {}

    public Committer(
            ConfigStore store,
            Catalogs catalogs,
            Targets targets,
            InstantSource clock,
            IdempotencyKeys keys,
            TransactionSettings settings,
            Supplier<Optional<Renderer>> renderer) {
        this.store = store;
        this.settings = settings;
        this.trees = new WorkingTrees(store, renderer);
        this.locks = new TargetLocks(trees);
        this.patience = settings.patience();
        this.queue = new CommandQueue(settings.queueMax());
        this.log = new LogFollower(store, catalogs, targets, keys, trees);
        this.admission = new AdmissionChain(catalogs, targets);
        this.builders = new Builders(catalogs, trees, admission, clock);
        this.previews = new Previews(catalogs, trees, targets);
        this.repeated = new RepeatedRequests(store, keys, builders.threads());
        this.writer = new LogWriter(store, log, trees, queue, builders.threads());
    }

    /**
     * Sets the term that makes the ids of its appends unique; called before the first commit.
     *
     * @param term a number that no other committer has had, on any server
     */
    public void begin(long term) {
        trees.numberAppends(term);
    }

    /** The admission chain; for any thread. */
    public AdmissionChain admission() {
        return admission;
    }

    /** For any thread. */
    public void avoid(UsedValues values) {
        trees.avoid(values);
    }

    public RenderStates renderStates() {
        return trees.renderStates();
    }

    /** Previews of commands on these trees; for any thread. */
    public Previews previews() {
        return previews;
    }

    /** Index of the newest transaction in the trees; for any thread. */
    public long followed() {
        return log.followed();
    }

    /** Begins with the newest checkpoint in a folder, and saves further ones there; called before {@link #follow}. */
    public void restore(CheckpointFolder folder, Supplier<Collection<TargetSnapshot>> held) throws IOException {
        log.restore(folder, held);
    }

    /** Applies what the log holds beyond the trees; called before anything else. */
    public void follow() {
        log.follow();
    }

    /** Waits until the trees have what the log has now, for as long as they advance. For any thread. */
    public void awaitLog() {
        long last = store.lastIndex();
        try {
            for (long before = -1; !log.await(last, STALL_MAX); before = log.followed()) {
                if (log.followed() == before) {
                    throw new Failure.Unavailable(
                                    "transaction " + store.indexes().next(before), STALL_MAX)
                            .asException();
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Failure.Unavailable("the server", STALL_MAX).asException();
        }
    }

    /** Queues a command; false if too many wait. For any thread. */
    public boolean offer(PendingCommand pending) {
        return queue.offer(pending);
    }

    CommandQueue queue() {
        return queue;
    }

    /** Whether a command has not been answered yet. */
    public boolean isBusy() {
        return !(state instanceof Idle) || writer.isBusy() || !slow.isEmpty() || !queue.isEmpty();
    }

    /** Makes one transition, or waits a moment for something to do. */
    public void step() throws InterruptedException {
        switch (state) {
            case Idle _ -> state = collect();
            case Building(Batch batch, Future<?> thread) -> state = awaitBuilder(batch, thread);
            case Ready(Batch batch) -> {
                if (!grow(batch)) {
                    state = new Idle();
                    propose(batch);
                }
            }
        }
    }

    /** Takes in what has been finished meanwhile, and begins a batch with the commands that may begin. */
    private State collect() throws InterruptedException {
        if (!isBusy()) {
            log.followNews();
            if (!queue.await(POLL)) {
                awaitNews();
            }
            return state;
        }
        catchUp();
        List<PendingCommand> commands = queue.take(settings.batchMax(), locks.mayBegin());
        if (commands.isEmpty()) {
            patience = settings.patience();
            if (isBusy()) {
                queue.await(POLL);
            }
            return state;
        }
        var batch = new Batch(new BatchBuilder(builders::build), writer.isWritingBatch());
        if (commands.stream().anyMatch(writer::isWriting)) {
            writer.awaitBatch();
        }
        writer.whenBatchIsWritten(batch.builder()::wakeUp);
        return build(batch, commands);
    }

    /** It watches the store only after a quiet moment, so that a busy follower replays in batches. */
    private void awaitNews() throws InterruptedException {
        try (var _ = store.watch(queue::wakeUp)) {
            if (log.isSettled()) {
                queue.await(IDLE_POLL);
            }
        }
    }

    private void catchUp() {
        try {
            writer.follow();
            slow.forEach(SlowBuild::cancelIfGivenUp);
            List<SlowBuild> finished =
                    slow.stream().filter(one -> one.finished().isDone()).toList();
            if (!finished.isEmpty() || !writer.isWritingBatch()) {
                writer.awaitBatch();
            }
            writer.settleLarge();
            slow.removeAll(finished);
            finished.forEach(this::propose);
        } catch (FailureException e) {
            fail(queue.takeAll(), e);
        } catch (RuntimeException e) {
            fail(queue.takeAll(), new Failure.Internal(e).asException());
            throw e;
        }
    }

    private State build(Batch batch, List<PendingCommand> commands) {
        List<PendingCommand> fresh =
                commands.stream().filter(pending -> !repeated.answer(pending)).toList();
        try {
            return new Building(batch, batch.builder().add(fresh, builders.threads()));
        } catch (OutOfMemoryError e) { // the system has no thread left
            fail(fresh, new Failure.Internal(e).asException());
            return new Ready(batch);
        }
    }

    /** The batch before is answered as soon as it is written. A slow command is left to its thread, with its targets locked. */
    private State awaitBuilder(Batch batch, Future<?> thread) {
        if (!batch.builder().await(patience)) {
            writer.settleBatchIfWritten();
            return state;
        }
        batch.builder().slow().ifPresent(pending -> {
            Map<TargetId, WorkingTree.BaseSnapshot> bases = new HashMap<>();
            for (TargetId target : locks.wanted(pending)) {
                if (locks.areFree(
                        Set.of(target))) { // the renderer may have led it to the target of another slow command
                    trees.find(target).ifPresent(tree -> bases.put(target, tree.baseSnapshot()));
                }
            }
            locks.lock(bases.keySet());
            slow.add(new SlowBuild(
                    pending,
                    trees.require(TargetId.SYSTEM).baseSnapshot(),
                    bases,
                    thread,
                    batch.builder().late()));
            var _ = batch.builder().late().whenComplete((_, _) -> queue.wakeUp());
            patience = PATIENCE_MIN;
        });
        return new Ready(batch);
    }

    /** While the batch before is being written, commands that arrive join this one. False when this one is complete. */
    private boolean grow(Batch batch) throws InterruptedException {
        if (!writer.isWritingBatch() || !batch.builder().isOpen()) {
            return false;
        }
        List<PendingCommand> more =
                queue.take(settings.batchMax() - batch.builder().size(), locks.mayBegin());
        if (more.stream().anyMatch(writer::isWriting)) {
            queue.putBack(more);
            return false;
        }
        if (more.isEmpty()) {
            queue.await(POLL);
        } else {
            state = build(batch, more);
        }
        return true;
    }

    /** Writes the batch, or has it built again if the batch before was not committed as it was built. */
    private void propose(Batch batch) {
        BatchBuilder built = batch.builder();
        queue.putBack(built.left());
        if (built.slow().isEmpty() && built.left().isEmpty()) {
            patience = settings.patience();
        }
        try {
            if (writer.awaitBatch()) {
                // Those who were just answered may well come again, although none of them is here yet.
                boolean isMoreComing = settings.pipelined() && (batch.isPipelined() || !queue.isEmpty());
                writer.write(built.built(), built.replies(), isMoreComing, built.time());
            } else {
                queue.putBack(built.commands());
            }
        } catch (RuntimeException e) {
            fail(built.commands(), new Failure.Internal(e).asException());
            trees.unstack();
            throw e;
        }
    }

    /** Writes what a slow command has come to, unless another node has changed one of its targets meanwhile. */
    private void propose(SlowBuild one) {
        Set<TargetId> targets = one.bases().keySet();
        locks.unlock(targets);
        one.finished().join().ifPresent(finished -> {
            if (!one.isCurrent(trees) || (finished instanceof Built made && !mayWriteOutput(made))) {
                one.pending().result().complete(new Attempt.Overtaken());
            } else if (!repeated.answer(one.pending())) {
                switch (finished) {
                    case Reply reply -> reply.give();
                    case Built built ->
                        propose(
                                built.withSystem(trees.require(TargetId.SYSTEM)
                                        .committed()
                                        .base()),
                                targets);
                }
            }
        });
    }

    /** The targets that only the renderer changes may not have been locked. */
    private boolean mayWriteOutput(Built built) {
        return locks.areFree(built.candidate().parts().keySet())
                && built.candidate().parts().values().stream()
                        .allMatch(part -> part.rendered().isEmpty()
                                || part.tree().committed().isSameAs(part.baseSnapshot()));
    }

    private void propose(Built built, Set<TargetId> locked) {
        Set<TargetId> targets = Sets.union(locked, built.candidate().parts().keySet());
        if (!built.isLarge()) {
            writer.write(List.of(built), List.of(), false, 0);
        } else if (!built.pending().isGivenUp()) {
            locks.lock(targets);
            writer.writeLarge(built, () -> locks.unlock(targets));
        }
    }

    private static void fail(Collection<PendingCommand> commands, FailureException failure) {
        commands.forEach(pending -> pending.result().completeExceptionally(failure));
    }

    /** Answers everybody who still waits. */
    public void close(FailureException failure) {
        while (state instanceof Building(Batch batch, Future<?> thread)) {
            state = awaitBuilder(batch, thread);
        }
        if (state instanceof Ready(Batch batch)) {
            fail(batch.builder().commands(), failure);
            fail(batch.builder().left(), failure);
        }
        writer.close(failure);
        fail(slow.stream().map(SlowBuild::pending).toList(), failure);
        fail(queue.takeAll(), failure);
        builders.threads().shutdown();
        log.end();
    }

    /** The committed result of a principal's idempotency key; for any thread. */
    public Optional<CommitResult> earlier(Principal principal, String key, Duration longest)
            throws InterruptedException {
        if (!log.await(store.lastIndex(), longest)) {
            throw new Failure.Unavailable("the newest configuration", Duration.ofSeconds(1)).asException();
        }
        return repeated.find(principal, key);
    }
}
