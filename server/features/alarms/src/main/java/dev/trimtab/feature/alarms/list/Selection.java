package dev.trimtab.feature.alarms.list;

import com.google.common.collect.ImmutableSet;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.util.Set;

/**
 * The selector of a rule, shelf or route, with the targets that it matches.
 *
 * @param selector empty if it has none
 */
public record Selection(String selector, Set<String> targets) {
    public static final Selection NONE = new Selection("", Set.of());

    /** What it matches among these labels; nothing if it is malformed. */
    public Selection in(TargetLabels labels) {
        try {
            return selector.isEmpty()
                    ? this
                    : new Selection(
                            selector,
                            labels.matching(Selector.parse(selector))
                                    .map(TargetId::value)
                                    .collect(ImmutableSet.toImmutableSet()));
        } catch (FailureException _) {
            return this;
        }
    }

    /** Whether a target is one of those that are named or selected. With neither names nor a selector, every target is. */
    public boolean includes(String target, Set<String> named) {
        return named.contains(target) || targets.contains(target) || (named.isEmpty() && selector.isEmpty());
    }
}
