package dev.trimtab.core.candidate;

import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.Breach;
import dev.trimtab.engine.validation.Tolerance;
import dev.trimtab.model.Revision;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/** Finds the violations that an undo may bring back: those that the target had before the undone change. Thread-safe. */
record EarlierViolations(ConfigStore store) {
    private static final int CHANGES_MAX = 10_000;

    /** @param undone {@link Revision#NONE} for an undo that names no change, such as a Git revert; the latest one stands in */
    Predicate<Breach> before(Revision undone, WorkingTree.BaseSnapshot base, Set<String> waived) {
        WorkingTree tree = base.tree();
        LoadedModel model = tree.served().model();
        WorkingTree.BaseSnapshot committed = tree.committed();
        DataTreeSnapshot earlier = committed.snapshot();
        var log = ReverseHistory.of(store, tree.target(), Long.MAX_VALUE);
        for (int i = 0; i < CHANGES_MAX && log.hasNext(); i++) {
            TargetChange change = Objects.requireNonNull(log.next().targets().get(tree.target()));
            if (change.revision().value() > committed.base().revision().value()) {
                continue;
            }
            boolean isUndone = change.revision().equals(undone);
            if (isUndone && isReversedExactly(change, base)) {
                return Tolerance.CONSTRAINTS;
            }
            if (change.migrated().isPresent() || !change.model().equals(model.id())) {
                break;
            }
            NormalizedNode root = TreeEdits.applied(earlier, model, TreeEdits.reverse(change.edits()))
                    .readNode(YangInstanceIdentifier.of())
                    .orElseThrow();
            if (isUndone || undone.equals(Revision.NONE)) {
                return tree.served().validator().violatedIn(root, waived);
            }
            earlier = model.newTree(root).takeSnapshot();
        }
        return Tolerance.NOTHING;
    }

    /** Then the undo leads to the earlier configuration itself. Services are rendered again, and may give something else. */
    private static boolean isReversedExactly(TargetChange change, WorkingTree.BaseSnapshot base) {
        return change.revision().equals(base.base().revision())
                && (change.requested().isEmpty() || change.migrated().isPresent());
    }
}
