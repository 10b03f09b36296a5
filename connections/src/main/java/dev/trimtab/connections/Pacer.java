package dev.trimtab.connections;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Lets a few of many do expensive work at a time, the urgent ones first. A turn that lasts too long no longer counts, so that peers
 * which do not answer hold nobody up for long. Thread-safe.
 */
public final class Pacer {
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
            Later.run(turnMax, () -> next.expire(number));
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

        private void expire(long number) {
            change(() -> {
                if (taken == number) {
                    running.remove(this);
                }
            });
        }
    }
}
