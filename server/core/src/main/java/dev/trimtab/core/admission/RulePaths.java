package dev.trimtab.core.admission;

import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * The paths of one rule, such as a role or a loop.
 *
 * @param name as a message says it, such as {@code role auditor}; the same after a change of the rule
 * @param entry its place in {@code system}
 * @param guards false for one that only shows something, such as a dial
 * @param isFor whether it is about a target that has, or had, a model
 */
public record RulePaths(
        String name, Path entry, Set<Path> paths, boolean guards, BiPredicate<TargetId, ModelId> isFor) {
    /** One that guards its nodes. */
    public RulePaths(String name, Path entry, Set<Path> paths, BiPredicate<TargetId, ModelId> isFor) {
        this(name, entry, paths, true, isFor);
    }
}
