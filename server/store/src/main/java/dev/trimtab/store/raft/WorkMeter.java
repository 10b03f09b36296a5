package dev.trimtab.store.raft;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Tells a long step that computes from one that is blocked, by the processor time of its platform thread. It follows the newest step. Thread-safe. */
public final class WorkMeter {
    /** A step that only polls takes many seconds to use so much. */
    private static final long QUANTUM_NANOS = Duration.ofMillis(20).toNanos();

    private volatile @Nullable Thread worker;

    /** Notes that the calling thread begins a step. */
    public void begin() {
        worker = Thread.currentThread();
    }

    public void end() {
        worker = null;
    }

    /** Returns a number that changes while the step computes. It is 0 between steps. */
    public long reading() {
        Thread working = worker;
        return working == null
                ? 0
                : ManagementFactory.getThreadMXBean().getThreadCpuTime(working.threadId()) / QUANTUM_NANOS;
    }
}
