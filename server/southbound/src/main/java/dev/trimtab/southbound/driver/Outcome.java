package dev.trimtab.southbound.driver;

import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.plan.Goal;
import dev.trimtab.southbound.plan.Plan;
import org.jspecify.annotations.Nullable;

/** What became of a plan that the backend did not refuse. */
public sealed interface Outcome {
    /**
     * The backend has confirmed a configuration.
     *
     * @param doubt why it has to be compared before it counts as in sync; null if it need not
     * @param isComplete false while it has only a part of the revision
     */
    record Confirmed(Goal goal, Plan plan, Observed.@Nullable Unknown doubt, boolean isComplete) implements Outcome {}

    /** A commit awaits its confirmation. The reason is empty if the backend has it meanwhile. */
    record Waiting(String reason) implements Outcome {}

    /** The device has taken a confirmed commit back. */
    record RolledBack() implements Outcome {}

    /** Nothing was sent: another reconciler has taken over, or the target was removed. */
    record Ended() implements Outcome {}
}
