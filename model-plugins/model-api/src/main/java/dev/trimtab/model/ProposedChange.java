package dev.trimtab.model;

import java.util.List;
import java.util.Map;

/**
 * A change as a plugin sees it.
 *
 * @param changed the nodes of {@link ModelPlugin#validatedPaths} that the change touches
 * @param context the other instances of {@link ModelPlugin#contextPaths}, each in RFC 7951 JSON relative to its path
 * @param isUndo whether the change rolls back an earlier transaction
 * @param isAutomaticUndo whether the server itself makes that undo, because a backend refused the transaction or nobody confirmed it
 */
public record ProposedChange(
        List<ChangedNode> changed, Map<Path, String> context, boolean isUndo, boolean isAutomaticUndo) {
    /** The rule of violations that say that something must not be destroyed. It also stops the removal of a target with deletion. */
    public static final String PROTECTED = "protected";

    public ProposedChange {
        changed = List.copyOf(changed);
        context = Map.copyOf(context);
    }

    /** A change that is no automatic undo. */
    public ProposedChange(List<ChangedNode> changed, Map<Path, String> context, boolean isUndo) {
        this(changed, context, isUndo, false);
    }
}
