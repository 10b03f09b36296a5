package dev.trimtab.model;

import java.util.List;
import java.util.Map;

/**
 * A change as a plugin sees it.
 *
 * @param changed the nodes of {@link ModelPlugin#validatedPaths} that the change touches
 * @param context the other instances of {@link ModelPlugin#contextPaths}, each in RFC 7951 JSON relative to its path
 * @param isUndo whether the change rolls back an earlier transaction
 */
public record ProposedChange(List<ChangedNode> changed, Map<Path, String> context, boolean isUndo) {
    public ProposedChange {
        changed = List.copyOf(changed);
        context = Map.copyOf(context);
    }
}
