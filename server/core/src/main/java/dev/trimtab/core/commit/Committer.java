package dev.trimtab.core.commit;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.Previews;
import dev.trimtab.core.candidate.WorkingTree;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.catalog.TargetCatalog;
import dev.trimtab.core.checkpoint.CheckpointFolder;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.history.Transaction;
import dev.trimtab.core.history.TransactionCodec;
import dev.trimtab.core.store.CommitOutcome;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.Targets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * Turns commands into committed transactions, a batch at a time, and follows the log; the single writer of the trees.
 *
 * <p>Not thread-safe: the transaction service gives it one thread.
 */
public final class Committer {
    /** How long everybody waits for a further command that takes long, after the first. */
    private static final Duration PATIENCE_MIN = Duration.ofMillis(2);

    private final ConfigStore store;
    private final LogFollower log;
    private final Builders builders;
    private final Previews previews;
    private final IdempotencyKeys keys;
    private final WorkingTrees trees = new WorkingTrees();
    private final TargetLocks turns;
    private final BatchWriter batches;
    private final Duration patience;
    private final boolean pipelined;
    private final int batchMax;
    private final List<Aside> aside = new ArrayList<>();
    private final List<Written> written = new ArrayList<>();

    /**
     * A command that takes long to build.
     *
     * @param grounds of the targets that are kept for it
     * @param thread ends the work when it is cancelled
     * @param finished what comes of it; nothing if it was answered
     */
    private record Aside(
            PendingCommand pending,
            Map<TargetId, WorkingTree.Ground> grounds,
            Future<?> thread,
            CompletableFuture<Optional<Finished>> finished) {
        void endIfGivenUp() {
            if (pending.isGivenUp()) {
                thread.cancel(true);
            }
        }
    }

    /**
     * A large candidate that is written to the log, in parts, while others go on.
     *
     * @param targets that are kept for it
     */
    private record Written(Built built, Set<TargetId> targets, CompletableFuture<CommitOutcome> outcome) {}

    public Committer(
            ConfigStore store,
            Catalogs catalogs,
            Targets targets,
            InstantSource clock,
            IdempotencyKeys keys,
            TransactionSettings settings) {
        this.store = store;
        this.log = new LogFollower(store, catalogs, targets, keys, trees);
        this.builders = new Builders(catalogs, trees, clock);
        this.previews = new Previews(catalogs, trees, targets);
        this.keys = keys;
        this.turns = new TargetLocks(this::concerned, settings.commitTimeout(), clock);
        this.batches = new BatchWriter(store, log, trees, turns, builders.threads());
        this.patience = settings.patience();
        this.pipelined = settings.pipelined();
        this.batchMax = settings.batchMax();
    }

    /**
     * Tells its proposals from those of every other committer; called before the first commit.
     *
     * @param term a number that no other committer has had, on any server
     */
    public void begin(long term) {
        trees.numberProposals(term);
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

    /** Follows what no command of this server waits for: a commit whose answer came too late, or another node's. */
    void followNews() {
        log.followNews();
    }

    /**
     * Builds, validates and commits commands, in order.
     *
     * <p>Their results are completed when this returns, but for those that take long to build, those that wait for the same targets, and
     * those that are still being written because others wait already: {@link #isBusy} says whether there are some, and later calls answer
     * them.
     *
     * @param later those that come after them; some may be taken out and committed too, and for the rest the next call comes at once
     */
    public void commit(List<PendingCommand> arrived, Arrivals later) {
        turns.arrive(arrived);
        try {
            batches.follow();
            takeInFinished();
        } catch (FailureException e) {
            fail(turns.all(), e);
        } catch (RuntimeException e) {
            fail(turns.all(), new Failure.Internal(e).asException());
            throw e;
        }
        Duration left = patience;
        for (List<PendingCommand> next = turns.next(); !next.isEmpty(); next = turns.next()) {
            left = build(next, left, later);
        }
        if (!later.awaitDuring(batches.writing())) {
            batches.stands();
        }
    }

    /** Takes in what was built or written aside meanwhile. */
    private void takeInFinished() {
        aside.forEach(Aside::endIfGivenUp);
        List<Aside> finished =
                aside.stream().filter(one -> one.finished().isDone()).toList();
        List<Written> settled =
                written.stream().filter(one -> one.outcome().isDone()).toList();
        if (!finished.isEmpty() || !settled.isEmpty()) {
            batches.stands();
        }
        aside.removeAll(finished);
        finished.forEach(this::takeIn);
        settled.forEach(this::settle);
    }

    private static void fail(Collection<PendingCommand> commands, FailureException failure) {
        commands.forEach(pending -> pending.result().completeExceptionally(failure));
    }

    /** Whether {@link #commit} is to be called again, also when no command has arrived. */
    public boolean isBusy() {
        return batches.isBusy() || !aside.isEmpty() || !written.isEmpty() || turns.isAnybodyWaiting();
    }

    /** Answers everybody who still waits. */
    public void close(FailureException failure) {
        batches.close(failure);
        fail(aside.stream().map(Aside::pending).toList(), failure);
        for (Written one : written) {
            var _ = one.outcome().whenComplete((_, _) -> answer(one));
        }
        fail(turns.all(), failure);
        builders.threads().shutdown();
        log.end();
    }

    /** The targets that a command may change. */
    private Set<TargetId> concerned(Command command) {
        Set<TargetId> concerned = new HashSet<>();
        for (Operation operation : command.operations()) {
            concerned.add(operation.target());
            if (operation.target().equals(TargetId.SYSTEM)) {
                concerned.addAll(TargetCatalog.named(operation.path(), trees.configurable()));
            }
        }
        return concerned;
    }

    /**
     * Builds what can be built in time while the batch before is written, and begins to write it; leaves aside what takes longer.
     *
     * @return the patience for the next ones
     */
    private Duration build(List<PendingCommand> commands, Duration patience, Arrivals later) {
        boolean isWriting = batches.isBusy();
        if (commands.stream().anyMatch(batches::isWriting)) {
            batches.stands();
        }
        var round = new BatchBuilder(builders::build);
        var _ = batches.writing().whenComplete((_, _) -> round.wakeUp());
        for (List<PendingCommand> next = commands; !next.isEmpty(); next = further(round, later)) {
            add(round, next, patience);
        }
        turns.comeBack(round.left());
        if (batches.stands()) {
            // Those who were just answered may well come again, although none of them is here yet.
            write(round, pipelined && (isWriting || !round.left().isEmpty() || !later.isEmpty()));
        } else {
            turns.comeBack(round.commands());
        }
        return round.slow().isPresent() ? PATIENCE_MIN : patience;
    }

    private void add(BatchBuilder round, List<PendingCommand> commands, Duration patience) {
        List<PendingCommand> fresh =
                commands.stream().filter(pending -> !isAnswered(pending)).toList();
        Future<?> thread;
        try {
            thread = round.add(fresh, builders.threads());
        } catch (OutOfMemoryError e) { // the system has no thread left
            fail(fresh, new Failure.Internal(e).asException());
            return;
        }
        while (!round.await(patience)) {
            batches.settleIfWritten();
        }
        round.slow().ifPresent(pending -> leaveAside(pending, thread, round.late()));
    }

    /** The commands that join a round because the batch before it is still being written; none when the round is complete. */
    private List<PendingCommand> further(BatchBuilder round, Arrivals later) {
        boolean isAnybodyAhead = turns.isAnybodyWaiting() || !aside.isEmpty() || !written.isEmpty();
        if (isAnybodyAhead || !round.isOpen() || !later.awaitDuring(batches.writing())) {
            return List.of();
        }
        List<PendingCommand> further = later.take(batchMax - round.size());
        if (further.stream().anyMatch(batches::isWriting)) {
            turns.arrive(further);
            return List.of();
        }
        return further;
    }

    private void write(BatchBuilder round, boolean isMoreComing) {
        try {
            batches.write(round.built(), round.replies(), isMoreComing, round.time());
        } catch (RuntimeException e) {
            fail(round.commands(), new Failure.Internal(e).asException());
            trees.unstack();
            throw e;
        }
    }

    private void leaveAside(PendingCommand pending, Future<?> thread, CompletableFuture<Optional<Finished>> finished) {
        Map<TargetId, WorkingTree.Ground> grounds = new HashMap<>();
        for (TargetId target : turns.wanted(pending.command())) {
            trees.find(target).ifPresent(tree -> grounds.put(target, tree.ground()));
        }
        turns.take(grounds.keySet());
        aside.add(new Aside(pending, grounds, thread, finished));
    }

    /** Commits what was built aside, unless another node has changed a target meanwhile. */
    private void takeIn(Aside one) {
        turns.leave(one.grounds().keySet());
        one.finished().join().ifPresent(finished -> {
            if (!one.grounds().values().stream().allMatch(this::isPresent)) {
                one.pending().result().completeExceptionally(new OvertakenException());
            } else if (!isAnswered(one.pending())) {
                switch (finished) {
                    case Reply reply -> reply.give();
                    case Built built -> takeIn(built, one.grounds().keySet());
                }
            }
        });
    }

    private void takeIn(Built built, Set<TargetId> targets) {
        Built present =
                built.withSystem(trees.require(TargetId.SYSTEM).committed().base());
        if (built.isLarge()) {
            write(present, targets);
        } else {
            batches.write(List.of(present), List.of(), false, 0);
        }
    }

    /** Whether a target is as it was; one that got another model has another tree, perhaps at the same revision. */
    private boolean isPresent(WorkingTree.Ground ground) {
        WorkingTree tree = ground.tree();
        return trees.find(tree.target()).filter(tree::equals).isPresent()
                && tree.committed().isSameAs(ground);
    }

    private void write(Built built, Set<TargetId> targets) {
        if (!built.pending().isGivenUp()) {
            turns.take(targets);
            var outcome = BatchWriter.begin(
                    () -> store.commit(List.of(built.proposal())).getFirst(), builders.threads());
            log.expect(List.of(built));
            written.add(new Written(built, targets, outcome));
        }
    }

    /** Shows and answers what was written; others may have followed it in the log by now. */
    private void settle(Written one) {
        batches.follow();
        log.forget(List.of(one.built()));
        written.remove(one);
        turns.leave(one.targets());
        answer(one);
    }

    private static void answer(Written one) {
        try {
            one.built().answer(one.outcome().join());
        } catch (CompletionException e) {
            one.built().fail(e);
        }
    }

    /** Answers a request that has led to a transaction already. */
    private boolean isAnswered(PendingCommand pending) {
        try {
            Optional<Long> index = keys.find(pending);
            index.ifPresent(earlier -> builders.threads().execute(() -> answer(pending, earlier)));
            return index.isPresent();
        } catch (FailureException e) {
            return pending.result().completeExceptionally(e);
        } catch (OutOfMemoryError e) { // the system has no thread left
            return pending.result().completeExceptionally(new Failure.Internal(e).asException());
        }
    }

    private void answer(PendingCommand pending, long index) {
        try {
            pending.result().complete(earlier(index));
        } catch (FailureException e) {
            pending.result().completeExceptionally(e);
        } catch (RuntimeException e) {
            pending.result().completeExceptionally(new Failure.Internal(e).asException());
        }
    }

    /** What somebody's key has led to, in all that is committed by now; for any thread. */
    public Optional<CommitResult> earlier(Principal principal, String key, Duration longest)
            throws InterruptedException {
        if (!log.await(store.lastIndex(), longest)) {
            throw new Failure.Unavailable("the newest configuration", Duration.ofSeconds(1)).asException();
        }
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
