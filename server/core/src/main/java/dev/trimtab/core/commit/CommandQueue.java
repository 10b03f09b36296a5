package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.PendingCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The one place where commands wait to be built, in the order of their arrival. Thread-safe. */
final class CommandQueue {
    private final int max;
    private final Deque<PendingCommand> queue = new ArrayDeque<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition woken = lock.newCondition();
    private boolean hasNews;

    /** @param max how many may wait */
    CommandQueue(int max) {
        this.max = max;
    }

    /** False if too many wait. */
    boolean offer(PendingCommand pending) {
        return locked(() -> {
            signal();
            return queue.size() < max && queue.add(pending);
        });
    }

    /** False if it is not waiting here. */
    @SuppressWarnings("ReferenceEquality") // two equal commands are two requests
    boolean remove(PendingCommand pending) {
        return locked(() -> queue.removeIf(one -> one == pending));
    }

    /** Makes commands that were taken the next ones again, in their order. */
    void putBack(List<PendingCommand> commands) {
        if (!commands.isEmpty()) {
            locked(() -> {
                commands.reversed().forEach(queue::addFirst);
                return signal();
            });
        }
    }

    boolean isEmpty() {
        return locked(queue::isEmpty);
    }

    /** Takes out the oldest commands that pass a test, which sees each command before them too. Does not wait. */
    List<PendingCommand> take(int most, Predicate<PendingCommand> mayBegin) {
        return locked(() -> {
            List<PendingCommand> taken = new ArrayList<>();
            for (Iterator<PendingCommand> waiting = queue.iterator(); taken.size() < most && waiting.hasNext(); ) {
                PendingCommand next = waiting.next();
                if (mayBegin.test(next)) {
                    taken.add(next);
                    waiting.remove();
                }
            }
            return taken;
        });
    }

    List<PendingCommand> takeAll() {
        return take(Integer.MAX_VALUE, _ -> true);
    }

    /** Waits for a command or a {@link #wakeUp} since the last wait, and returns false if the time is over first. */
    boolean await(Duration longest) throws InterruptedException {
        lock.lock();
        try {
            long left = longest.toNanos();
            while (!hasNews && left > 0) {
                left = woken.awaitNanos(left);
            }
            boolean wasWoken = hasNews;
            hasNews = false;
            return wasWoken;
        } finally {
            lock.unlock();
        }
    }

    void wakeUp() {
        locked(this::signal);
    }

    private boolean signal() {
        hasNews = true;
        woken.signal();
        return true;
    }

    private <T> T locked(Supplier<T> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }
}
