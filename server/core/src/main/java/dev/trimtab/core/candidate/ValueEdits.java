package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.Meanings;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.type.IdRange;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Carries out the operations that add values to a leaf-list, or remove them. */
final class ValueEdits {
    private ValueEdits() {}

    static void requireLeafList(Operation.Values operation, Instance at) {
        if (at.schema().kind() != SchemaNode.Kind.LEAF_LIST) {
            throw new Failure.Malformed(
                            operation.path(),
                            at.path() + " is no leaf-list, so it has no values to " + operation.verb() + "; "
                                    + (operation.isRemoval() ? "delete" : "set") + " it instead")
                    .asException();
        }
    }

    /** Where defaults are in use, they are the other values. */
    static void execute(Operation.Values operation, Step.Write step, LoadedModel model, TreeDraft draft) {
        SchemaNode schema = step.at().schema();
        List<Object> named = LeafLists.values(schema, step.node());
        for (Object value : schema.type().hasRanges() && !operation.isRemoval() ? named : List.of()) {
            if (IdRange.isReversed(value.toString())) {
                throw new Failure.Malformed(operation.path(), "the range " + value + " ends before it begins")
                        .asException();
            }
        }
        List<Object> present =
                LeafLists.values(schema, draft.read(step.at().id()).orElse(null));
        List<Object> next = operation.appliedTo(schema, present, named);
        if (next.equals(present)) {
            return;
        }
        if (next.isEmpty() && !schema.defaults().isEmpty()) {
            throw new Failure.FailedPrecondition(operation.path() + " would fall back to its default, "
                            + String.join(", ", schema.defaults()) + ". Add another value, or delete the leaf-list")
                    .asException();
        }
        TreeEdits.merge(draft, model, step.at(), LeafLists.node(schema, next));
    }

    /** The leaf-lists in which a draft only adds and removes values. */
    static Set<Path> merged(TargetDraft draft) {
        List<Step> steps = draft.steps();
        List<Step> values = steps.stream()
                .filter(step -> step.operation() instanceof Operation.Values)
                .toList();
        if (values.isEmpty()) {
            return Set.of();
        }
        List<Step> others = steps.stream()
                .filter(step -> !(step.operation() instanceof Operation.Values))
                .toList();
        Payload written = Payload.of(others);
        List<RulePattern> replaced = others.stream()
                .filter(step -> step instanceof Step.Remove || step.operation() instanceof Operation.Replace)
                .map(step -> new RulePattern(step instanceof Step.Remove remove ? remove.pattern() : step.path()))
                .toList();
        return values.stream()
                .map(step -> ((Step.Write) step).at())
                .filter(list ->
                        !written.names(list.id()) && replaced.stream().noneMatch(above -> above.covers(list.path())))
                .filter(list -> others.stream().noneMatch(Step.Move.class::isInstance) || keepsOrder(list, draft))
                .map(Instance::path)
                .collect(Collectors.toUnmodifiableSet());
    }

    private static boolean keepsOrder(Instance list, TargetDraft draft) {
        NormalizedNode before =
                draft.baseSnapshot().snapshot().readNode(list.id()).orElse(null);
        NormalizedNode after = TreeEdits.after(draft.validated().modification())
                .readNode(list.id())
                .orElse(null);
        return Meanings.keepsOrder(
                list.schema(), LeafLists.values(list.schema(), before), LeafLists.values(list.schema(), after));
    }
}
