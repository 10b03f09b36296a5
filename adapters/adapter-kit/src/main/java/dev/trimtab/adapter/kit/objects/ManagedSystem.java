package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One system with the endpoints behind it, for every target that has something there. Thread-safe.
 *
 * <p>After a refusal, the refused parts are rolled back at once, or the whole change if it is all or nothing. If an endpoint was unreachable, the client has
 * {@code settleTime} to repeat the request before that happens. A background check reads the system and repairs drift.
 *
 * <p>A system that converges in the background is only {@linkplain #assign assigned} its objects. The check then sends them, and nothing is
 * rolled back.
 */
final class ManagedSystem implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ManagedSystem.class);

    private final URI address;

    private final Duration settleTime;
    private final Clock clock = Clock.systemUTC();
    private final SharedClient client;
    private final Ledgers ledgers;
    private final Recognizer recognizer;
    private final SystemsHealth health;
    private final Endpoints endpoints;
    private final Fence fence;
    private final LeftBehind leftBehind;
    private final SystemWriter writer;
    private final Assignments assignments;
    private final Refill refill;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Map<TargetId, Unfinished> unfinished = new ConcurrentHashMap<>();

    private final Map<TargetId, Recovery> recoveries = new ConcurrentHashMap<>();

    /** The objects of each target's last change, if that was refused. The undo of an import does not settle them. */
    private final Map<TargetId, List<WantedObject>> refused = new ConcurrentHashMap<>();

    /** A change that an endpoint out of reach has not accepted yet. */
    private record Unfinished(Goal goal, Instant until) {}

    /** @param isForgotten whether its objects may be abandoned if it is no longer needed and does not answer */
    ManagedSystem(
            URI address,
            boolean isForgotten,
            ObjectsSettings settings,
            SharedClient client,
            Ledgers ledgers,
            SystemsHealth health,
            Recognizer recognizer,
            Fence fence,
            DriftPolicy drift,
            Runnable wake) {
        this.address = address;
        this.recognizer = recognizer;
        recognizer.watch(address);
        this.settleTime = settings.settleTime();
        this.client = client;
        this.ledgers = ledgers;
        this.health = health;
        this.fence = fence;
        this.leftBehind = new LeftBehind(address, client, health, clock);
        var portions = new Portions(
                address, client.bulkWriter(), ledgers, health, settings.checkInterval(), wake, lock::hasQueuedThreads);
        this.endpoints = new Endpoints(
                address,
                ledgers,
                target -> new Driver(
                        address,
                        client.forTarget(target),
                        ledgers,
                        fence,
                        settings.repeatAfter(),
                        clock,
                        portions,
                        drift,
                        recognizer),
                recognizer);
        this.writer = new SystemWriter(address, isForgotten, client, ledgers, endpoints, leftBehind);
        this.assignments = new Assignments(address, client, health);
        this.refill = new Refill(address, client, ledgers, recognizer, drift);
    }

    /** Makes the system and what is behind it hold exactly these objects of a target. */
    void apply(TargetId target, List<WantedObject> wanted, ChangeInfo change, StoppedParts stopped)
            throws BackendException {
        Optional<TransactionInfo> transaction = change.transaction();
        Ledger ledger = ledgers.of(target);
        lock.lock();
        try {
            if (!wanted.isEmpty() && !holds(target, wanted)) {
                refill.look(target); // after the change, an emptied system would have something of ours
            }
            Goal goal = ledger.goal(address, wanted, transaction).stopping(stopped);
            goal.objects().stream()
                    .filter(object -> ledger.isLeftAsItIs(object, change) && !wasRefused(target, object))
                    .forEach(ledger::noteAccepted);
            boolean isTold = writer.reach(target, goal);
            unfinished.remove(target);
            refused.remove(target);
            if (isTold) {
                health.changed(target, address, readiness(target, wanted));
            } else {
                health.spared(target, address);
            }
        } catch (BackendRefusedException e) {
            unfinished.remove(target);
            refused.put(target, wanted);
            throw failed(
                    target,
                    Goal.whole(wanted, transaction),
                    writer.afterRefusal(target, Goal.whole(wanted, transaction).stopping(stopped), e));
        } catch (BackendUnavailableException e) {
            throw failed(target, Goal.whole(wanted, transaction), e);
        } finally {
            saveAndUnlock(ledger);
        }
    }

    /** A change asks for what the system {@linkplain #holds holds}. Does not wait for the lock. */
    void spare(TargetId target) {
        refused.remove(target);
        health.spared(target, address);
    }

    private boolean wasRefused(TargetId target, WantedObject object) {
        List<WantedObject> objects = refused.getOrDefault(target, List.of());
        int at = SystemContent.search(objects, object.key());
        return at >= 0 && objects.get(at).equals(object);
    }

    /** Hands a target's objects to this system's new route, if it is one. Nothing is deleted by a route that has lost them all. */
    void reroute(TargetId target, Reroute reroute) throws BackendException {
        recognizer.verify(target, reroute);
        boolean isSame = reroute.isSameSystem(target, recognizer.evidence());
        if (!isSame && !reroute.hasLostAll(target, recognizer.evidence())) {
            return;
        }
        lock.lock();
        try {
            if (isSame) {
                client.reroute(reroute.keys());
                ledgers.reroute(target, reroute);
            } else {
                reroute.keys().keySet().stream()
                        .filter(key -> key.kind().isReadable())
                        .forEach(key -> ledgers.of(target).noteReleased(address, key));
            }
            unfinished.remove(target);
        } finally {
            saveAndUnlock(ledgers.of(target));
        }
    }

    private BackendException failed(TargetId target, Goal goal, BackendException failure) {
        if (failure instanceof BackendUnavailableException) {
            unfinished.put(target, new Unfinished(goal, clock.instant().plus(settleTime)));
        }
        health.changed(target, address, failure);
        return failure;
    }

    /** Sends the suspensions of a configuration that the system has refused. Returns whether it has taken any. */
    boolean suspend(TargetId target, ConfigNode configuration) {
        Ledger ledger = ledgers.of(target);
        lock.lock();
        try {
            return writer.suspend(target, configuration);
        } finally {
            saveAndUnlock(ledger);
        }
    }

    /** See {@link Ledger#noteWanted}. Does not wait for the lock. */
    void noteWanted(TargetId target, List<WantedObject> wanted, ChangeInfo change) {
        writer.noteWanted(target, wanted, change);
    }

    /** Why the system is not in sync although it holds these objects; null if it is. */
    private @Nullable BackendException readiness(TargetId target, List<WantedObject> wanted) {
        try {
            fence.check(); // a client may send again what a system has forgotten
            return wanted.isEmpty()
                    ? null
                    : client.forTarget(target)
                            .notReady(address, wanted)
                            .map(reason -> BackendUnavailableException.unfinished("accepted, not ready yet: " + reason))
                            .orElse(null);
        } catch (BackendException e) {
            return e;
        }
    }

    /** Whether the system has accepted exactly these objects, with no change under way. Does not wait for the lock. */
    boolean holds(TargetId target, List<WantedObject> wanted) {
        return !isUnfinished(target)
                && ledgers.of(target).goal(address, wanted, Optional.empty()).isReached();
    }

    /**
     * Leaves it to the next check to make the system hold these objects. Does not wait for the lock.
     *
     * @param refusal why the configuration cannot be translated for the system; null if it can
     * @return whether there is something new to do
     */
    boolean assign(
            TargetId target, List<WantedObject> wanted, ChangeInfo change, @Nullable BackendRefusedException refusal) {
        noteWanted(target, wanted, change);
        synchronized (assignments) {
            Assignment before = assignments.of(target).orElse(null);
            boolean isSame = before == null
                    ? holds(target, wanted)
                    : before.isTranslated() && before.wanted().equals(wanted);
            if (isSame && refusal == null && !recoveries.containsKey(target)) {
                return false;
            }
            assignments.put(target, wanted, change, refusal);
            return refusal == null;
        }
    }

    /** What the system has yet to get of a target. Does not wait for the lock. */
    Optional<Assignment> assignment(TargetId target) {
        return assignments.of(target);
    }

    boolean awaitAssignment(TargetId target, Instant deadline) {
        return assignments.await(target, deadline);
    }

    /** Leaves it to the next check to {@link #recover}. */
    void assign(TargetId target, Recovery recovery) {
        recoveries.put(target, recovery);
    }

    /** Carries out an assignment. */
    private void converge(TargetId target, Assignment assignment) {
        BackendException failure;
        boolean isReached = false;
        try {
            Recovery recovery = recoveries.get(target);
            if (recovery != null) {
                recover(target, recovery, !assignment.wanted().isEmpty());
                recoveries.remove(target);
            }
            for (Assignment earlier : assignment.earlier()) {
                writer.reachEarlier(target, earlier);
            }
            if (!writer.reach(target, assignment)) {
                repair(target); // in sync needs evidence
            }
            isReached = true;
            failure = readiness(target, assignment.wanted());
        } catch (BackendRefusedException e) {
            failure = e;
            compareQuietly(target);
        } catch (BackendException e) {
            failure = e;
        }
        assignments.finish(target, assignment, isReached, failure);
    }

    /** Whether a target may use this system. */
    boolean isAllowed(TargetId target) {
        try {
            endpoints.require(target, List.of(address));
            return true;
        } catch (BackendException e) {
            return false;
        }
    }

    /** Marks drifted objects in the ledger, so that they are sent again. */
    void compare(TargetId target) throws BackendException {
        lock.lock();
        try {
            endpoints.compare(target, true);
        } finally {
            saveAndUnlock(ledgers.of(target));
        }
    }

    void trust(TargetId target) throws BackendException {
        lock.lock();
        try {
            recognizer.trust(target, address);
        } finally {
            saveAndUnlock(ledgers.of(target));
        }
    }

    /** One refused object does not keep drift in the others from being found; the next round repairs it. */
    private void compareQuietly(TargetId target) {
        try {
            endpoints.compare(target, false);
        } catch (BackendException e) {
            log.atDebug().addKeyValue("reason", e.reason()).log("system not compared");
        }
    }

    /**
     * Finds what was made here for a target before the adapter lost its files.
     *
     * @param isNeeded whether the target still wants something here
     */
    void recover(TargetId target, Recovery recovery, boolean isNeeded) throws BackendException {
        lock.lock();
        try {
            endpoints.require(target, recovery.endpoints());
            recovery.find(target, client.forTarget(target), ledgers);
            if (recovery.followsUndo()) {
                noteWanted(target, List.of(), new ChangeInfo(Optional.empty(), true, false));
            }
            leftBehind.expire(target);
            assignments.checked(target, null);
        } catch (BackendException e) {
            health.changed(target, address, e);
            if (isNeeded) {
                throw e;
            }
            writer.giveUp(target, e);
            recovery.discard(ledgers.of(target));
        } finally {
            saveAndUnlock(ledgers.of(target));
        }
    }

    /** Whether a change of the target still waits for this system. Does not wait for the lock. */
    boolean isUnfinished(TargetId target) {
        return unfinished.containsKey(target) || assignments.of(target).isPresent();
    }

    /** Leaves what the system holds of a target as it is, and forgets it. */
    void release(TargetId target) {
        Ledger ledger = ledgers.of(target);
        lock.lock();
        try {
            unfinished.remove(target);
            assignments.remove(target);
            refused.remove(target);
            recoveries.remove(target);
            refill.forget(target);
            leftBehind.expire(target);
            ledger.forget(address);
        } finally {
            saveAndUnlock(ledger);
        }
    }

    /** A ledger that cannot be written, because the disk is full, must not keep others from the system for good. */
    private void saveAndUnlock(Ledger ledger) {
        try {
            ledger.save();
        } finally {
            lock.unlock();
        }
    }

    URI address() {
        return address;
    }

    /** Returns when no change runs any more. */
    @Override
    public void close() {
        lock.lock();
        try {
            unfinished.clear();
        } finally {
            lock.unlock();
        }
    }

    /** Finds and repairs the drift of each target. Returns whether all is in sync. */
    boolean check() {
        client.beginCheck(address);
        boolean isInSync = true;
        for (TargetId target : targets()) {
            lock.lock(); // for each target anew: the lock is fair, so that a waiting change gets its turn in between
            try {
                Assignment assignment = assignments.of(target).orElse(null);
                if (assignment == null) {
                    // Until its first assignment, the ledger may be behind the configuration, so it is not repaired.
                    isInSync &= (assignments.wasAssigned(target) || !client.convergesInBackground()) && check(target);
                } else if (assignment.isTranslated()) {
                    converge(target, assignment);
                    isInSync = false; // the next check compares what the assignment did not touch
                }
            } finally {
                saveAndUnlock(ledgers.of(target));
            }
        }
        return isInSync;
    }

    private boolean check(TargetId target) {
        // Not if only a late request may still come: then the target has nothing to do with the system any more.
        boolean isConcerned =
                !wantedObjects(target).isEmpty() || ledgers.of(target).isPresent(address);
        BackendException failure = null;
        refill.look(target);
        try {
            if (isConcerned) {
                recognizer.verify(target, address, List.of());
            }
        } catch (BackendException e) {
            assignments.checked(target, e);
            return false;
        }
        try {
            endpoints.findLate(target);
        } catch (BackendException e) {
            failure = e; // one endpoint out of reach; the others are repaired
        }
        try {
            recognizer.finishTrust(target, address);
            repair(target);
        } catch (BackendException e) {
            failure = failure == null ? e : failure;
        }
        failure = failure == null ? readiness(target, wantedObjects(target)) : failure;
        if (isConcerned && failure == null) {
            askForAlarms(target);
        }
        if (isConcerned) {
            assignments.checked(target, failure);
        }
        return failure == null && ledgers.of(target).gone(address).isEmpty();
    }

    private void askForAlarms(TargetId target) {
        try {
            health.alarms(
                    target,
                    address,
                    Stream.concat(recognizer.alarm(target, address).stream(), client.alarms(target, address).stream())
                            .toList());
        } catch (BackendException e) {
            log.atDebug().addKeyValue("reason", e.reason()).log("the system does not tell its faults");
        }
    }

    /** Lists what is left behind of the targets that may use the system, if it is time. Does not hold the lock. */
    void listLeftBehind(Set<TargetId> targets) {
        targets.stream()
                .filter(target -> isAllowed(target) && !recoveries.containsKey(target))
                .forEach(leftBehind::refresh);
    }

    /** The targets that have something here, are to have, or may still get something late. */
    Set<TargetId> targets() {
        Set<TargetId> targets = new TreeSet<>(assignments.targets());
        for (TargetId target : ledgers.targets()) {
            if (ledgers.of(target).isKnown(address)) {
                targets.add(target);
            }
        }
        lock.lock();
        try {
            targets.addAll(unfinished.keySet());
        } finally {
            lock.unlock();
        }
        return targets;
    }

    /** Closes the client's connections unless a target needs the system. No change runs meanwhile. Returns whether it has. */
    boolean disconnectIfUnused() {
        lock.lock();
        try {
            boolean isUnused = targets().isEmpty();
            if (isUnused) {
                recognizer.forget(address);
                client.disconnect(address);
            }
            return isUnused;
        } finally {
            lock.unlock();
        }
    }

    private void repair(TargetId target) throws BackendException {
        if (client.inspector().isPresent() && isSettled(target)) {
            endpoints.require(target, List.of(address));
            return;
        }
        Goal goal = wanted(target);
        if (goal.all().isEmpty()) {
            writer.clear(target, goal);
        } else if (client.inspector().isPresent()) {
            endpoints.drive(target, goal); // drift is the server's to decide on
        } else {
            endpoints.repair(target, () -> wanted(target), this::letChangesPass);
        }
    }

    /** Whether the system has accepted objects, and nothing is left to send. Unlike {@link #wanted}, it looks at no object. */
    private boolean isSettled(TargetId target) {
        List<WantedObject> settled = ledgers.of(target).settled(address);
        return !settled.isEmpty() && holds(target, settled);
    }

    private List<WantedObject> wantedObjects(TargetId target) {
        return isSettled(target)
                ? ledgers.of(target).settled(address)
                : wanted(target).all();
    }

    private void letChangesPass() {
        if (lock.hasQueuedThreads()) {
            lock.unlock();
            lock.lock();
        }
    }

    /** The unfinished change while the client may still repeat it; after that, the last accepted one. */
    private Goal wanted(TargetId target) {
        Unfinished change = unfinished.get(target);
        if (change != null && clock.instant().isBefore(change.until)) {
            return change.goal;
        }
        unfinished.remove(target);
        return writer.settled(target);
    }
}
