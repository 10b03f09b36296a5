package dev.trimtab.queries.event;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Wakes a reader that waits for events. A call that comes while the reader is busy is not lost. Thread-safe. */
final class WakeUp {
    private final Semaphore calls = new Semaphore(0);

    void call() {
        if (calls.availablePermits() == 0) {
            calls.release();
        }
    }

    /** Returns after a call, or after {@code wait}. */
    void await(Duration wait) throws InterruptedException {
        if (calls.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS)) {
            calls.drainPermits();
        }
    }
}
