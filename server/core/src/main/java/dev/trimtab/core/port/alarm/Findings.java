package dev.trimtab.core.port.alarm;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/** Collects the findings of one check. Each of its alarms that it neither raises nor keeps is cleared. */
public interface Findings {
    void raise(Finding finding);

    /**
     * Puts alarms beneath a cause while both are raised, whichever sources raise them.
     *
     * @param effects stands for the alarms of its type at and below its resource; for those with any qualifier if it has none
     */
    void explain(AlarmId cause, AlarmId effects);

    /** Leaves alarms as they are, because their state could not be read. What was not read is not absent. */
    void keep(Predicate<AlarmId> unknown);

    /** Keeps alarms for a state that should be known again in a moment. After a minute the alarms clear. */
    void keepBriefly(Predicate<AlarmId> unknown);

    /** Keeps alarms for a state that can never be read again. An alarm clears when an operator closes it. */
    default void keepUntilClosed(Predicate<AlarmId> unknown) {
        keep(unknown);
    }

    /** Whether the alarm is raised now; for hysteresis. */
    boolean isRaised(AlarmId id);

    /** When an operator has closed the alarm, whether it has cleared since or not; empty if it is not closed. */
    default Optional<Instant> closedAt(AlarmId id) {
        return Optional.empty();
    }
}
