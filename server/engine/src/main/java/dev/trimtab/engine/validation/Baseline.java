package dev.trimtab.engine.validation;

import dev.trimtab.engine.xpath.XNode;
import java.util.Set;

/** The tree before a change. Nothing is kept about its violations: a rule that fails after the change is evaluated here once more. */
record Baseline(XNode root, ConstraintIndexes indexes) {

    /** @param node the instance of the task's context, in the tree after the change */
    boolean has(Task task, XNode node, Breach breach) {
        XNode then = Address.find(root, task.context(), Address.of(node));
        if (then == null) {
            return false;
        }
        var earlier = new Breaches();
        var evaluation = new Evaluation(Report.to(Set.of(), earlier::add));
        return switch (task) {
            case Rule rule -> {
                evaluation.check(rule, then, indexes);
                yield earlier.cover(breach);
            }
            case KeyIndex unique ->
                evaluation.keys(unique, then).stream()
                        .anyMatch(key -> indexes.find(unique, key).size() > 1);
        };
    }
}
