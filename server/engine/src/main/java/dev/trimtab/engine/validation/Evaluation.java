package dev.trimtab.engine.validation;

import dev.trimtab.engine.xpath.EvaluationException;
import dev.trimtab.engine.xpath.XNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Does tasks one by one, each with a budget of its own; reports those that cannot be done within it. */
record Evaluation(Report report) {
    static final String UNDECIDED = "bound";

    /** @param indexes of the tree that {@code node} is in */
    void check(Rule rule, XNode node, ConstraintIndexes indexes) {
        if (report.isWaived(rule)) {
            return;
        }
        report.begin(rule, node);
        node.tree().beginEvaluation();
        try {
            rule.check(node, indexes, report);
        } catch (EvaluationException e) {
            report(node, e);
        } finally {
            node.tree().endEvaluation();
        }
    }

    Collection<?> keys(KeyIndex index, XNode node) {
        node.tree().beginEvaluation();
        try {
            return index.keys(node);
        } catch (EvaluationException e) {
            report.begin(null, node);
            report(node, e);
            return List.of();
        } finally {
            node.tree().endEvaluation();
        }
    }

    /** Checks the instances that have come to share keys which are meant to have one each. */
    void checkShared(IndexChanges changes, ConstraintIndexes indexes, XNode root) {
        for (IndexChanges.Shared shared : changes.shared()) {
            KeyIndex index = shared.index();
            KeyIndex.Sharing sharing = index.sharing();
            if (sharing == null || report.isWaived(index)) {
                continue;
            }
            List<XNode> nodes = indexes.find(index, shared.key()).stream()
                    .map(address -> Address.find(root, index.context(), address))
                    .filter(node -> node != null)
                    .sorted(Comparator.comparing(node -> Paths.of(node).toString()))
                    .toList();
            // Each of them is at fault as much as the others.
            for (int i = 0; nodes.size() > 1 && i < nodes.size() && !report.isFull(); i++) {
                report.begin(index, nodes.get(i));
                sharing.check(nodes.get(i), i == 0 ? nodes.getLast() : nodes.getFirst(), report);
            }
        }
    }

    private void report(XNode node, EvaluationException e) {
        report.add(node, UNDECIDED, "cannot be decided: its expression " + e.getMessage(), null);
    }
}
