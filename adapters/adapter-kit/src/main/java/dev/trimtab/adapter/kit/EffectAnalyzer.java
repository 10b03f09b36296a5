package dev.trimtab.adapter.kit;

import dev.trimtab.model.TargetId;
import java.util.List;

/**
 * Names the destructive effects of changes, for dry runs and for the answers to commits. Source: ADR 86.
 *
 * <p>A commit's answer waits for it, so it calls no system and does not wait for a change that is being applied. It may be asked before,
 * while and after the change is applied, and gives the same answer. Calls for one target come one after the other.
 */
public interface EffectAnalyzer {
    /**
     * What it destroys to go from one configuration to another.
     *
     * @param isUndo see {@link ChangeInfo#isUndo}
     */
    List<DestructiveEffect> effects(TargetId target, Configuration before, Configuration after, boolean isUndo);

    /**
     * Whether the backend applies an {@linkplain ChangeInfo#isUnconfirmed unconfirmed} change without its uninstalls and deletions. Otherwise
     * the server keeps a change that has any from the backend until it is confirmed. It always does so for the other kinds of effects.
     */
    default boolean defersEffects() {
        return false;
    }
}
