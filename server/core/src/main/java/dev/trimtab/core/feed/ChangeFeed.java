package dev.trimtab.core.feed;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/**
 * The newest changes of all targets in order, for followers that keep up with them.
 *
 * <p>Holds the changes that a {@link Cursor} has yet to read: at most {@code capacity}, and fewer where they take much of the heap. Each holds
 * the trees before and after it, which the garbage collector has to copy for as long as they are held. A publisher never waits for a follower: one that falls further behind is told so
 * and begins again from the present trees. Thread-safe.
 */
public final class ChangeFeed {
    private static final int HEAP_SHARE = 32;
    private static final long OCTETS_LEAST = 32 << 20;

    /** So many of the newest changes are held without a cursor. */
    static final int RECENT = 64;

    private final ReentrantLock lock = new ReentrantLock();
    private final Set<Cursor> cursors = new LinkedHashSet<>();
    private final int capacity;
    private final long octetsMax;
    private final Set<Runnable> watchers = ConcurrentHashMap.newKeySet();
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private long heapBytes;
    private long last;
    private long retainedUntil;
    private boolean closed;

    private record Held(Change change, long heapBytes) {}

    /** A feed that takes at most a 32nd of the heap, or a 16th up to 32 MiB. */
    public ChangeFeed(int capacity) {
        this(capacity, octetsMax(Runtime.getRuntime().maxMemory()));
    }

    private static long octetsMax(long heap) {
        return Math.max(heap / HEAP_SHARE, Math.min(OCTETS_LEAST, 2 * heap / HEAP_SHARE));
    }

    /**
     * A feed.
     *
     * @param capacity changes held, at least 1
     * @param octetsMax what they may take of the heap; the newest one is held whatever it takes
     */
    ChangeFeed(int capacity, long octetsMax) {
        this.capacity = capacity;
        this.octetsMax = octetsMax;
    }

    /** Makes a change of the next sequence number, under the feed's lock. */
    @FunctionalInterface
    public interface Numbered {
        Change at(long sequence);
    }

    /** @param treeBytes about what the tree after the change does not share with the one before it */
    void publish(long treeBytes, Numbered numbered) {
        lock.lock();
        try {
            Change change = numbered.at(last + 1);
            last = change.sequence();
            hold(new Held(change, treeBytes + change.editBytes()));
            long needed = last <= retainedUntil ? capacity : RECENT;
            for (Cursor cursor : cursors) {
                cursor.offer(change);
                if (!cursor.isLagged()) {
                    needed = Math.max(needed, last - cursor.position);
                }
            }
            while (held.size() > Math.min(needed, capacity) || (heapBytes > octetsMax && held.size() > 1)) {
                heapBytes -= held.removeFirst().heapBytes();
            }
        } finally {
            lock.unlock();
        }
        watchers.forEach(Runnable::run);
    }

    private void hold(Held change) {
        held.addLast(change);
        heapBytes += change.heapBytes();
    }

    /** Sequence number of the newest change; 0 before the first. */
    public long last() {
        lock.lock();
        try {
            return last;
        } finally {
            lock.unlock();
        }
    }

    /** Ends the feed: followers that wait return. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            cursors.forEach(cursor -> cursor.news.signal());
        } finally {
            lock.unlock();
        }
        watchers.forEach(Runnable::run);
    }

    /**
     * Calls {@code wakeUp} after each change, and at the end of the feed: for a follower that waits for other things too. It must return
     * quickly.
     *
     * @return ends that
     */
    public Runnable watch(Runnable wakeUp) {
        Runnable watcher = () -> wakeUp.run(); // its own identity, so that one runnable can watch twice
        watchers.add(watcher);
        return () -> watchers.remove(watcher);
    }

    /** The changes of one read. */
    public sealed interface Batch {
        /** The changes after the one asked for, in order; empty when none came in time. */
        record Changes(List<Change> changes) implements Batch {}

        /** Some of the changes are no longer held. */
        record Lagged() implements Batch {}

        /** The feed has ended. */
        record Closed() implements Batch {}
    }

    /** Holds the next {@code capacity} changes without a cursor, for a reader that may never come back. */
    public void retain() {
        locked(() -> retainedUntil = last + capacity);
    }

    /** Waits for changes after {@code sequence}. Without {@link #retain} only the newest few are held. */
    public Batch after(long sequence, Duration wait) throws InterruptedException {
        try (Cursor cursor = open()) {
            cursor.moveTo(sequence);
            return cursor.next(wait);
        }
    }

    /** A cursor after the newest change. */
    public Cursor open() {
        return open(_ -> true);
    }

    /**
     * A cursor that is not woken for some changes. It skips them unless it is behind.
     *
     * @param isWanted called by the publisher; must not block
     */
    public Cursor open(Predicate<Change> isWanted) {
        var cursor = new Cursor(isWanted);
        locked(() -> {
            cursor.position = last;
            cursors.add(cursor);
        });
        return cursor;
    }

    /** One follower's position in the feed. One thread reads it. */
    public final class Cursor implements AutoCloseable {
        private final Condition news = lock.newCondition();
        private final Predicate<Change> isWanted;
        private volatile long position;

        private Cursor(Predicate<Change> isWanted) {
            this.isWanted = isWanted;
        }

        /** Sequence number of the last change that it has passed. */
        public long position() {
            return position;
        }

        /** Goes on after the change {@code sequence}. */
        public void moveTo(long sequence) {
            position = sequence;
        }

        /** Waits for the changes after its position. They come again until it is {@linkplain #moveTo moved} past them. */
        public Batch next(Duration wait) throws InterruptedException {
            lock.lockInterruptibly();
            try {
                long nanos = wait.toNanos();
                while (last <= position && !closed && nanos > 0) {
                    nanos = news.awaitNanos(nanos);
                }
                if (closed) {
                    return new Batch.Closed();
                }
                return isLagged() ? new Batch.Lagged() : new Batch.Changes(newest(last - position));
            } finally {
                lock.unlock();
            }
        }

        private void offer(Change change) {
            if (position == last - 1 && !isWanted.test(change)) {
                position = last;
            } else {
                news.signal();
            }
        }

        private boolean isLagged() {
            return last - position > held.size();
        }

        @Override
        public void close() {
            locked(() -> cursors.remove(this));
        }
    }

    private void locked(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    private List<Change> newest(long count) {
        List<Change> newest = new ArrayList<>();
        Iterator<Held> backwards = held.descendingIterator();
        while (newest.size() < count) {
            newest.add(backwards.next().change());
        }
        return List.copyOf(newest.reversed());
    }
}
