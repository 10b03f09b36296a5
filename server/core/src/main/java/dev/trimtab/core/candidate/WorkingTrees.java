package dev.trimtab.core.candidate;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Jumps;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;

/** The trees of all targets in the hands of the committer, which alone changes them; others may look at the same time. */
public final class WorkingTrees {
    private final Map<TargetId, WorkingTree> trees = new ConcurrentHashMap<>();
    /** Revisions go on where they were when a target of the same name comes back. */
    private final Map<TargetId, Base> removed = new ConcurrentHashMap<>();

    /** The targets that have no tree yet, each with the model that it waits for. */
    private final Map<TargetId, ModelDescription> loading = new ConcurrentHashMap<>();

    private final AtomicLong appends = new AtomicLong();
    private final Jumps jumps;
    private final EarlierViolations earlierViolations;
    private final RenderStates renderStates;
    private volatile long term;
    private volatile UsedValues usedValues = UsedValues.NONE;

    public WorkingTrees(ConfigStore store, Supplier<Optional<Renderer>> renderer) {
        this.jumps = store.jumps();
        this.earlierViolations = new EarlierViolations(store);
        this.renderStates = new RenderStates(this, renderer);
    }

    private WorkingTrees(WorkingTrees original) {
        this.jumps = original.jumps;
        this.earlierViolations = original.earlierViolations;
        this.renderStates = original.renderStates;
        this.usedValues = original.usedValues;
    }

    public void avoid(UsedValues values) {
        usedValues = values;
    }

    EarlierViolations earlierViolations() {
        return earlierViolations;
    }

    UsedValues usedValues() {
        return usedValues;
    }

    public RenderStates renderStates() {
        return renderStates;
    }

    /** Commits one transaction to its trees. {@link #frozenBetweenTransactions} sees all of it or nothing. */
    public synchronized void applyTransaction(Runnable commits) {
        commits.run();
    }

    synchronized WorkingTrees frozenBetweenTransactions() {
        return frozen();
    }

    public Optional<WorkingTree> find(TargetId target) {
        return Optional.ofNullable(trees.get(target));
    }

    /**
     * A target's tree.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound}
     */
    public WorkingTree require(TargetId target) {
        requireLoaded(target);
        return find(target).orElseThrow(() -> Targets.notFound(target));
    }

    /** @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} while the target's model is being loaded */
    void requireLoaded(TargetId target) {
        if (loading.containsKey(target)) {
            throw Targets.stillLoading(target);
        }
    }

    /** The targets that have no tree yet, each with the model that it waits for. */
    public Map<TargetId, ModelDescription> loading() {
        return Map.copyOf(loading);
    }

    /** The target has no tree until one is {@linkplain #put put}. */
    public void beginLoading(TargetId target, ModelDescription model) {
        loading.put(target, model);
        trees.remove(target);
    }

    /** The target gets no tree after all; its revisions go on from {@code base}. */
    public void abandonLoading(TargetId target, Base base) {
        removed.put(target, base);
        loading.remove(target);
    }

    /** The targets that {@code /system/targets} names: all but {@code system} itself. */
    public Set<TargetId> configurable() {
        Set<TargetId> targets = new HashSet<>(loading.keySet());
        targets.addAll(trees.keySet());
        targets.remove(TargetId.SYSTEM);
        return targets;
    }

    /** An empty tree that is not among these yet, and comes after what is stacked. */
    WorkingTree fresh(TargetId target, ServedModel served) {
        return new WorkingTree(target, served, base(target, WorkingTree::baseSnapshot), jumps);
    }

    /** The same for who follows the log: it comes after what is committed. */
    public WorkingTree freshCommitted(TargetId target, ServedModel served) {
        return new WorkingTree(target, served, committed(target), jumps);
    }

    /** Whether all these targets are committed as {@code bases} has them. */
    boolean areAt(Map<TargetId, Base> bases) {
        return bases.entrySet().stream()
                .allMatch(base -> committed(base.getKey()).equals(base.getValue()));
    }

    public Base committed(TargetId target) {
        return base(target, WorkingTree::committed);
    }

    private Base base(TargetId target, Function<WorkingTree, WorkingTree.BaseSnapshot> state) {
        WorkingTree tree = trees.get(target);
        return tree == null
                ? removed.getOrDefault(target, Base.NONE)
                : state.apply(tree).base();
    }

    /** The committed trees of now, for who builds on them without committing. */
    WorkingTrees frozen() {
        var frozen = new WorkingTrees(this);
        frozen.loading.putAll(loading);
        trees.forEach((target, tree) -> frozen.trees.put(target, tree.frozen()));
        frozen.removed.putAll(removed);
        return frozen;
    }

    public Collection<WorkingTree> all() {
        return trees.values();
    }

    /** The last revisions of removed targets, from which numbering continues. */
    public Map<TargetId, Base> removed() {
        return Map.copyOf(removed);
    }

    public void restoreRemoved(Map<TargetId, Base> bases) {
        removed.putAll(bases);
    }

    public void put(WorkingTree tree) {
        trees.put(tree.target(), tree);
        removed.remove(tree.target());
        loading.remove(tree.target());
    }

    public void remove(TargetId target) {
        WorkingTree tree = trees.remove(target);
        if (tree != null) {
            removed.put(target, tree.committed().base());
        }
    }

    /**
     * Begins to number appends.
     *
     * @param number of the committer, which no other one has had
     */
    public void numberAppends(long number) {
        term = number;
    }

    /** An id that no other append has. */
    UUID nextAppend() {
        return new UUID(term, appends.incrementAndGet());
    }

    public void unstack() {
        trees.values().forEach(WorkingTree::unstack);
    }
}
