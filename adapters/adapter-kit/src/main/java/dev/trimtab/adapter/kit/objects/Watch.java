package dev.trimtab.adapter.kit.objects;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a check at once, then whenever it is woken or a pause is over, until it is closed. */
final class Watch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Watch.class);

    private final Duration pause;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private volatile boolean isStopped;

    Watch(Duration pause, Runnable check) {
        this.pause = pause;
        this.thread = Thread.ofVirtual().name("system-check").unstarted(() -> run(check));
    }

    /** Ends the present pause, or skips the next one. */
    void wake() {
        wakeUps.release();
    }

    void start() {
        thread.start();
    }

    /** Lets a check that runs come to its end; none begins after this. */
    void stop() {
        isStopped = true;
        wake();
    }

    /** {@link #stop}, and waits for the end of a check that runs. */
    @Override
    public void close() {
        stop();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(Runnable check) {
        try {
            while (!isStopped) {
                runOnce(check);
                if (wakeUps.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void runOnce(Runnable check) {
        try {
            check.run();
        } catch (RuntimeException e) {
            log.atError().setCause(e).log("check of the systems failed"); // the next one must still come
        }
    }
}
