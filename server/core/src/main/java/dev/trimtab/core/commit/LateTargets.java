package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.WorkingTree;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.checkpoint.SavedTarget;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The targets whose large model is still being loaded. What the checkpoint and the log have for them is put aside, so that all other
 * targets are served meanwhile. Source: ADR 81.
 *
 * <p>Not thread-safe.
 */
final class LateTargets {
    private final ConfigStore store;
    private final ModelReplay models;
    private final WorkingTrees trees;
    private final Targets targets;
    private final Map<TargetId, Waiting> waiting = new HashMap<>();

    private static final class Waiting {
        private final SavedTarget first;
        private final Function<ServedModel, WorkingTree> tree;
        private final List<Runnable> earlier = new ArrayList<>();
        private final List<Function<WorkingTree, TargetSnapshot>> changes = new ArrayList<>();

        /** The base after the changes. */
        private Base base;

        private Waiting(SavedTarget first, Function<ServedModel, WorkingTree> tree) {
            this.first = first;
            this.tree = tree;
            this.base = first.base();
        }
    }

    LateTargets(ConfigStore store, ModelReplay models, WorkingTrees trees, Targets targets) {
        this.store = store;
        this.models = models;
        this.trees = trees;
        this.targets = targets;
    }

    /**
     * Puts a target aside if its model is late.
     *
     * @param tree makes the configuration that it begins with
     * @return whether it was put aside
     */
    boolean defer(SavedTarget first, Function<ServedModel, WorkingTree> tree) {
        Optional<ModelDescription> late = models.late(first.model());
        late.ifPresent(model -> {
            waiting.put(first.target(), new Waiting(first, tree));
            trees.beginLoading(first.target(), model);
            targets.beginLoading(first.target());
        });
        return late.isPresent();
    }

    /** Whether a target to which a transaction gives this model, or leaves it, has to wait. With another model it begins empty. */
    boolean waits(TargetId target, ModelId model, Transaction transaction) {
        Waiting present = waiting.get(target);
        if (present != null && present.first.model().equals(model)) {
            return true;
        }
        if (present != null && isHeldByBackend(target, present.base.revision())) {
            arrive(target);
        }
        drop(target);
        Base base = trees.committed(target);
        return defer(
                new SavedTarget(target, model, base, transaction.index(), transaction.time()),
                served -> new WorkingTree(target, served, base, store.jumps()));
    }

    /** Only then is a configuration in a model that the target no longer has worth waiting for. */
    private boolean isHeldByBackend(TargetId target, Revision last) {
        return store.heldOfTargets().getOrDefault(target, Set.of()).stream()
                .anyMatch(revision -> revision.compareTo(last) <= 0);
    }

    /**
     * Puts a change of a waiting target aside.
     *
     * @param after what it leads to
     */
    void add(TargetId target, Base after, Function<WorkingTree, TargetSnapshot> change) {
        Waiting one = Objects.requireNonNull(waiting.get(target));
        one.changes.add(change);
        one.base = after;
    }

    /** Recalls an earlier configuration of a target: now, or when the target arrives. */
    void recall(TargetId target, Runnable recall) {
        Waiting one = waiting.get(target);
        if (one == null) {
            recall.run();
        } else {
            one.earlier.add(recall);
        }
    }

    /** Forgets what was put aside for a target, but for where its revisions go on. */
    void drop(TargetId target) {
        Waiting one = waiting.remove(target);
        if (one != null) {
            trees.abandonLoading(target, one.base);
            targets.endLoading(target);
        }
    }

    /** Shows the targets whose model is loaded by now. */
    void showLoaded() {
        for (Waiting one : List.copyOf(waiting.values())) {
            if (models.late(one.first.model()).isEmpty()) {
                arrive(one.first.target());
            }
        }
    }

    /** Readers see only the newest configuration. If that cannot be made, the target stays unavailable. */
    private void arrive(TargetId target) {
        Waiting one = Objects.requireNonNull(waiting.remove(target));
        WorkingTree tree = one.tree.apply(models.require(one.first.model()));
        one.earlier.forEach(Runnable::run);
        TargetSnapshot snapshot = tree.snapshot(one.first.transaction(), one.first.time());
        for (var change : one.changes) {
            targets.recall(snapshot);
            snapshot = change.apply(tree);
        }
        trees.put(tree);
        targets.publish(snapshot, List.of(), 0);
        targets.endLoading(target);
    }
}
