package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The changes that wait for a system that converges in the background: the newest one of each target. Thread-safe. */
final class Assignments {
    private final URI address;
    private final SharedClient client;
    private final SystemsHealth health;
    private final Map<TargetId, Assignment> waiting = new ConcurrentHashMap<>();
    private final Set<TargetId> everAssigned = ConcurrentHashMap.newKeySet();

    Assignments(URI address, SharedClient client, SystemsHealth health) {
        this.address = address;
        this.client = client;
        this.health = health;
    }

    Optional<Assignment> of(TargetId target) {
        return Optional.ofNullable(waiting.get(target));
    }

    Set<TargetId> targets() {
        return waiting.keySet();
    }

    /** Whether a target has had an assignment since the start. */
    boolean wasAssigned(TargetId target) {
        return everAssigned.contains(target);
    }

    /** Replaces a target's assignment. */
    synchronized void put(
            TargetId target, List<WantedObject> wanted, ChangeInfo change, @Nullable BackendRefusedException refusal) {
        Assignment before = waiting.get(target);
        var assignment = new Assignment(wanted, change.transaction(), refusal == null);
        assignment.failed(refusal);
        if (change.isUndo()) {
            assignment.markAsUndo(change);
        } else if (before != null) {
            assignment.inheritUndo(before);
        }
        if (before != null && client.wantsEachTransaction(address)) {
            assignment.follow(before);
        }
        waiting.put(target, assignment);
        everAssigned.add(target);
        if (refusal == null) {
            health.pending(target, address);
        } else {
            health.changed(target, address, refusal);
        }
    }

    /** Reports the outcome of an assignment, unless a newer one has replaced it. */
    @SuppressWarnings("ReferenceEquality")
    synchronized void finish(
            TargetId target, Assignment assignment, boolean isReached, @Nullable BackendException failure) {
        if (waiting.get(target) == assignment) {
            if (isReached) {
                waiting.remove(target);
                notifyAll();
            } else {
                assignment.failed(failure);
            }
            if (isReached && assignment.wanted().isEmpty()) {
                health.remove(target, address);
            } else {
                health.changed(target, address, failure);
            }
        }
    }

    /** Reports the outcome of a check, unless an assignment waits. */
    synchronized void checked(TargetId target, @Nullable BackendException failure) {
        if (!waiting.containsKey(target)) {
            health.checked(target, address, failure);
        }
    }

    void remove(TargetId target) {
        waiting.remove(target);
    }

    /** Waits until the system holds a target's assignment. False if it does not by the deadline. */
    synchronized boolean await(TargetId target, Instant deadline) {
        try {
            while (waiting.containsKey(target) && Instant.now().isBefore(deadline)) {
                wait(Math.max(1, Duration.between(Instant.now(), deadline).toMillis()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return !waiting.containsKey(target);
    }
}
