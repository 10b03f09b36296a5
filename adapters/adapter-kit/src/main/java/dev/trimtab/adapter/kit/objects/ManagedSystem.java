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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One system with the endpoints behind it, for every target that has something there. Thread-safe.
 *
 * <p>A change is accepted here as a whole or not at all. After a refusal, what was accepted of it is taken back at once; when an
 * endpoint was out of reach, the client has {@code settleTime} to repeat the request, which then finds the rest to do, before the
 * part is taken back. A check in the background asks what is held and sends what is missing or different.
 *
 * <p>A system that converges in the background is only {@linkplain #assign assigned} its objects. The check then sends them, and nothing is
 * taken back.
 */
final class ManagedSystem implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ManagedSystem.class);

    private final URI address;
    private final boolean isForgotten;
    private final Duration settleTime;
    private final Clock clock = Clock.systemUTC();
    private final SystemClient client;
    private final Ledgers ledgers;
    private final SystemsHealth health;
    private final Endpoints endpoints;
    private final Fence fence;
    private final LeftBehind leftBehind;
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Map<TargetId, Unfinished> unfinished = new ConcurrentHashMap<>();
    private final Map<TargetId, Assignment> assignments = new ConcurrentHashMap<>();
    private final Map<TargetId, Recovery> recoveries = new ConcurrentHashMap<>();
    /** The targets with an assignment since the start. The ledger of another may be behind its configuration, so it is not repaired. */
    private final Set<TargetId> assigned = ConcurrentHashMap.newKeySet();

    /** A change that an endpoint out of reach has not accepted yet. */
    private record Unfinished(Goal goal, Instant until) {}

    /** @param isForgotten whether it may be left with what it holds when nobody needs it any more and it does not answer */
    ManagedSystem(
            URI address,
            boolean isForgotten,
            ObjectsSettings settings,
            SystemClient client,
            Ledgers ledgers,
            SystemsHealth health,
            AllowedHosts hosts,
            Fence fence,
            Runnable wake) {
        this.address = address;
        this.isForgotten = isForgotten;
        this.settleTime = settings.settleTime();
        this.client = client;
        this.ledgers = ledgers;
        this.health = health;
        this.fence = fence;
        this.leftBehind = new LeftBehind(address, client, health, clock);
        var portions = new Portions(address, client.bulkWriter(), ledgers, health, settings.checkInterval(), wake);
        this.endpoints = new Endpoints(
                address,
                ledgers,
                new Driver(address, client, ledgers, fence, settings.repeatAfter(), clock, portions),
                hosts);
    }

    /** Makes the system and what is behind it hold exactly these objects of a target. */
    void apply(TargetId target, List<WantedObject> wanted, Optional<TransactionInfo> transaction)
            throws BackendException {
        Ledger ledger = ledgers.of(target);
        lock.lock();
        try {
            boolean isTold = reach(target, ledger.goal(address, wanted, transaction));
            unfinished.remove(target);
            if (isTold) {
                health.changed(target, address, readiness(wanted));
            } else {
                health.spared(target, address);
            }
        } catch (BackendRefusedException e) {
            unfinished.remove(target);
            health.changed(target, address, e);
            takeBack(target);
            throw e;
        } catch (BackendUnavailableException e) {
            unfinished.put(
                    target,
                    new Unfinished(
                            Goal.whole(wanted, transaction), clock.instant().plus(settleTime)));
            health.changed(target, address, e);
            throw e;
        } finally {
            saveAndUnlock(ledger);
        }
    }

    /** See {@link Ledger#noteWanted}. Does not wait for the lock. */
    void noteWanted(TargetId target, List<WantedObject> wanted, boolean isUndo) {
        ledgers.of(target).noteWanted(address, SystemContent.having(wanted, client::movesInPlace), isUndo);
    }

    /** Gives the objects that move their new keys. Answers the same goal, with all in its scope that has made way. */
    private Goal move(TargetId target, Goal goal) {
        Moves moves = ledgers.of(target).moves(address, goal, client::movesInPlace);
        if (!moves.to().isEmpty()) {
            ledgers.move(target, moves);
        }
        return moves.displaced().isEmpty() ? goal : Goal.whole(goal.all(), goal.transaction());
    }

    /** Answers whether the system itself had to be told anything. */
    private boolean reach(TargetId target, Goal wanted) throws BackendException {
        Goal goal = move(target, wanted);
        boolean isReleasing = ledgers.of(target).hasUndone(address);
        boolean isTold = true;
        if (goal.all().isEmpty()) {
            clear(target, goal);
        } else {
            isTold = endpoints.drive(target, goal);
        }
        ledgers.of(target).settle(address, goal);
        if (isReleasing) {
            leftBehind.expire(target);
        } else {
            leftBehind.changed(target);
        }
        return isTold;
    }

    /** Why the system is not in sync although it holds these objects; null if it is. */
    private @Nullable BackendException readiness(List<WantedObject> wanted) {
        try {
            fence.check(); // a client may send again what a system has forgotten
            return wanted.isEmpty()
                    ? null
                    : client.notReady(address, wanted)
                            .map(reason -> new BackendUnavailableException("accepted, not ready yet: " + reason))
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
        noteWanted(target, wanted, change.isUndo());
        synchronized (assignments) {
            Assignment before = assignments.get(target);
            boolean isSame = before == null
                    ? holds(target, wanted)
                    : before.isTranslated() && before.wanted().equals(wanted);
            if (isSame && refusal == null && !recoveries.containsKey(target)) {
                return false;
            }
            var assignment = new Assignment(wanted, change.transaction(), refusal == null);
            assignment.failed(refusal);
            if (change.isUndo()) {
                assignment.markAsUndo();
            } else if (before != null) {
                assignment.inheritUndo(before);
            }
            if (before != null && client.wantsEachTransaction(address)) {
                assignment.follow(before);
            }
            assignments.put(target, assignment);
            assigned.add(target);
            if (refusal == null) {
                health.pending(target, address);
            } else {
                health.changed(target, address, refusal);
            }
            return refusal == null;
        }
    }

    /** What the system has yet to get of a target. Does not wait for the lock. */
    Optional<Assignment> assignment(TargetId target) {
        return Optional.ofNullable(assignments.get(target));
    }

    /** Waits until the system holds what was assigned to it. False if it does not by the deadline. */
    boolean awaitAssignment(TargetId target, Instant deadline) {
        synchronized (assignments) {
            try {
                while (assignments.containsKey(target) && clock.instant().isBefore(deadline)) {
                    assignments.wait(Math.max(
                            1, Duration.between(clock.instant(), deadline).toMillis()));
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            return !assignments.containsKey(target);
        }
    }

    /** Leaves it to the next check to {@link #recover}. */
    void assign(TargetId target, Recovery recovery) {
        recoveries.put(target, recovery);
    }

    /** Carries out an assignment. Its outcome is not reported if a newer one has come meanwhile. */
    @SuppressWarnings("ReferenceEquality")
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
                reachEarlier(target, earlier);
            }
            if (!reach(target, assignment)) {
                repair(target); // in sync needs evidence
            }
            isReached = true;
            failure = readiness(assignment.wanted());
        } catch (BackendRefusedException e) {
            failure = e;
            compareQuietly(target);
        } catch (BackendException e) {
            failure = e;
        }
        synchronized (assignments) {
            if (assignments.get(target) == assignment) {
                if (isReached) {
                    assignments.remove(target);
                    assignments.notifyAll();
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
    }

    private boolean reach(TargetId target, Assignment assignment) throws BackendException {
        assignment
                .undoneTo()
                .ifPresent(
                        wanted -> { // the ledger may have got objects since it was assigned
                            noteWanted(target, wanted, true);
                            noteWanted(target, assignment.wanted(), false);
                        });
        boolean isTold = reach(target, ledgers.of(target).goal(address, assignment.wanted(), assignment.transaction()));
        assignment.done();
        return isTold;
    }

    /** What is refused of it and still wanted is refused again with the newest assignment. */
    private void reachEarlier(TargetId target, Assignment earlier) throws BackendException {
        try {
            reach(target, earlier);
        } catch (BackendRefusedException e) {
            earlier.done();
        }
    }

    /** Whether a target may use this system. */
    boolean isAllowed(TargetId target) {
        try {
            endpoints.require(target, List.of(address));
            return true;
        } catch (BackendRefusedException e) {
            return false;
        }
    }

    /** Notes in the ledger what the system holds otherwise, so that it is sent again. */
    void compare(TargetId target) throws BackendException {
        lock.lock();
        try {
            endpoints.compare(target);
        } finally {
            saveAndUnlock(ledgers.of(target));
        }
    }

    /** One refused object does not keep drift in the others from being found; the next round repairs it. */
    private void compareQuietly(TargetId target) {
        try {
            endpoints.compare(target);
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
            recovery.find(target, client, ledgers);
            if (recovery.followsUndo()) {
                noteWanted(target, List.of(), true);
            }
            leftBehind.expire(target);
            if (!assignments.containsKey(target)) {
                health.checked(target, address, null);
            }
        } catch (BackendException e) {
            health.changed(target, address, e);
            if (isNeeded) {
                throw e;
            }
            giveUp(target, e);
            recovery.discard(ledgers.of(target));
        } finally {
            saveAndUnlock(ledgers.of(target));
        }
    }

    /** Whether a change of the target still waits for this system. Does not wait for the lock. */
    boolean isUnfinished(TargetId target) {
        return unfinished.containsKey(target) || assignments.containsKey(target);
    }

    /** Leaves what the system holds of a target as it is, and forgets it. */
    void release(TargetId target) {
        Ledger ledger = ledgers.of(target);
        lock.lock();
        try {
            unfinished.remove(target);
            assignments.remove(target);
            recoveries.remove(target);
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

    /** The target needs the system no more. If it does not answer, only an operator knows whether it is gone for good. */
    private void clear(TargetId target, Goal nothing) throws BackendException {
        try {
            endpoints.drive(target, nothing);
        } catch (BackendException e) {
            giveUp(target, e);
        }
    }

    private void giveUp(TargetId target, BackendException e) throws BackendUnavailableException {
        if (!isForgotten) {
            throw forgettable(e);
        }
        ledgers.of(target).forget(address);
        log.atWarn()
                .addKeyValue("target", target)
                .addKeyValue("system", address)
                .addKeyValue("reason", e.reason())
                .log("system forgotten, with what it may still hold");
    }

    private BackendUnavailableException forgettable(BackendException e) {
        String reason =
                e.reason() + "; nothing needs this system any more: if it is gone for good, name it in the adapter's"
                        + " setting 'forget', or start an adapter in a process of its own with --forget " + address;
        return e instanceof BackendUnavailableException silent && silent.isSilence()
                ? new BackendUnavailableException(reason, e)
                : new BackendUnavailableException(reason);
    }

    /** Goes back to the last change that was accepted; what cannot be taken back now, the check takes back later. */
    private void takeBack(TargetId target) {
        try {
            endpoints.drive(target, settled(target));
        } catch (BackendException e) {
            log.atWarn()
                    .addKeyValue("target", target)
                    .addKeyValue("reason", e.reason())
                    .log("part not taken back yet");
        }
    }

    /** Compares what the system holds of each target, and repairs it. Answers whether all is in sync. */
    boolean check() {
        boolean isInSync = true;
        for (TargetId target : targets()) {
            lock.lock(); // for each target anew: the lock is fair, so that a waiting change gets its turn in between
            try {
                Assignment assignment = assignments.get(target);
                if (assignment == null) {
                    isInSync &= (assigned.contains(target) || !client.convergesInBackground()) && check(target);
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
                !wanted(target).all().isEmpty() || ledgers.of(target).isPresent(address);
        BackendException failure = null;
        try {
            endpoints.findLate(target);
        } catch (BackendException e) {
            failure = e; // one endpoint out of reach; the others are repaired
        }
        try {
            repair(target);
        } catch (BackendException e) {
            failure = failure == null ? e : failure;
        }
        failure = failure == null ? readiness(wanted(target).all()) : failure;
        if (isConcerned && failure == null) {
            askForAlarms(target);
        }
        synchronized (assignments) {
            if (isConcerned && !assignments.containsKey(target)) {
                health.checked(target, address, failure);
            }
        }
        return failure == null && ledgers.of(target).gone(address).isEmpty();
    }

    private void askForAlarms(TargetId target) {
        try {
            health.alarms(target, address, client.alarms(target, address));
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
        Set<TargetId> targets = new TreeSet<>(assignments.keySet());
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

    private void repair(TargetId target) throws BackendException {
        Goal goal = wanted(target);
        if (goal.all().isEmpty()) {
            clear(target, goal);
        } else if (client.inspector().isPresent()) {
            endpoints.drive(target, goal); // drift is the server's to decide on
        } else {
            endpoints.repair(target, () -> wanted(target), this::letChangesPass);
        }
    }

    private void letChangesPass() {
        if (lock.hasQueuedThreads()) {
            lock.unlock();
            lock.lock();
        }
    }

    /** What the client asked for last, while it may come back for it; then what was accepted last. */
    private Goal wanted(TargetId target) {
        Unfinished change = unfinished.get(target);
        if (change != null && clock.instant().isBefore(change.until)) {
            return change.goal;
        }
        unfinished.remove(target);
        return settled(target);
    }

    /** Objects that a change has moved get their keys back. */
    private Goal settled(TargetId target) {
        return move(target, Goal.whole(ledgers.of(target).settled(address), Optional.empty()));
    }
}
