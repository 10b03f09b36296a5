package dev.trimtab.adapter.kit;

import dev.trimtab.connections.Loop;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link Loop} on a virtual thread, where there is no supervisor. A failed pass is logged and retried. Thread-safe. */
public final class LoopThread {
    private static final Logger log = LoggerFactory.getLogger(LoopThread.class);
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final Loop loop = new Loop();
    private final Thread thread;

    /**
     * @param pass returns the longest pause before the next one
     * @param onEnd runs on the thread after the last pass
     */
    public LoopThread(String name, Supplier<Duration> pass, Runnable onEnd) {
        thread = Thread.ofVirtual().name(name).unstarted(() -> {
            try {
                loop.run(() -> Loop.Pause.atMost(attempt(pass)));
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
            if (!loop.isStopped()) {
                log.atError().setCause(e).addKeyValue("loop", thread.getName()).log("pass failed");
            }
            return RETRY;
        }
    }

    /** Has a pass run soon. The first call starts the thread. */
    public synchronized void wake() {
        loop.wake();
        if (thread.getState() == Thread.State.NEW) {
            thread.start();
        }
    }

    /** The same, but never starts the thread. */
    public void wakeIfStarted() {
        loop.wake();
    }

    /** Lets a pass that runs come to its end; none begins after this. */
    public void finish() {
        loop.stop();
    }

    /** The same, but interrupts that pass. */
    public void stop() {
        finish();
        thread.interrupt();
    }

    /** Waits for the end after {@link #finish} or {@link #stop}. */
    public void join() {
        try {
            thread.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
