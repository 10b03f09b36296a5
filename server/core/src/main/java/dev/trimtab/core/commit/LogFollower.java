package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.WorkingTree;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.log.checkpoint.Checkpoint;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.tree.TreeFootprint;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the trees up to the log, in its order: with the candidates that this server has proposed, and with the edits of all other
 * transactions.
 *
 * <p>Not thread-safe but for what says so: the committer uses it.
 */
final class LogFollower {
    private static final Logger log = LoggerFactory.getLogger(LogFollower.class);
    static final Comparator<TargetId> SYSTEM_FIRST = Comparator.comparing(
                    (TargetId target) -> !target.equals(TargetId.SYSTEM))
            .thenComparing(Comparator.naturalOrder());

    /** A start may replay as many transactions as are between so many checkpoints; that takes some ten seconds. */
    private static final int CHECKPOINTS_REPLAYED_MAX = 10;

    private final ConfigStore store;
    private final Numbering indexes;
    private final Catalogs catalogs;
    private final Targets targets;
    private final Publisher publisher;
    private final ModelReplay models;
    private final LateTargets late;
    private final IdempotencyKeys keys;
    private final WorkingTrees trees;
    private final Map<UUID, Built> proposed = new HashMap<>();
    private @Nullable Checkpoints checkpoints;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();
    private volatile long followed;
    private long looked;

    LogFollower(ConfigStore store, Catalogs catalogs, Targets targets, IdempotencyKeys keys, WorkingTrees trees) {
        this.store = store;
        this.indexes = store.indexes();
        this.catalogs = catalogs;
        this.targets = targets;
        this.models = new ModelReplay(catalogs);
        this.late = new LateTargets(store, models, trees, targets);
        this.publisher = new Publisher(catalogs, trees, models, late, targets);
        this.keys = keys;
        this.trees = trees;
        var system = new WorkingTree(TargetId.SYSTEM, catalogs.models().system(), Base.NONE, store.jumps());
        publisher.show(system, system.snapshot(0, Instant.EPOCH), List.of(), 0);
    }

    /**
     * Begins with the newest checkpoint in the folder that belongs to the log, and saves further ones there; called first.
     *
     * @param held the configurations of which backends may hold something
     * @throws IOException if the folder cannot be read, or has no whole checkpoint although the log's beginning is deleted
     */
    void restore(CheckpointFolder folder, Supplier<Collection<TargetSnapshot>> held) throws IOException {
        Optional<Checkpoint> newest =
                folder.newest(checkpoint -> isOfThisLog(checkpoint) && checkpoint.has(store.heldOfTargets()));
        boolean isDeleted = store.lastDeleted() > 0;
        long length = store.indexes().count(0, store.lastIndex());
        if (newest.isEmpty() && (isDeleted || length > (long) CHECKPOINTS_REPLAYED_MAX * folder.every())) {
            newest = newestOfAll(folder);
        }
        if (newest.isEmpty() && isDeleted) {
            throw new IOException("the transactions before " + store.firstIndex()
                    + " are deleted, and no saved configuration is whole: restore a backup");
        }
        newest.ifPresent(checkpoint -> {
            new CheckpointLoader(folder, store.jumps(), catalogs, models, late, publisher, targets).show(checkpoint);
            trees.restoreRemoved(checkpoint.removed());
            keys.restore(checkpoint.keys());
            followed = checkpoint.transaction();
        });
        checkpoints = new Checkpoints(folder, store, held, trees, targets, catalogs.models(), keys);
        newest.ifPresent(checkpoints::begunWith);
    }

    /**
     * For a log that cannot be replayed from its beginning, or not in reasonable time: better to forget what a backend was sent than not to
     * start.
     */
    private Optional<Checkpoint> newestOfAll(CheckpointFolder folder) throws IOException {
        Optional<Checkpoint> newest = folder.newest(this::isOfThisLog);
        newest.ifPresent(
                checkpoint -> log.atWarn()
                        .addKeyValue("transaction", checkpoint.transaction())
                        .log(
                                "some configurations that were sent to backends are not known any more; what they had set may stay there"));
        return newest;
    }

    private boolean isOfThisLog(Checkpoint checkpoint) {
        return store.transaction(checkpoint.transaction())
                .filter(last -> last.id().equals(checkpoint.id()))
                .isPresent();
    }

    /** Saves what the next start would have to replay. */
    void end() {
        models.end();
        if (checkpoints != null) {
            checkpoints.end();
        }
    }

    /** Notes the proposed candidates, so that they need not be read back from the log. */
    void expect(Collection<Built> candidates) {
        candidates.forEach(built -> proposed.put(built.candidate().id(), built));
    }

    /** Forgets the proposed candidates when the store has answered or failed. */
    void forget(Collection<Built> candidates) {
        candidates.forEach(built -> proposed.remove(built.candidate().id()));
    }

    /** Index of the newest transaction in the trees; for any thread. */
    long followed() {
        return followed;
    }

    private void passed(long index) {
        lock.lock();
        try {
            followed = index;
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Waits until the trees have transaction {@code index}; false if that takes longer. For any thread. */
    boolean await(long index, Duration longest) throws InterruptedException {
        lock.lock();
        try {
            long left = longest.toNanos();
            while (followed < index && left > 0) {
                left = advanced.awaitNanos(left);
            }
            return followed >= index;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Applies what the log holds beyond the trees: everything at the start, other nodes' commits later.
     *
     * @return whether all of it was expected; otherwise what is stacked on the trees was built without some of it
     */
    boolean follow() {
        boolean isExpected = true;
        while (followed < store.lastIndex()) {
            for (CommittedTransaction committed : store.read(followed + 1, 1000)) {
                long next = indexes.next(followed);
                if (committed.index() != next) {
                    throw new IllegalStateException("transaction " + next + " is deleted, and not in the trees");
                }
                Built own = proposed.get(committed.id());
                if (own == null) {
                    isExpected = false;
                    trees.applyTransaction(() -> replay(TransactionCodec.decode(committed), committed.id()));
                } else {
                    own.pending().stopwatch().committed(committed.index());
                    trees.applyTransaction(
                            () -> publish(own.candidate(), own.transaction().at(committed.index())));
                }
                if (checkpoints != null) {
                    checkpoints.pass(committed);
                }
            }
        }
        settle();
        return isExpected;
    }

    /** Follows what no command of this server waits for: a commit whose answer came too late, or another node's. */
    void followNews() {
        long last = store.lastIndex();
        if (last > looked) {
            looked = last; // a transaction that does not apply is told once, not at each look
            follow();
        } else {
            settle();
        }
    }

    /** Whether {@link #followNews} has nothing to do until the store changes. */
    boolean isSettled() {
        return store.lastIndex() <= looked && !models.isLoading() && (checkpoints == null || checkpoints.isSettled());
    }

    /** Shows the targets whose models are loaded by now, and saves a checkpoint if one is due. */
    private void settle() {
        models.finish();
        late.showLoaded();
        if (checkpoints != null) {
            checkpoints.look();
        }
    }

    private void replay(Transaction transaction, UUID append) {
        var changes = new TreeMap<TargetId, TargetChange>(SYSTEM_FIRST);
        changes.putAll(transaction.targets());
        changes.forEach((target, change) -> {
            if (late.waits(target, change.model(), transaction)) {
                late.add(
                        target,
                        new Base(change.revision(), append),
                        tree -> replay(tree, change, transaction, append).snapshot());
                return;
            }
            WorkingTree tree = tree(target, change);
            Replayed replayed = replay(tree, change, transaction, append);
            publisher.show(tree, replayed.snapshot(), change.edits(), replayed.heapBytes());
            if (target.equals(TargetId.SYSTEM)) {
                models.follow(change.edits(), publisher.systemRoot());
            }
        });
        publisher.followCatalog(transaction);
        keys.remember(transaction);
        passed(transaction.index());
    }

    private WorkingTree tree(TargetId target, TargetChange change) {
        return trees.find(target).filter(tree -> change.migrated().isEmpty()).orElseGet(() -> {
            // A target that the same or a later transaction removes: its tree is needed for the revisions only.
            WorkingTree tree = trees.freshCommitted(target, models.require(change.model()));
            trees.put(tree);
            return tree;
        });
    }

    /** @param heapBytes what the tree does not share with the one before it */
    private record Replayed(TargetSnapshot snapshot, long heapBytes) {}

    private static Replayed replay(WorkingTree tree, TargetChange change, Transaction transaction, UUID append) {
        WorkingTree.BaseSnapshot baseSnapshot = tree.committed();
        DataTreeModification modification = baseSnapshot.modify();
        TreeEdits.apply(modification, tree.served().model(), change.edits());
        modification.ready();
        try {
            DataTreeCandidateTip tip = baseSnapshot.prepare(modification);
            TargetSnapshot snapshot =
                    tree.replay(append, tip, change.requested().isPresent(), transaction.index(), transaction.time());
            return new Replayed(snapshot, TreeFootprint.heapBytes(tip));
        } catch (DataValidationFailedException | IllegalArgumentException e) {
            throw new IllegalStateException(
                    "transaction " + transaction.index() + " of the log does not apply to target " + tree.target(), e);
        }
    }

    private void publish(Candidate candidate, Transaction transaction) {
        candidate.models().publish();
        candidate.parts().forEach((target, part) -> {
            TargetSnapshot snapshot = part.tree().commit(candidate.id(), part, transaction.index(), transaction.time());
            publisher.show(part.tree(), snapshot, part.edits(), part.heapBytes());
        });
        publisher.followCatalog(transaction);
        keys.remember(transaction);
        passed(transaction.index());
    }
}
