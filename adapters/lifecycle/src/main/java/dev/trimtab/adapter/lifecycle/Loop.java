package dev.trimtab.adapter.lifecycle;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a pass on a virtual thread: when it is woken, and after the pause that the last pass asked for. Thread-safe. */
final class Loop {
    private static final Logger log = LoggerFactory.getLogger(Loop.class);
    private static final Duration AFTER_DEFECT = Duration.ofSeconds(10);

    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private volatile boolean isStopped;

    /** @param onEnd runs on the thread after the last pass */
    Loop(String name, Supplier<Duration> pass, Runnable onEnd) {
        thread = Thread.ofVirtual().name(name).unstarted(() -> {
            try {
                while (!isStopped) {
                    wakeUps.drainPermits();
                    Duration pause = attempt(pass);
                    var _ = wakeUps.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException _) {
                // Stopped.
            } finally {
                onEnd.run();
            }
        });
    }

    private Duration attempt(Supplier<Duration> pass) {
        try {
            return pass.get();
        } catch (RuntimeException e) {
            if (!isStopped) {
                log.atError()
                        .setCause(e)
                        .addKeyValue("loop", Thread.currentThread().getName())
                        .log("pass failed");
            }
            return AFTER_DEFECT;
        }
    }

    /** The first call starts the loop. */
    synchronized void wake() {
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        } else {
            wakeUps.release();
        }
    }

    /** Interrupts the pass that runs. */
    void stop() {
        isStopped = true;
        wakeUps.release();
        thread.interrupt();
    }

    /** Waits for the end after {@link #stop}. */
    void join() {
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
