package dev.trimtab.core.admission;

import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.engine.tree.Edit;

/**
 * A value in {@code system} that stops automation. It can be written whoever owns the leaf.
 *
 * @param json the value
 */
public record StopValue(RulePattern leaves, String json) {
    boolean isWrittenBy(Edit edit) {
        return edit instanceof Edit.Put put && json.equals(put.json()) && leaves.matches(put.path());
    }
}
