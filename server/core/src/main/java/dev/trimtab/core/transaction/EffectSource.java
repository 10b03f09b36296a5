package dev.trimtab.core.transaction;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.TargetId;
import java.util.List;

/** Asks the adapters of a target what a change destroys. Thread-safe; a call blocks for some seconds at most, and does not fail. */
public interface EffectSource {
    /** Whether it is worth asking for a target. Answers at once. */
    boolean mayHaveEffects(TargetId target);

    /** What it destroys to go from one configuration to another, whether or not the adapters have the change already. */
    List<DestructiveEffect> ofChange(
            TargetSnapshot before, TargetSnapshot after, boolean isUndo, boolean isUnconfirmed);

    /** What it destroys to remove a target. Asked before it is removed. */
    List<DestructiveEffect> ofRemoval(TargetSnapshot present, boolean isUnconfirmed);
}
