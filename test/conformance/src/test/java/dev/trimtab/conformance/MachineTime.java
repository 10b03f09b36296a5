package dev.trimtab.conformance;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Time that passes more slowly on a busy machine. Each tick computes for a moment, and counts only by the share of a processor that it got. On
 * an idle machine it is the time of the clock.
 */
final class MachineTime {
    private static final Duration WORK = Duration.ofMillis(20);
    private static final Duration REST = Duration.ofMillis(230);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private MachineTime() {}

    /** Waits for a condition, and returns how long that took. It gives up when more than {@code most} has passed. */
    static Duration until(BooleanSupplier condition, Duration most) {
        Duration passed = Duration.ZERO;
        while (!condition.getAsBoolean() && passed.compareTo(most) <= 0) {
            passed = passed.plus(tick());
        }
        return passed;
    }

    private static Duration tick() {
        long began = System.nanoTime();
        long done = THREADS.getCurrentThreadCpuTime() + WORK.toNanos();
        while (THREADS.getCurrentThreadCpuTime() < done) {
            Thread.onSpinWait();
        }
        long took = System.nanoTime() - began;
        LockSupport.parkNanos(REST.toNanos());
        return Duration.ofNanos(REST.toNanos() + took)
                .multipliedBy(WORK.toNanos())
                .dividedBy(took);
    }
}
