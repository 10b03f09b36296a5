package dev.trimtab.connections;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs retries and timers outside the common pool, which has one thread on a small machine and completes the JDK's HTTP calls. */
public final class Later {
    private Later() {}

    /** The task gets a virtual thread of its own, and may block. */
    public static void run(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                .execute(task);
    }
}
