package dev.trimtab.core.candidate;

import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.Jumps;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.port.render.LazyRenderState;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.TreeSize;
import dev.trimtab.engine.validation.ConstraintIndexes;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/**
 * One target's tree in the hands of the committer: the committed state, and candidates stacked on it that wait for their commit.
 *
 * <p>One thread may commit while another one stacks; any thread may ask for the {@link #baseSnapshot} and build on it.
 *
 * <p>The library's tree keeps a version for each node that ever changed, which takes more memory than the node. So the configuration moves
 * to a new one now and then. A candidate is committed to the one that it was built on.
 */
public final class WorkingTree {
    /** How many changes one tree of the library takes. */
    public static final int CHANGES_MAX = 256;

    private final TargetId target;
    private final ServedModel served;
    private final Numbering revisions;
    private volatile BaseSnapshot committed;
    private volatile BaseSnapshot top;

    /** An empty tree. */
    public WorkingTree(TargetId target, ServedModel served, Base base, Jumps jumps) {
        this.target = target;
        this.revisions = jumps.revisions(target);
        this.served = served;
        this.committed =
                baseSnapshot(served.model().newTree(), base, ConstraintIndexes.UNKNOWN, 0, LazyRenderState.NONE);
        this.top = committed;
    }

    /** The committed state of {@code other}, for who builds on it without committing. */
    private WorkingTree(WorkingTree other) {
        this.target = other.target;
        this.revisions = other.revisions;
        this.served = other.served;
        this.committed = other.committed;
        this.top = committed;
    }

    /** The base of a candidate: the tree with all candidates that were stacked on it at that time. Immutable. */
    public final class BaseSnapshot {
        private final DataTree data;
        private final Base base;
        private final DataTreeTip tip;
        private final DataTreeSnapshot snapshot;
        private final @Nullable NormalizedNode root;
        private final long bytes;
        private final LazyRenderState renderState;
        private volatile ConstraintIndexes indexes;

        private BaseSnapshot(
                DataTree data,
                Base base,
                DataTreeTip tip,
                DataTreeSnapshot snapshot,
                @Nullable NormalizedNode root,
                ConstraintIndexes indexes,
                long bytes,
                LazyRenderState renderState) {
            this.bytes = bytes;
            this.renderState = renderState;
            this.data = data;
            this.base = base;
            this.tip = tip;
            this.snapshot = snapshot;
            this.root = root;
            this.indexes = indexes;
        }

        DataTreeSnapshot snapshot() {
            return snapshot;
        }

        public Base base() {
            return base;
        }

        /** The revision that a change of it leads to. */
        public Revision nextRevision() {
            return revisions.next(base.revision());
        }

        /** The whole configuration; null while it is empty. */
        public @Nullable NormalizedNode root() {
            return root;
        }

        /** Its size, as {@link TreeSize} has it, without the root. */
        long bytes() {
            return bytes;
        }

        LazyRenderState renderState() {
            return renderState;
        }

        public WorkingTree tree() {
            return WorkingTree.this;
        }

        public DataTreeModification modify() {
            return snapshot.newModification();
        }

        /** Whether both are the same tree, and not only the same revision: one that was replayed from the log is another tree. */
        @SuppressWarnings("ReferenceEquality") // an equal root of another tree is another one to the library
        public boolean isSameAs(BaseSnapshot other) {
            return base.equals(other.base) && root == other.root;
        }

        /** The validation indexes of the tree. After a start that is found out when it is first asked for, and then kept. */
        ConstraintIndexes indexes() {
            if (!indexes.isKnown() && root != null) {
                indexes = served.validator().indexes(indexes, root);
            }
            return indexes;
        }

        /** The candidate a finished modification leads to; nothing is kept. */
        public DataTreeCandidateTip prepare(DataTreeModification modification) throws DataValidationFailedException {
            tip.validate(modification);
            return tip.prepare(modification);
        }
    }

    public TargetId target() {
        return target;
    }

    public ServedModel served() {
        return served;
    }

    public BaseSnapshot baseSnapshot() {
        return top;
    }

    /** The committed state, whatever is stacked on it. */
    public BaseSnapshot committed() {
        return committed;
    }

    /** Puts the candidate of {@code append} on top; the next modification builds on it. */
    synchronized void stack(UUID append, Candidate.Part part) {
        Base next = next(top.base, append);
        // A part may change only the renderer's state, and the library's candidate for no change has no data.
        NormalizedNode changed = part.tip().getRootNode().dataAfter();
        NormalizedNode root = changed == null ? part.baseSnapshot().root : changed;
        top = root != null && beginsNewTree(next)
                ? baseSnapshot(served.model().newTree(root), next, part.indexes(), part.bytes(), part.renderState())
                : new BaseSnapshot(
                        part.baseSnapshot().data,
                        next,
                        part.tip(),
                        part.modification(),
                        root,
                        part.indexes(),
                        part.bytes(),
                        part.renderState());
    }

    private static boolean beginsNewTree(Base base) {
        return base.revision().value() % CHANGES_MAX == 0;
    }

    /** The tree as it is now. Its own tip would move on with the next commit; that of an idle change stays. */
    private BaseSnapshot baseSnapshot(
            DataTree tree, Base base, ConstraintIndexes indexes, long bytes, LazyRenderState renderState) {
        DataTreeSnapshot snapshot = tree.takeSnapshot();
        DataTreeModification idle = snapshot.newModification();
        idle.ready();
        try {
            NormalizedNode root = snapshot.readNode(YangInstanceIdentifier.of()).orElse(null);
            return new BaseSnapshot(tree, base, tree.prepare(idle), snapshot, root, indexes, bytes, renderState);
        } catch (DataValidationFailedException e) {
            throw new IllegalStateException("a change of nothing does not fit target " + target, e);
        }
    }

    /** The committed state alone, which later commits do not change. */
    WorkingTree frozen() {
        return new WorkingTree(this);
    }

    /** Forgets what is stacked. */
    synchronized void unstack() {
        top = committed;
    }

    /** Commits a part that was built on the committed state; what is stacked above it stays. */
    public TargetSnapshot commit(UUID append, Candidate.Part part, long transaction, Instant time) {
        advance(append, part.baseSnapshot(), part.tip(), part.indexes(), part.bytes(), part.renderState());
        return snapshot(transaction, time);
    }

    /** The same for a stored change, which is not validated again. Its indexes and its size are found out here, and a changed state of the renderer when it is needed. */
    public TargetSnapshot replay(
            UUID append, DataTreeCandidateTip change, boolean isRendered, long transaction, Instant time) {
        BaseSnapshot builtOn = committed;
        ConstraintIndexes indexes = served.validator().follow(builtOn.indexes, change);
        advance(
                append,
                builtOn,
                change,
                indexes,
                builtOn.bytes + TreeSize.growth(change),
                isRendered ? new LazyRenderState() : builtOn.renderState);
        return snapshot(transaction, time);
    }

    private synchronized void advance(
            UUID append,
            BaseSnapshot builtOn,
            DataTreeCandidateTip candidate,
            ConstraintIndexes after,
            long bytes,
            LazyRenderState renderState) {
        Base next = next(committed.base, append);
        boolean isTop = top == committed || top.base.equals(next);
        if (!builtOn.base.equals(committed.base)) {
            throw new IllegalStateException(
                    "a change of target " + target + " was built on " + builtOn.base + ", not on " + committed.base);
        }
        builtOn.data.commit(candidate);
        NormalizedNode changed = candidate.getRootNode().dataAfter();
        NormalizedNode root = changed == null ? builtOn.root : changed;
        committed = baseSnapshot(
                root != null && beginsNewTree(next) ? served.model().newTree(root) : builtOn.data,
                next,
                after,
                bytes,
                renderState);
        if (isTop) {
            top = committed;
        }
    }

    private Base next(Base base, UUID append) {
        return new Base(revisions.next(base.revision()), append);
    }

    /** The committed state. */
    public TargetSnapshot snapshot(long transaction, Instant time) {
        return new TargetSnapshot(
                target,
                served,
                committed.base.revision(),
                transaction,
                time,
                committed.snapshot,
                committed.indexes,
                committed.bytes,
                committed.renderState);
    }
}
