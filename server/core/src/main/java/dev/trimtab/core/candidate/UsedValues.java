package dev.trimtab.core.candidate;

import dev.trimtab.model.TargetId;
import java.util.Set;

/** The values that backends use although no configuration has them, as after a restore. Pools hand out none of them. Thread-safe. */
@FunctionalInterface
public interface UsedValues {
    UsedValues NONE = _ -> Set.of();

    /**
     * The numbers and addresses at the backends of some targets.
     *
     * @throws dev.trimtab.engine.failure.FailureException while they are not known
     */
    Set<String> at(Set<TargetId> targets);
}
