package dev.trimtab.core.candidate;

import com.google.common.base.Suppliers;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.validation.Allocator;
import dev.trimtab.engine.validation.ServedModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateTip;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/**
 * Turns the allocations of one target into plain writes. They are resolved on the tree that all other steps lead to, so they avoid the
 * values that those steps write. The log only ever holds the values.
 */
final class Allocations {
    private Allocations() {}

    /**
     * The writes that follow the steps; none if no step is an allocation.
     *
     * @param changes makes the steps in a draft
     * @param used see {@link UsedValues}
     */
    static List<Step> resolve(
            WorkingTree.BaseSnapshot baseSnapshot,
            List<Step> steps,
            Consumer<TreeDraft> changes,
            Supplier<Set<String>> used,
            Mistakes mistakes)
            throws DataValidationFailedException {
        if (steps.stream().noneMatch(Step.Allocate.class::isInstance)) {
            return List.of();
        }
        var draft = new TreeDraft(baseSnapshot.modify());
        changes.accept(draft);
        DataTreeModification modification = draft.finish();
        DataTreeCandidateTip tip = baseSnapshot.prepare(modification);
        NormalizedNode root = TreeEdits.after(modification)
                .readNode(YangInstanceIdentifier.of())
                .orElseThrow();
        ServedModel served = baseSnapshot.tree().served();
        var allocator = new Allocator(
                served,
                root,
                served.validator().follow(baseSnapshot.indexes(), tip),
                tip.getRootNode().dataBefore(),
                Suppliers.memoize(used::get));
        Payload written = Payload.of(steps);
        List<Step> writes = new ArrayList<>();
        for (Step step : steps) {
            if (step instanceof Step.Allocate(var operation, Instance at) && !isInDeletedEntry(root, at)) {
                mistakes.attempt(operation, () -> {
                    NormalizedNode value = allocator.allocate(at, operation.wanted());
                    Optional<NormalizedNode> present = NormalizedNodes.findNode(root, at.id());
                    if (written.names(at.id())
                            && present.filter(node -> !node.body().equals(value.body()))
                                    .isPresent()) {
                        throw new Failure.Malformed(
                                        at.path(),
                                        "cannot allocate " + at.path()
                                                + ": the same transaction writes a value there that is not from the pool"
                                                + (operation.wanted().pool().isEmpty()
                                                        ? ""
                                                        : " "
                                                                + operation
                                                                        .wanted()
                                                                        .pool())
                                                + "; leave it out to get one. An administrator can give a service's instance another value by adopting it")
                                .asException();
                    }
                    writes.add(new Step.Write(operation, at, value, List.of()));
                });
            }
        }
        return writes;
    }

    /** An allocation creates the list entries above its leaf, so one that is missing was deleted by a later step. */
    private static boolean isInDeletedEntry(NormalizedNode root, Instance leaf) {
        YangInstanceIdentifier entry = leaf.id();
        while (!entry.isEmpty() && !(entry.getLastPathArgument() instanceof NodeIdentifierWithPredicates)) {
            entry = entry.coerceParent();
        }
        return NormalizedNodes.findNode(root, entry).isEmpty();
    }
}
