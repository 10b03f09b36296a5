package dev.trimtab.core.port.alarm;

import java.time.Duration;
import java.util.List;

/**
 * Reports the present faults as a function of the state that it reads. It raises and clears nothing by hand, so no alarm stays after
 * its cause. One thread calls it. If it throws, its alarms stay as they are, and the list is not fresh. See ADR 103.
 */
public interface AlarmSource {
    /** Its name, such as {@code backends}. */
    String name();

    /** The alarms that it raises. No other source has these types. */
    List<AlarmType> types();

    void check(Findings findings) throws InterruptedException;

    /** The pause between two checks. It is longer after a check that has kept the processor busy. */
    default Duration interval() {
        return Duration.ofSeconds(1);
    }

    /** Whether it is also checked as soon as the configuration or the status of a target changes. */
    default boolean followsSystem() {
        return false;
    }

    /** Whether a check finds nothing new until a target changes. Asked after each check; an idle source without alarms is not polled. */
    default boolean isIdle() {
        return false;
    }
}
