package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.WorkingTree;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Erasure;
import dev.trimtab.core.log.checkpoint.Checkpoint;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.checkpoint.SavedTarget;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the configurations in the background when replaying what came since the last time would take long.
 *
 * <p>Not thread-safe: the committer's thread uses it, while nothing is stacked on the trees.
 */
final class Checkpoints {
    private static final Logger log = LoggerFactory.getLogger(Checkpoints.class);
    /** To replay so many bytes takes as long as a small transaction. */
    private static final int BYTES_OF_ONE = 8 * 1024;
    /** An orderly end is a good moment: a tenth of the transactions are worth a checkpoint. */
    private static final int AT_END = 10;
    /** Large configurations take long to write: of all transactions at most one in so many falls into that time. */
    private static final int PAUSE = 5;

    /** A checkpoint for an erasure or a new data key is retried so long after it has failed. */
    private static final Duration RETRY = Duration.ofSeconds(30);

    private final CheckpointFolder folder;
    private final ConfigStore store;
    private final Supplier<Collection<TargetSnapshot>> held;
    private final WorkingTrees trees;
    private final Targets targets;
    private final Models models;
    private final IdempotencyKeys keys;
    private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);
    private long transaction;
    private UUID id = Base.UNKNOWN;
    /** The weight of the transactions since the start, counted in small transactions. */
    private long passed;

    private long saved;
    private long next;

    private long triedErasure;
    private long begun;
    private volatile boolean hasFailed;

    /** Whether the last one replaces all before it. The next follows at once then, in case that one is damaged. */
    private boolean isAlone;

    /**
     * Nothing is saved yet.
     *
     * @param held the configurations of which backends may hold something, also earlier ones
     */
    Checkpoints(
            CheckpointFolder folder,
            ConfigStore store,
            Supplier<Collection<TargetSnapshot>> held,
            WorkingTrees trees,
            Targets targets,
            Models models,
            IdempotencyKeys keys) {
        this.folder = folder;
        this.store = store;
        this.held = held;
        this.trees = trees;
        this.targets = targets;
        this.models = models;
        this.keys = keys;
        this.next = folder.every();
    }

    /** Notes that a transaction is in the trees. */
    void pass(CommittedTransaction committed) {
        transaction = committed.index();
        id = committed.id();
        passed += 1 + committed.payload().length / BYTES_OF_ONE;
    }

    /** Notes the checkpoint that the trees began with. */
    void begunWith(Checkpoint checkpoint) {
        transaction = checkpoint.transaction();
        id = checkpoint.id();
    }

    /** Looks whether it is time for the next one. */
    void look() {
        if (next == Long.MAX_VALUE && writing.isDone()) {
            next = saved + (isAlone ? 1 : Math.max(folder.every(), PAUSE * (passed - saved)));
        }
        if ((passed >= next || mustReplace()) && isComplete()) {
            begin();
        }
    }

    /** Whether none is being written, or has to be replaced now. */
    boolean isSettled() {
        return next != Long.MAX_VALUE && !mustReplace();
    }

    /** Whether the saved ones have erased secrets or an older data key, and one without them can be written now. */
    private boolean mustReplace() {
        boolean mayRetry = System.nanoTime() - begun > RETRY.toNanos();
        return writing.isDone()
                && ((knownErasure() > folder.erasure() && (knownErasure() > triedErasure || mayRetry))
                        || (folder.needsOlderKey() && (!hasFailed || mayRetry)));
    }

    /** Number of the newest erasure that the trees are known to come after. */
    private long knownErasure() {
        Erasure.Latest latest = Erasure.Latest.of(store);
        return latest.after() <= transaction ? latest.number() : folder.erasure();
    }

    /** A checkpoint would lack the targets that wait for their model, and replace the files that they are yet to be read from. */
    private boolean isComplete() {
        return trees.loading().isEmpty();
    }

    private void begin() {
        Map<SavedTarget, TargetSnapshot> snapshots = new HashMap<>();
        for (WorkingTree tree : trees.all()) {
            TargetSnapshot snapshot = targets.require(tree.target()).snapshot();
            snapshots.put(saved(snapshot, tree.committed().base()), snapshot);
        }
        triedErasure = knownErasure();
        isAlone = triedErasure > folder.erasure() || folder.needsOlderKey();
        hasFailed = true;
        begun = System.nanoTime();
        var checkpoint = new Checkpoint(
                transaction,
                id,
                List.copyOf(snapshots.keySet()),
                Map.of(),
                List.of(),
                trees.removed(),
                keys.all(),
                triedErasure);
        Set<ModelId> served = models.all().stream().map(ServedModel::id).collect(Collectors.toUnmodifiableSet());
        var done = new CompletableFuture<Void>();
        try {
            Thread.ofPlatform().name("trimtab-checkpoint").daemon().start(() -> {
                try {
                    write(checkpoint, snapshots, served);
                } finally {
                    done.complete(null);
                }
            });
        } catch (OutOfMemoryError e) { // the system has no thread left
            notSaved(e);
            done.complete(null);
        }
        writing = done;
        saved = passed;
        next = Long.MAX_VALUE;
    }

    private static SavedTarget saved(TargetSnapshot snapshot, Base base) {
        return new SavedTarget(snapshot.target(), snapshot.model().id(), base, snapshot.transaction(), snapshot.time());
    }

    private void write(Checkpoint checkpoint, Map<SavedTarget, TargetSnapshot> snapshots, Set<ModelId> served) {
        try {
            folder.write(withHeld(checkpoint, snapshots, served), snapshots);
            hasFailed = false;
            log.atInfo().addKeyValue("transaction", checkpoint.transaction()).log("configurations saved");
        } catch (IOException | RuntimeException e) {
            notSaved(e);
        }
    }

    private static void notSaved(Throwable reason) {
        log.atError().setCause(reason).log("the configurations could not be saved; the next start takes longer");
    }

    /**
     * Adds what backends may hold of earlier revisions. Who sends something notes that in the store first, so the store is asked first.
     *
     * <p>One in a model that is no longer served is left out: the next start finds it by replaying the log, if that goes back so far.
     *
     * @param served the models that a start can load from the checkpoint
     */
    private Checkpoint withHeld(
            Checkpoint checkpoint, Map<SavedTarget, TargetSnapshot> snapshots, Set<ModelId> served) {
        Map<TargetId, Set<Revision>> known = store.heldOfTargets();
        Map<TargetId, Revision> present = new HashMap<>();
        checkpoint
                .targets()
                .forEach(saved -> present.put(saved.target(), saved.base().revision()));
        List<SavedTarget> earlier = new ArrayList<>();
        for (TargetSnapshot snapshot : held.get()) {
            Revision newer = present.getOrDefault(snapshot.target(), Revision.NONE);
            if (!served.contains(snapshot.model().id())) {
                known.getOrDefault(snapshot.target(), new HashSet<>()).remove(snapshot.revision());
            } else if (snapshot.revision().compareTo(newer) < 0 && !mayHaveErased(snapshot)) {
                SavedTarget saved = saved(snapshot, new Base(snapshot.revision(), Base.UNKNOWN));
                earlier.add(saved);
                snapshots.put(saved, snapshot);
            }
        }
        return new Checkpoint(
                checkpoint.transaction(),
                checkpoint.id(),
                checkpoint.targets(),
                known,
                earlier,
                checkpoint.removed(),
                checkpoint.keys(),
                checkpoint.erasure());
    }

    /** An erasure waits for the backends that a target has, but not for those that it had once. */
    private boolean mayHaveErased(TargetSnapshot earlier) {
        Map<BackendId, Set<Revision>> now = store.held();
        return earlier.transaction() < Erasure.Latest.of(store).after()
                && targets.backends(earlier.target()).stream()
                        .noneMatch(name -> now.getOrDefault(new BackendId(earlier.target(), name), Set.of())
                                .contains(earlier.revision()));
    }

    /** Saves what the next start would have to replay, and waits for it. */
    void end() {
        writing.join();
        if (passed - saved >= folder.every() / AT_END && isComplete()) {
            begin();
            writing.join();
        }
    }
}
