package dev.trimtab.cluster;

import dev.trimtab.cluster.status.ClusterStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Decides when a leader that lacks a plugin or credentials hands over to a complete member. Used by one thread. Source: ADR 96. */
final class LeaderPreference {
    static final Duration POLL = Duration.ofSeconds(10);

    /** New files reach the nodes one after the other; Kubernetes takes a minute or more. */
    static final Duration GRACE = Duration.ofMinutes(2);

    /** A complete member that cannot keep the leadership must not cause one election after the other. */
    static final Duration PAUSE = Duration.ofMinutes(10);

    private final LongSupplier nanos;
    private long term;
    private long nextPoll;
    private long due;
    private long pausedUntil;

    LeaderPreference(LongSupplier nanos) {
        this.nanos = nanos;
        this.pausedUntil = nanos.getAsLong();
    }

    /** The member to which the leader {@code own} hands over now. A new leader does so at once. */
    Optional<ClusterStatus.Node> successor(String own, long termLed, Supplier<ClusterStatus> ask) {
        long now = nanos.getAsLong();
        if (termLed != term) {
            term = termLed;
            nextPoll = now;
            due = now;
        }
        if (now - nextPoll < 0) {
            return Optional.empty();
        }
        nextPoll = now + POLL.toNanos();
        ClusterStatus status = ask.get();
        Optional<ClusterStatus.Node> incomplete = status.nodes().stream()
                .filter(node -> node.name().equals(own) && !node.lacks().isEmpty())
                .findFirst();
        if (incomplete.isEmpty()) {
            due = now + GRACE.toNanos();
            return Optional.empty();
        }
        Optional<ClusterStatus.Node> better = LeaderCommands.findSuccessor(status)
                .filter(node -> LeaderCommands.isPreferred(node, incomplete.get()))
                .filter(_ -> now - due >= 0 && now - pausedUntil >= 0);
        if (better.isPresent()) {
            pausedUntil = now + PAUSE.toNanos();
        }
        return better;
    }
}
