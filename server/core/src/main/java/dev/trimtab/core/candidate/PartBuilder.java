package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.tree.TreeFootprint;
import dev.trimtab.engine.tree.TreeSize;
import dev.trimtab.engine.validation.ConstraintIndexes;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/** Makes the parts of one candidate from validated trees, and charges their memory. */
final class PartBuilder {
    private final PendingCommand pending;
    private final CatalogChanges targets;
    private final Authorizer authorizer;
    private final WorkingMemory memory;
    private long removedBytes;

    PartBuilder(PendingCommand pending, CatalogChanges targets, Authorizer authorizer, WorkingMemory memory) {
        this.pending = pending;
        this.targets = targets;
        this.authorizer = authorizer;
        this.memory = memory;
    }

    Candidate.Part of(TargetDraft draft) {
        ValidatedChange change = draft.validated();
        return part(
                draft.baseSnapshot(),
                change.modification(),
                change.tip(),
                change.verdict().indexes(),
                draft::edits,
                ValueEdits.merged(draft));
    }

    /** The part of a removed target. An empty tree is not validated. */
    Candidate.Part emptied(WorkingTree tree) {
        WorkingTree.BaseSnapshot baseSnapshot = tree.baseSnapshot();
        var draft = new TreeDraft(baseSnapshot.modify());
        TreeEdits.delete(draft, Instance.root(tree.served().model()));
        DataTreeModification modification = draft.finish();
        try {
            DataTreeCandidateTip tip = baseSnapshot.prepare(modification);
            return part(
                    baseSnapshot,
                    modification,
                    tip,
                    ConstraintIndexes.UNKNOWN,
                    () -> TreeEdits.edits(tree.served().model(), tip),
                    Set.of());
        } catch (DataValidationFailedException e) {
            throw new IllegalStateException("target " + tree.target() + " cannot be emptied", e);
        }
    }

    private Candidate.Part part(
            WorkingTree.BaseSnapshot baseSnapshot,
            DataTreeModification modification,
            DataTreeCandidateTip tip,
            ConstraintIndexes indexes,
            Supplier<List<Edit>> edits,
            Set<Path> merged) {
        WorkingTree tree = baseSnapshot.tree();
        long growth = TreeSize.growth(tip);
        reserveForRemoved(Math.max(0, -growth));
        return new Candidate.Part(
                baseSnapshot,
                modification,
                tip,
                indexes,
                edits.get(),
                targets.migrating(tree.target()).map(begun -> migrated(begun, tree, tip)),
                pending.command().dryRun() ? 0 : TreeFootprint.heapBytes(tip),
                growth,
                Optional.empty(),
                merged);
    }

    /** A short request can delete much, and the transaction holds all of that as text. */
    private void reserveForRemoved(long bytes) {
        removedBytes += bytes;
        if (bytes > 0) {
            memory.need(WorkingMemory.COPIES * removedBytes);
        }
    }

    /** The reviewer of a migration must see the command's other changes. They must not learn whether a value that they cannot read has changed. */
    private Migrated migrated(CatalogChanges.Migrating begun, WorkingTree tree, DataTreeCandidateTip tip) {
        LoadedModel model = tree.served().model();

        if (pending.operations(tree.target()).isEmpty()) {
            return begun.migrated();
        }
        NormalizedNode after =
                Objects.requireNonNullElse(tip.getRootNode().dataAfter(), CatalogChanges.emptyRoot(tree.served()));
        return begun.root().isEmpty()
                        || !UnreadableWrites.of(authorizer, pending, tree.target(), model)
                                .isEmpty()
                ? begun.migrated().with(List.of(), true)
                : begun.migrated().with(TreeEdits.edits(model, begun.root(), after), false);
    }
}
