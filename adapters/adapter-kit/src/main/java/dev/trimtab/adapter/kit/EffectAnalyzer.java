package dev.trimtab.adapter.kit;

import java.util.ArrayList;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;

/**
 * Names the destructive effects of changes, for dry runs and for the answers to commits. Source: ADR 86.
 *
 * <p>A commit's answer waits for it, so it answers within five seconds, and does not wait for a change that is being applied. It may be asked
 * before, while and after the change is applied, and names the same losses. Calls for one target come one after the other.
 */
public interface EffectAnalyzer {
    /**
     * What it destroys to go from one configuration to another.
     *
     * @param isUndo see {@link ChangeInfo#isUndo}
     */
    List<DestructiveEffect> effects(TargetId target, Configuration before, Configuration after, boolean isUndo);

    /** What the systems may hold beside the configuration before a change. */
    enum Scope {
        /** Nothing. */
        CHANGE,
        /** The whole configuration is going to be sent, and the backend may have other objects than it describes. */
        CORRECTION,
        /** The backend has accepted a configuration of another model. */
        MIGRATION
    }

    /** This is the one that the kit calls. Two configurations cannot show what a migration deletes, so by default it needs consent. */
    default List<DestructiveEffect> effects(
            TargetId target, Configuration before, Configuration after, boolean isUndo, Scope scope) {
        List<DestructiveEffect> all = new ArrayList<>(effects(target, before, after, isUndo));
        if (scope == Scope.MIGRATION) {
            all.add(new DestructiveEffect(
                    "",
                    DestructiveEffect.Kind.DELETE,
                    Path.ROOT,
                    "deletes whatever the configuration has lost up to its migration, which this adapter cannot list"));
        }
        return all;
    }

    /**
     * Whether the backend has rules of its own for the objects of others, such as a mark or an import. Otherwise a take-over and an import
     * need the right {@code take-over}.
     */
    default boolean decidesTakeOvers() {
        return false;
    }

    /**
     * Whether the backend applies an {@linkplain ChangeInfo#isUnconfirmed unconfirmed} change without its uninstalls and deletions. Otherwise
     * the server keeps a change that has any from the backend until it is confirmed. It always does so for the other kinds of effects.
     */
    default boolean defersEffects() {
        return false;
    }
}
