package dev.trimtab.core.runtime;

import com.google.common.base.Suppliers;
import com.sun.management.OperatingSystemMXBean;
import dev.trimtab.connections.Later;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Lets a few of many do expensive work at a time, the urgent ones first. A turn that lasts too long no longer counts, so that peers
 * which do not answer hold nobody up for long. While the processors are busy it counts up to ten times as long: then the peer may not
 * be the cause, and more work would make all of it time out. Thread-safe.
 */
public final class Pacer {
    private static final int EXTENSIONS_MAX = 9;
    private static final double BUSY = 0.9;
    /** The load is that since the last question, so it is not asked for often. */
    private static final Supplier<Boolean> PROCESSORS_BUSY = Suppliers.memoizeWithExpiration(
            () -> ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class)
                            .getCpuLoad()
                    > BUSY,
            Duration.ofMillis(500));

    private final int turnsMax;
    private final Duration turnMax;
    private final ReentrantLock lock = new ReentrantLock();
    private final Set<Turn> running = new HashSet<>();
    private final SequencedSet<Turn> urgent = new LinkedHashSet<>();
    private final SequencedSet<Turn> others = new LinkedHashSet<>();

    public Pacer(int turnsMax, Duration turnMax) {
        this.turnsMax = turnsMax;
        this.turnMax = turnMax;
    }

    /** For one worker, who may take it again and again. */
    public Turn turn() {
        return new Turn();
    }

    private void admit() {
        while (running.size() < turnsMax && !(urgent.isEmpty() && others.isEmpty())) {
            Turn next = (urgent.isEmpty() ? others : urgent).removeFirst();
            running.add(next);
            long number = ++next.taken;
            Later.run(turnMax, () -> next.expire(number, 0));
            next.admitted.signal();
        }
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            admit();
        } finally {
            lock.unlock();
        }
    }

    /** One worker's place. */
    public final class Turn {
        private final Condition admitted = lock.newCondition();
        private long taken;

        private Turn() {}

        /** Returns when the worker may begin, and at once if it has its turn already. */
        public void await(boolean isUrgent) throws InterruptedException {
            lock.lock();
            try {
                if (!running.contains(this)) {
                    (isUrgent ? urgent : others).add(this);
                    admit();
                }
                while (urgent.contains(this) || others.contains(this)) {
                    admitted.await();
                }
            } finally {
                urgent.remove(this);
                others.remove(this);
                lock.unlock();
            }
        }

        /** Makes it urgent, if it waits. */
        public void hurry() {
            change(() -> {
                if (others.remove(this)) {
                    urgent.add(this);
                }
            });
        }

        /** Does nothing unless it has its turn. */
        public void end() {
            change(() -> running.remove(this));
        }

        private void expire(long number, int extensions) {
            change(() -> {
                if (taken != number || !running.contains(this)) {
                    return;
                }
                if (extensions < EXTENSIONS_MAX && PROCESSORS_BUSY.get()) {
                    Later.run(turnMax, () -> expire(number, extensions + 1));
                } else {
                    running.remove(this);
                }
            });
        }
    }
}
