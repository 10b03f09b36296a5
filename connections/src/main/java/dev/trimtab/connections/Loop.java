package dev.trimtab.connections;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Repeats background work, and waits for a signal or a deadline in between. One thread runs it; any thread may wake or stop it. */
public final class Loop {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private volatile boolean isWoken;
    private volatile boolean isStopped;

    /** One round of the work. */
    @FunctionalInterface
    public interface Pass {
        Pause run() throws InterruptedException;
    }

    /**
     * The time until the next pass.
     *
     * @param step a signal ends the pause at the next multiple of this, so that many signals lead to one pass
     * @param longest the pause without a signal
     */
    public record Pause(Duration step, Duration longest) {
        /** Limits the harm of a change that nobody signals. */
        private static final Duration IDLE = Duration.ofSeconds(30);

        public static Pause atMost(Duration longest) {
            return new Pause(Duration.ZERO, longest);
        }

        /** Polls at an interval. An idle loop skips its polls until there is a signal. */
        public static Pause polling(Duration interval, boolean isIdle) {
            return new Pause(interval, isIdle && interval.compareTo(IDLE) < 0 ? IDLE : interval);
        }
    }

    /** Runs passes until the loop is stopped or a pass throws. A signal during a pass leads to another one. */
    public void run(Pass pass) throws InterruptedException {
        while (!isStopped) {
            isWoken = false;
            await(pass.run());
        }
    }

    /** Waits, whatever is signalled. Returns false, at once, when the loop is stopped. */
    public boolean sleep(Duration time) throws InterruptedException {
        await(new Pause(time, time));
        return !isStopped;
    }

    private void await(Pause pause) throws InterruptedException {
        long start = System.nanoTime();
        long step = Math.max(1, pause.step().toNanos());
        long end = pause.longest().toNanos();
        lock.lockInterruptibly();
        try {
            for (long passed = 0; !isStopped && passed < end; passed = System.nanoTime() - start) {
                if (isWoken) {
                    end = Math.min(end, (passed / step + 1) * step);
                }
                var _ = changed.awaitNanos(end - passed);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Signals that there may be work. Further calls before the next pass cost one read. */
    public void wake() {
        if (!isWoken) {
            isWoken = true;
            signal();
        }
    }

    /** No pass begins after this. One that runs is not interrupted. */
    public void stop() {
        isStopped = true;
        signal();
    }

    public boolean isStopped() {
        return isStopped;
    }

    private void signal() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
