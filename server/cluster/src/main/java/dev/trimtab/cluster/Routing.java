package dev.trimtab.cluster;

import dev.trimtab.cluster.status.Stall;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.store.node.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The destination of this node's requests: its own services, the leader, or none yet. Thread-safe. */
public final class Routing {
    private final Duration waitMax;

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Route route = new None();
    private volatile boolean isReady;
    private volatile @Nullable Stall stall;

    /** A destination of requests. */
    public sealed interface Route {}

    /** This node leads, and its services run. */
    public record Local() implements Route {}

    public record Remote(NodeAddress leader) implements Route {}

    /** No leader is known or within reach, or this one is still starting its services. */
    public record None() implements Route {}

    /** A request waits for a leader at most {@code waitMax}. */
    public Routing(Duration waitMax) {
        this.waitMax = waitMax;
    }

    public Route current() {
        return route;
    }

    /** Whether this node is a member, knows the leader, has applied the log, and is not stalled. */
    public boolean isReady() {
        return isReady && stall == null;
    }

    public Optional<Stall> stall() {
        return Optional.ofNullable(stall);
    }

    void setStall(@Nullable Stall cause) {
        stall = cause;
    }

    /** Says of this node why it is not ready. */
    public String whyNotReady() {
        return stall().map(Stall::sentence).orElse("it is in no cluster, waits for an election, or catches up");
    }

    /** Until when a request that arrives now waits for a leader, as of {@link System#nanoTime}. */
    public long deadline() {
        return System.nanoTime() + waitMax.toNanos();
    }

    /**
     * Waits until there is a leader.
     *
     * @param isForwarded whether another node has forwarded the request; it is not forwarded again
     * @return {@link None} if there is no way for the request
     */
    public Route await(long deadline, boolean isForwarded) {
        Route found = route instanceof None ? awaitLeader(deadline) : route;
        return isForwarded && found instanceof Remote ? new None() : found;
    }

    private synchronized Route awaitLeader(long deadline) {
        try {
            while (route instanceof None && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return route;
    }

    /** A leader that this node cannot reach counts as none. Requests on their way to it then end, and would otherwise wait for minutes. */
    public void set(Route known, boolean ready) {
        Route next = known instanceof Remote && stall == Stall.CUT_OFF ? new None() : known;
        isReady = ready;
        if (!next.equals(route)) {
            synchronized (this) {
                route = next;
                notifyAll();
            }
            listeners.forEach(Runnable::run);
        }
    }

    /** Calls {@code listener} after each change of the route. It must return quickly. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Returns the failure of a request that no leader has got. */
    public Failure noLeader() {
        return Failure.Unavailable.LEADER;
    }

    /** Returns the failure of a change that the leader may have got, and has not answered. */
    public Failure noAnswer() {
        return new Failure.OutcomeUnknown();
    }
}
