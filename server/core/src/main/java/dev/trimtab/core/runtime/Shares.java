package dev.trimtab.core.runtime;

import dev.trimtab.engine.failure.Failure;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** A bounded resource that users share. The last quarter is for users who hold little, so one cannot lock the others out. Thread-safe. */
public final class Shares {
    private static final Duration RETRY = Duration.ofSeconds(10);

    private final String resource;
    private final long capacity;
    private final long little;
    private final Map<String, Long> held = new HashMap<>();
    private long used;

    /**
     * Nothing is held yet.
     *
     * @param resource for messages, such as "subscriptions"
     */
    public Shares(String resource, long capacity) {
        this.resource = resource;
        this.capacity = capacity;
        this.little = Math.max(1, capacity / 32);
    }

    /** A lease that holds nothing yet; it has to be closed. */
    public Lease lease(String user) {
        return new Lease(user);
    }

    /** The total of all users. */
    public synchronized long used() {
        return used;
    }

    public synchronized boolean holdsLittle(String user) {
        return held.getOrDefault(user, 0L) <= little;
    }

    /** A part of one user's share. */
    public final class Lease implements AutoCloseable {
        private final String user;
        private long amount;
        private boolean isClosed;

        private Lease(String user) {
            this.user = user;
        }

        /**
         * Holds more, or less if {@code more} is negative. Does nothing once the lease is closed.
         *
         * @throws dev.trimtab.engine.failure.FailureException with {@code Throttled}; the lease holds what it held
         */
        public void add(long more) {
            synchronized (Shares.this) {
                if (isClosed || more == 0) {
                    return;
                }
                if (more > 0) {
                    requireRoom(more);
                }
                amount += more;
                used += more;
                held.merge(user, more, (before, added) -> before + added == 0 ? null : before + added);
            }
        }

        private void requireRoom(long more) {
            boolean wantsLittle = held.getOrDefault(user, 0L) + more <= little;
            if (used + more > (wantsLittle ? capacity : capacity - capacity / 4)) {
                String reason = used + more > capacity
                        ? "the server has no more " + resource
                        : "you have used your share of the server's " + resource;
                throw new Failure.Throttled(reason + "; end some of yours, or try again later", RETRY).asException();
            }
        }

        @Override
        public void close() {
            synchronized (Shares.this) {
                add(-amount);
                isClosed = true;
            }
        }
    }
}
