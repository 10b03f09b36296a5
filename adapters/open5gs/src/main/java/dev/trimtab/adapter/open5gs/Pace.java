package dev.trimtab.adapter.open5gs;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Spaces out the writes to the subscribers of one replica set. An HSS that follows changes authenticates nobody, and only queues events,
 * until its stream has been quiet for a second. It aborts when it has 16 events for each of its {@code max.ue}. Source: {@code
 * hss_db_poll_change_stream} of Open5GS. Thread-safe.
 */
final class Pace {
    /** The most cards of one step. A suspension makes three events. */
    static final int CARDS = 100;

    /** A burst ends with the step that reaches this. So it has fewer than 500 events, half of what an HSS for 64 devices queues. */
    private static final int BURST_EVENTS = 200;

    private static final long BURST_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long PAUSE_NANOS = Duration.ofMillis(1500).toNanos();

    private final ReentrantLock lock = new ReentrantLock(true);
    private long lastWrite = System.nanoTime() - PAUSE_NANOS;
    private long burstStart;
    private long events;

    @FunctionalInterface
    interface Step {
        void take() throws BackendException;
    }

    /** Waits first if the present burst is used up. A step that writes nothing does not count. */
    void run(Database database, Step step) throws BackendException {
        if (!database.isReplicated()) {
            step.take();
            return;
        }
        lock.lock();
        try {
            Thread.sleep(Duration.ofNanos(waitNanos()));
            count(database, step);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new BackendUnavailableException("the adapter is stopping");
        } finally {
            lock.unlock();
        }
    }

    /** Skips a step that would have to wait. */
    void runIfFree(Database database, Step step) throws BackendException {
        if (lock.tryLock()) {
            try {
                if (waitNanos() <= 0) {
                    count(database, step);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    private long waitNanos() {
        long now = System.nanoTime();
        return events >= BURST_EVENTS || now - burstStart > BURST_NANOS ? lastWrite + PAUSE_NANOS - now : 0;
    }

    private void count(Database database, Step step) throws BackendException {
        if (System.nanoTime() - lastWrite >= PAUSE_NANOS) {
            burstStart = System.nanoTime();
            events = 0;
        }
        long before = database.events();
        try {
            step.take();
        } finally {
            if (database.events() > before) {
                events += database.events() - before;
                lastWrite = System.nanoTime();
            }
        }
    }
}
