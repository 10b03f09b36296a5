package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.PendingCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The commands that the committer has not taken yet, in their order. Any thread may add and remove; only the committer waits. */
public final class Arrivals {
    private final int max;
    private final Queue<PendingCommand> queue = new ArrayDeque<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition news = lock.newCondition();

    /** @param max how many may wait */
    public Arrivals(int max) {
        this.max = max;
    }

    /** False if too many wait. */
    public boolean offer(PendingCommand pending) {
        lock.lock();
        try {
            news.signal();
            return queue.size() < max && queue.add(pending);
        } finally {
            lock.unlock();
        }
    }

    /** False if it was taken already. */
    boolean remove(PendingCommand pending) {
        lock.lock();
        try {
            return queue.remove(pending);
        } finally {
            lock.unlock();
        }
    }

    boolean isEmpty() {
        lock.lock();
        try {
            return queue.isEmpty();
        } finally {
            lock.unlock();
        }
    }

    /** Takes out the oldest ones; does not wait. */
    public List<PendingCommand> take(int most) {
        lock.lock();
        try {
            List<PendingCommand> taken = new ArrayList<>();
            while (taken.size() < most && !queue.isEmpty()) {
                taken.add(queue.remove());
            }
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until there is a command, or the time is over. */
    void await(Duration longest) throws InterruptedException {
        lock.lock();
        try {
            long left = longest.toNanos();
            while (queue.isEmpty() && left > 0) {
                left = news.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until there is a command, or some work is done.
     *
     * @return whether there is a command, and the work goes on
     */
    boolean awaitDuring(CompletableFuture<?> work) {
        var _ = work.whenComplete((_, _) -> wakeUp());
        lock.lock();
        try {
            while (queue.isEmpty() && !work.isDone()) {
                news.awaitUninterruptibly();
            }
            return !work.isDone();
        } finally {
            lock.unlock();
        }
    }

    private void wakeUp() {
        lock.lock();
        try {
            news.signal();
        } finally {
            lock.unlock();
        }
    }
}
