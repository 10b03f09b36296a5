package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One system with the endpoints behind it, for every target that has something there. Thread-safe.
 *
 * <p>A change is accepted here as a whole or not at all. After a refusal, what was accepted of it is taken back at once; when an
 * endpoint was out of reach, the client has {@code settleTime} to repeat the request, which then finds the rest to do, before the
 * part is taken back. A check in the background asks what is held and sends what is missing or different.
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
    private final ReentrantLock lock = new ReentrantLock(true);
    private final Map<TargetId, Unfinished> unfinished = new ConcurrentHashMap<>();

    /** A change that an endpoint out of reach has not accepted yet. */
    private record Unfinished(List<WantedObject> wanted, Instant until) {}

    /** @param isForgotten whether it may be left with what it holds when nobody needs it any more and it does not answer */
    ManagedSystem(
            URI address,
            boolean isForgotten,
            ObjectsSettings settings,
            SystemClient client,
            Ledgers ledgers,
            SystemsHealth health,
            AllowedHosts hosts) {
        this.address = address;
        this.isForgotten = isForgotten;
        this.settleTime = settings.settleTime();
        this.client = client;
        this.ledgers = ledgers;
        this.health = health;
        this.endpoints = new Endpoints(
                address, ledgers, new Driver(address, client, ledgers, settings.repeatAfter(), clock), hosts);
    }

    /** Makes the system and what is behind it hold exactly these objects of a target. */
    void apply(TargetId target, List<WantedObject> wanted) throws BackendException {
        Ledger ledger = ledgers.of(target);
        lock.lock();
        try {
            boolean isSpared = false;
            if (wanted.isEmpty()) {
                clear(target);
            } else {
                isSpared = !endpoints.drive(target, wanted);
            }
            ledger.settle(address, wanted);
            unfinished.remove(target);
            if (isSpared) {
                health.spared(target, address);
            } else {
                health.changed(target, address, null);
            }
        } catch (BackendRefusedException e) {
            unfinished.remove(target);
            health.changed(target, address, e);
            takeBack(target);
            throw e;
        } catch (BackendUnavailableException e) {
            unfinished.put(target, new Unfinished(wanted, clock.instant().plus(settleTime)));
            health.changed(target, address, e);
            throw e;
        } finally {
            saveAndUnlock(ledger);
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
            health.checked(target, address, null);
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
        return unfinished.containsKey(target);
    }

    /** Leaves what the system holds of a target as it is, and forgets it. */
    void release(TargetId target) {
        Ledger ledger = ledgers.of(target);
        lock.lock();
        try {
            unfinished.remove(target);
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
    private void clear(TargetId target) throws BackendException {
        try {
            endpoints.drive(target, List.of());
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
                e.reason() + "; nothing needs this system any more: if it is gone for good, start the adapter with"
                        + " --forget " + address + ", or name it in the adapter's setting 'forget'";
        return e instanceof BackendUnavailableException silent && silent.isSilence()
                ? new BackendUnavailableException(reason, e)
                : new BackendUnavailableException(reason);
    }

    /** Goes back to the last change that was accepted; what cannot be taken back now, the check takes back later. */
    private void takeBack(TargetId target) {
        try {
            endpoints.drive(target, ledgers.of(target).settled(address));
        } catch (BackendException e) {
            log.atWarn()
                    .addKeyValue("target", target)
                    .addKeyValue("reason", e.reason())
                    .log("part not taken back yet");
        }
    }

    /** Compares what the system holds of each target, and repairs it. */
    void check() {
        for (TargetId target : targets()) {
            lock.lock(); // for each target anew: the lock is fair, so that a waiting change gets its turn in between
            try {
                check(target);
            } finally {
                saveAndUnlock(ledgers.of(target));
            }
        }
    }

    private void check(TargetId target) {
        // Not if only a late request may still come: then the target has nothing to do with the system any more.
        boolean isConcerned = !wanted(target).isEmpty()
                || !ledgers.of(target).present(address).isEmpty();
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
        if (isConcerned) {
            health.checked(target, address, failure);
        }
    }

    /** The targets that have something here, are to have, or may still get something late. */
    Set<TargetId> targets() {
        Set<TargetId> targets = new TreeSet<>();
        for (TargetId target : ledgers.targets()) {
            if (ledgers.of(target).knownSystems().contains(address)) {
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
        if (wanted(target).isEmpty()) {
            clear(target);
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
    private List<WantedObject> wanted(TargetId target) {
        Unfinished change = unfinished.get(target);
        if (change != null && clock.instant().isBefore(change.until)) {
            return change.wanted;
        }
        unfinished.remove(target);
        return ledgers.of(target).settled(address);
    }
}
