package dev.trimtab.southbound.loop;

import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.plan.Goal;
import org.jspecify.annotations.Nullable;

/**
 * A change that the backend, or its planning, has refused.
 *
 * @param attempt null if there was no plan yet
 */
public record Refusal(Goal goal, @Nullable Attempt attempt, BackendRefusedException cause) {
    public String reason() {
        return String.valueOf(cause.getMessage());
    }
}
