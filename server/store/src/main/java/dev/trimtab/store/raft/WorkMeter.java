package dev.trimtab.store.raft;

import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/** Tells a long step that computes from one that is blocked, by the processor time of its platform thread. It follows the newest step. Thread-safe. */
public final class WorkMeter {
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
        return working == null ? 0 : ManagementFactory.getThreadMXBean().getThreadCpuTime(working.threadId());
    }
}
