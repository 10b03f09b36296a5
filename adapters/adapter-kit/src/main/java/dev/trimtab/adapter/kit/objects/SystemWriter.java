package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a target's objects to one system, and updates the ledger. The caller holds the system's lock and saves the ledger. */
record SystemWriter(
        URI address,
        boolean isForgotten,
        SharedClient client,
        Ledgers ledgers,
        Endpoints endpoints,
        LeftBehind leftBehind) {
    private static final Logger log = LoggerFactory.getLogger(ManagedSystem.class);

    /** See {@link Ledger#noteWanted}. Needs no lock. */
    void noteWanted(TargetId target, List<WantedObject> wanted, ChangeInfo change) {
        ledgers.of(target).noteWanted(address, SystemContent.having(wanted, client::movesInPlace), change);
    }

    /** Gives the objects that move their new keys. Returns the goal, widened to the objects that they displace. */
    private Goal move(TargetId target, Goal goal) {
        Moves moves = ledgers.of(target).moves(address, goal, client::movesInPlace);
        if (!moves.to().isEmpty()) {
            ledgers.move(target, moves);
        }
        return moves.displaced().isEmpty()
                ? goal
                : Goal.whole(goal.all(), goal.transaction()).stopping(goal.stopped());
    }

    /** Brings the system to a goal. Returns whether it was sent anything. */
    boolean reach(TargetId target, Goal wanted) throws BackendException {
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

    boolean reach(TargetId target, Assignment assignment) throws BackendException {
        assignment
                .undo()
                .ifPresent(
                        undo -> { // the ledger may have got objects since it was assigned
                            noteWanted(target, undo.wanted(), undo.change());
                            noteWanted(target, assignment.wanted(), ChangeInfo.NONE);
                        });
        boolean isTold = reach(target, ledgers.of(target).goal(address, assignment.wanted(), assignment.transaction()));
        assignment.done();
        return isTold;
    }

    /** Ignores a refusal: the newest assignment gets it again if the object is still wanted. */
    void reachEarlier(TargetId target, Assignment earlier) throws BackendException {
        try {
            reach(target, earlier);
        } catch (BackendRefusedException e) {
            earlier.done();
        }
    }

    /** The target needs the system no more. If it does not answer, only an operator knows whether it is gone for good. */
    void clear(TargetId target, Goal nothing) throws BackendException {
        try {
            endpoints.drive(target, nothing);
        } catch (BackendException e) {
            if (e instanceof BackendRefusedException refusal && !refusal.nodes().isEmpty() && !isForgotten) {
                throw e;
            }
            if (isUnfinished(e) && !(isForgotten && ((BackendUnavailableException) e).isAnother())) {
                throw e;
            }
            giveUp(target, e);
        }
    }

    private static boolean isUnfinished(BackendException failure) {
        return failure instanceof BackendUnavailableException e && e.isUnfinished();
    }

    void giveUp(TargetId target, BackendException e) throws BackendUnavailableException {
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

    /** Sends the rest of a change whose refusal names its nodes, and rolls any other back. Returns the refusal that stands, or why the rest has not arrived. */
    BackendException afterRefusal(TargetId target, Goal goal, BackendRefusedException first) {
        Map<Path, String> refused = new HashMap<>();
        BackendRefusedException last = first;
        while (!refused.keySet().containsAll(last.nodes())) {
            last.reasons().forEach(refused::putIfAbsent);
            Goal rest = without(refused.keySet(), goal, ledgers.of(target));
            boolean isOnlyRollback = rest.all().equals(ledgers.of(target).settled(address));
            try {
                reach(target, rest);
                return BackendRefusedException.ofNodes(refused);
            } catch (BackendRefusedException e) {
                last = e;
            } catch (BackendException e) {
                return isOnlyRollback ? BackendRefusedException.ofNodes(refused) : e; // the next check rolls back
            }
        }
        takeBack(target);
        return new BackendRefusedException(last.code(), last.reason());
    }

    /** What fails is tried again with the server's next Set. */
    boolean suspend(TargetId target, ConfigNode configuration) {
        List<WantedObject> settled = ledgers.of(target).settled(address);
        List<WantedObject> next = client.forTarget(target).withSuspensions(settled, configuration);
        if (next.equals(settled)) {
            return false;
        }
        Goal goal = ledgers.of(target).goal(address, next, Optional.empty());
        try {
            return reach(target, goal);
        } catch (BackendRefusedException e) {
            var _ = afterRefusal(target, goal, e);
        } catch (BackendException e) {
            if (isUnfinished(e) && !settled.equals(ledgers.of(target).settled(address))) {
                return suspend(target, configuration); // no check goes on with a refused configuration
            }
            log.atWarn()
                    .addKeyValue("target", target)
                    .addKeyValue("reason", e.reason())
                    .log("suspensions not sent yet");
        }
        return false;
    }

    /** A goal in which the objects of some nodes stay as they are. */
    private Goal without(Set<Path> nodes, Goal goal, Ledger ledger) {
        Map<ObjectKey, WantedObject> objects = new TreeMap<>();
        Set<ObjectKey> refused = new HashSet<>();
        for (WantedObject object : goal.all()) {
            if (nodes.contains(object.origin())) {
                refused.add(object.key());
            } else {
                objects.put(object.key(), object);
            }
        }
        ledger.settled(address).stream()
                .filter(object -> nodes.contains(object.origin()) || refused.contains(object.key()))
                .forEach(object -> objects.put(object.key(), object));
        if (goal.stopped().holdsDeletions(address)) {
            goal.stopped()
                    .holdBack(address, ledger.dropped(address, goal.all()))
                    .forEach(object -> objects.put(object.key(), object));
        }
        return ledger.goal(address, List.copyOf(objects.values()), goal.transaction())
                .stopping(goal.stopped());
    }

    /** Rolls back to the last accepted change. If that fails, the next check retries it. */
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

    /** Objects that a change has moved get their keys back. */
    Goal settled(TargetId target) {
        return move(target, Goal.whole(ledgers.of(target).settled(address), Optional.empty()));
    }
}
