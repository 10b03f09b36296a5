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
 * @param isFor whether it is about a target that has, or had, a model
 */
public record RulePaths(String name, Path entry, Set<Path> paths, Use use, BiPredicate<TargetId, ModelId> isFor) {
    /** What a rule does with its nodes. */
    public enum Use {
        /** It decides who may read or change them, as a role does. */
        GUARDS,
        /** It guards them by their values, as a loop does. */
        GUARDS_VALUES,
        /** It only shows their values, as a dial does. */
        SHOWS,
        /** It only names them, as a workflow does. */
        NAMES
    }

    /** One that guards its nodes. */
    public RulePaths(String name, Path entry, Set<Path> paths, BiPredicate<TargetId, ModelId> isFor) {
        this(name, entry, paths, Use.GUARDS, isFor);
    }

    public boolean guards() {
        return use == Use.GUARDS || use == Use.GUARDS_VALUES;
    }

    public boolean readsValues() {
        return use == Use.GUARDS_VALUES || use == Use.SHOWS;
    }
}
