package dev.trimtab.workflow.runtime;

import java.util.HashMap;
import java.util.Map;

/**
 * What has led to an instance.
 *
 * @param requester whose request or change began it all
 * @param workflows how many instances of each workflow have started each other since, by a change or by {@code run}
 */
public record Cause(String requester, Map<String, Integer> workflows) {
    /** Most instances of one workflow in a chain for a trigger to start another. A longer chain is taken for a loop. */
    public static final int ROUNDS_MAX = 3;

    public Cause {
        workflows = Map.copyOf(workflows);
    }

    public static Cause by(String requester) {
        return new Cause(requester, Map.of());
    }

    /** The cause of whatever an instance starts. */
    static Cause of(Instance instance) {
        Map<String, Integer> workflows = new HashMap<>(instance.cause().workflows());
        workflows.merge(instance.workflow(), 1, Integer::sum);
        return new Cause(instance.cause().requester(), workflows);
    }

    boolean isLoopFor(String workflow) {
        return workflows.getOrDefault(workflow, 0) >= ROUNDS_MAX;
    }
}
