package dev.trimtab.cluster;

import com.google.common.collect.Comparators;
import dev.trimtab.cluster.status.Stall;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures for how long a member has waited without progress. It counts observations and reads no clock, so a pause of the whole process is no
 * stall. Used by one thread.
 */
final class StallTimer {
    /** The time between two observations. */
    static final Duration TICK = Duration.ofMillis(250);

    /** A hanging disk and a silent member are known only after so many units. The deadline includes them. */
    static final int CONFIRMED_UNITS = 6;

    /** A shorter election timeout does not make disks or the start of services quicker. */
    private static final Duration UNIT_MIN = Duration.ofMillis(750);

    private static final int REPORT_UNITS = 4;
    private static final int DEADLINE_UNITS = 8;
    private static final int DOUBLINGS_MAX = 6;

    private final long ticksPerUnit;
    private @Nullable Stall cause;
    private long progress;
    private long waited;
    private long calm;
    private int failures;

    StallTimer(Duration electionTimeout) {
        this.ticksPerUnit = ticksPerUnit(electionTimeout);
    }

    /** The unit of all deadlines is the election timeout. */
    static long ticksPerUnit(Duration electionTimeout) {
        return Comparators.max(electionTimeout, UNIT_MIN).dividedBy(TICK);
    }

    /**
     * Counts one tick.
     *
     * @param waitsFor the stall that this becomes if it lasts; null if the member waits for nothing
     * @param progressNow any change of it is progress
     * @param isClusterWell whether a leader is known that reports no stall
     */
    void observe(@Nullable Stall waitsFor, long progressNow, boolean isClusterWell) {
        boolean isConfirmed = waitsFor == Stall.DISK || waitsFor == Stall.UNREACHABLE;
        waited = waitsFor != null && waitsFor == cause && progressNow == progress ? waited + 1 : 0;
        waited = Math.max(waited, isConfirmed ? CONFIRMED_UNITS * ticksPerUnit : 0);
        cause = waitsFor;
        progress = progressNow;
        calm = isClusterWell && stall().isEmpty() ? calm + 1 : 0;
        if (calm >= deadline(DEADLINE_UNITS)) {
            failures = 0;
        }
    }

    /** The stall to report. Unlike the deadline, the time until then never grows. */
    Optional<Stall> stall() {
        return Optional.ofNullable(cause).filter(_ -> waited >= REPORT_UNITS * ticksPerUnit);
    }

    /** Whether it is time for a remedy. */
    boolean isOverdue() {
        return waited
                >= deadline(cause == Stall.RAFT_STOPPED ? 1 : DEADLINE_UNITS); // a stopped Raft will make no progress
    }

    /** Notes a remedy, which doubles the deadline until all has been well for that long. */
    void fail() {
        failures = Math.min(failures + 1, DOUBLINGS_MAX);
        waited = 0;
        calm = 0;
    }

    boolean hasFailedLately() {
        return failures > 0;
    }

    private long deadline(int units) {
        return (units * ticksPerUnit) << failures;
    }
}
