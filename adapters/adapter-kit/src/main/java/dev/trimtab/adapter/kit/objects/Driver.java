package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Does at the endpoints of one system what there is to do, and keeps the ledgers true to it. Not thread-safe; its owner holds a lock.
 */
final class Driver {
    private static final Logger log = LoggerFactory.getLogger(Driver.class);

    /** The objects of a larger change are logged at the level debug. */
    private static final int LOGGED_MAX = 1000;

    private final URI system;
    private final SystemClient client;
    private final Ledgers ledgers;
    private final Fence fence;
    private final ForeignObjects others;
    private final Duration repeatAfter;
    private final Clock clock;
    private final Refusals refusals;
    private final Portions portions;
    private final DriftPolicy drift;
    private final Recognizer recognizer;
    private final Instant firstTold;
    private final Map<ObjectKey, Instant> toldAt = new HashMap<>();

    /** @param repeatAfter how old news must be before they are told again to a system that does not say whether it has them */
    Driver(
            URI system,
            SystemClient client,
            Ledgers ledgers,
            Fence fence,
            Duration repeatAfter,
            Clock clock,
            Portions portions,
            DriftPolicy drift,
            Recognizer recognizer) {
        this.drift = drift;
        this.recognizer = recognizer;
        this.portions = portions;
        this.fence = fence;
        this.system = system;
        this.client = client;
        this.ledgers = ledgers;
        this.others = new ForeignObjects(system, client);
        this.repeatAfter = repeatAfter;
        this.clock = clock;
        // Behind a proxy, the neighbours in other adapters have to start before anything is repeated.
        this.firstTold = ProxiedUri.proxy(system).isPresent() ? clock.instant() : Instant.EPOCH;
        this.refusals = new Refusals(repeatAfter, clock);
    }

    /**
     * Sends what an endpoint has not accepted yet, deletes or releases what is not wanted any more, and gives others back what was theirs.
     * Stops at the first failure, with everything before it in the ledger, but other parts get their writes after a refusal. A system that converges in the background gets the rest after a refusal.
     *
     * @return whether there was anything to send
     */
    boolean drive(TargetId target, URI endpoint, Goal goal) throws BackendException {
        Ledger ledger = ledgers.of(target);
        if (!client.decidesTakeOvers()) {
            others.disown(ledger, endpoint, at(endpoint, ledger.present(system, goal)));
        }
        List<WantedObject> overwritten = others.overwritten(ledger, endpoint, goal.objects());
        List<ObjectKey> present = at(endpoint, ledger.present(system, goal));
        Plan whole = Plan.of(at(endpoint, goal.objects(), overwritten), overwritten, present.reversed(), ledger);
        Set<String> refused = new TreeSet<>();
        var due = new Plan(refusals.due(whole.puts(), refused), whole.returned(), whole.deletes());
        if (!due.isEmpty()) {
            recognizer.verify(target, system, due.puts());
        }
        Plan plan = recognizer.besideOtherRoutes(target, system, due);
        if (!plan.isEmpty()) {
            checkOtherTargets(target, plan.puts());
            client.check(endpoint, plan.puts(), plan.deletes(), recognizer.source(target));
            portions.put(target, endpoint, plan, goal);
        }
        Plan rest = portions.rest(plan);
        if (!rest.isEmpty()) {
            List<Plan> batches = rest.split(client.split(endpoint, rest.puts(), rest.deletes()));
            List<WantedObject> all = Lazy.list(() -> at(endpoint, goal.all(), overwritten));
            Level level = rest.puts().size() + rest.deletes().size() > LOGGED_MAX ? Level.DEBUG : Level.INFO;
            Portions.Step<Plan> send = planned -> {
                Plan batch = withoutGone(target, endpoint, planned, refused);
                if (batch.isEmpty()) {
                    return;
                }
                Map<ObjectKey, ObjectNode> found = others.found(ledger, endpoint, batch.puts());
                requireTakeOvers(target, batch, found.keySet(), goal);
                Map<ObjectKey, JsonNode> read = readDoubtful(
                        ledger,
                        endpoint,
                        batches.isEmpty()
                                ? present
                                : batch.keys().stream().filter(ledger::knows).toList());
                read.putAll(found);
                List<WantedObject> harmed = client.harmed(Lazy.map(() -> held(ledger, endpoint, read)), all);
                Map<ObjectKey, WantedObject> originals = others.originals(ledger, endpoint, batch.deletes());
                fence.check();
                try (var writes = new Writes(client, ledger, fence, endpoint, goal.transaction())) {
                    new Run(target, batch, writes, refused, level, new PartRefusals(system, goal.stopped(), read))
                            .carryOut(harmed, found, originals);
                }
            };
            if (batches.isEmpty()) {
                send.take(rest);
            } else {
                portions.inTurns(endpoint, batches, batch -> {
                    send.take(batch);
                    ledger.settle(system, batch);
                    batch.keys().forEach(key -> drift.noteWritten(target, key));
                });
            }
        }
        plan.puts().stream().filter(ledger::isAccepted).forEach(object -> drift.noteWritten(target, object.key()));
        portions.delete(target, endpoint, plan, goal);
        plan.deletes().forEach(key -> drift.noteWritten(target, key));
        if (!refused.isEmpty()) {
            throw new BackendRefusedException(String.join("; ", refused));
        }
        overwritten.forEach(object -> ledger.noteReturned(object.key()));
        return !plan.isEmpty();
    }

    /** Stops the parts that would write an object of somebody else without consent. */
    private void requireTakeOvers(TargetId target, Plan batch, Set<ObjectKey> found, Goal goal)
            throws BackendRefusedException {
        var parts = new PartRefusals(system, goal.stopped(), Map.of());
        for (WantedObject object :
                found.isEmpty() || client.decidesTakeOvers() ? List.<WantedObject>of() : batch.puts()) {
            // The claim refuses an object of another target, with or without consent.
            if (found.contains(object.key())
                    && !drift.mayTakeOver(target, object.key())
                    && !ledgers.isOfOthers(target, object.key())) {
                ledgers.noteHeldBack(object.key());
                var refusal = new BackendRefusedException(object.key()
                        + " is held back, because somebody else has made it. Remove it from the configuration, or let an"
                        + " administrator take it over: trimtab drift " + target
                        + " --correct --allow-effects take-over");
                if (!parts.stop(object.key(), object.origin(), refusal)) {
                    throw refusal;
                }
            }
        }
        parts.throwIfAny();
    }

    /**
     * Where drift is not corrected, an update does not bring back an object that somebody has deleted. So it needs a read,
     * unless it is an undo or only takes something away.
     *
     * @param refused gets the reasons, if the system converges in the background
     * @throws BackendRefusedException with the nodes that wait, at any other system
     */
    private Plan withoutGone(TargetId target, URI endpoint, Plan plan, Set<String> refused) throws BackendException {
        Ledger ledger = ledgers.of(target);
        var comparison = new Comparison(client);
        List<WantedObject> gone = new ArrayList<>(plan.puts());
        gone.removeIf(object -> drift.corrects(target, object.key())
                || !comparison.staysDeleted(object.key())
                || ledger.accepted(object.key()).isEmpty());
        try {
            Set<ObjectKey> held = comparison.read(endpoint, gone).keySet();
            gone.removeIf(object -> held.contains(object.key()));
        } catch (BackendException e) {
            if (drift.lastChange(target).isUndo()
                    || gone.stream()
                            .allMatch(object -> client.onlyRemoves(
                                    ledger.accepted(object.key()).orElseThrow(), object.body()))) {
                return plan;
            }
            throw e instanceof BackendUnavailableException lost && lost.isSilence()
                    ? lost
                    : BackendUnavailableException.unread(
                            "the change waits until the system can be read: " + e.reason());
        }
        Map<Path, String> waiting = new HashMap<>();
        for (WantedObject object : gone) {
            if (client.onlyRemoves(ledger.accepted(object.key()).orElseThrow(), object.body())) {
                ledger.noteAccepted(object);
            } else {
                waiting.put(object.origin(), Comparison.waits(target, object.key()));
            }
        }
        if (!waiting.isEmpty() && !client.convergesInBackground()) {
            throw BackendRefusedException.ofNodes(waiting);
        }
        refused.addAll(waiting.values());
        Set<ObjectKey> keys = gone.stream().map(WantedObject::key).collect(Collectors.toSet());
        List<WantedObject> puts = new ArrayList<>(plan.puts());
        puts.removeIf(object -> keys.contains(object.key()));
        return new Plan(puts, plan.returned(), plan.deletes());
    }

    private void checkOtherTargets(TargetId target, List<WantedObject> puts) throws BackendRefusedException {
        Map<URI, SystemContent> checked = new HashMap<>(Map.of(system, new SystemContent(puts, _ -> false, List.of())));
        client.checkOtherTargets(new Combination(checked, ledgers.heldFor(target)));
        BackendRefusedException refusal =
                checked.getOrDefault(system, SystemContent.NOTHING).refusal();
        if (refusal != null) {
            throw refusal;
        }
    }

    /** A run delivers one plan to an endpoint. */
    private final class Run {
        private final TargetId target;
        private final Ledger ledger;
        private final Plan plan;
        private final Writes writes;
        private final Set<String> refused;
        private final Level level;
        private final PartRefusals parts;
        private final Map<ObjectKey, JsonNode> accepted = new HashMap<>();

        /** @param refused gets the reasons of the refusals that did not end the run */
        private Run(TargetId target, Plan plan, Writes writes, Set<String> refused, Level level, PartRefusals parts) {
            this.parts = parts;
            this.level = level;
            this.target = target;
            this.ledger = ledgers.of(target);
            this.plan = plan;
            this.writes = writes;
            this.refused = refused;
        }

        private void carryOut(
                List<WantedObject> harmed, Map<ObjectKey, ObjectNode> found, Map<ObjectKey, WantedObject> originals)
                throws BackendException {
            List<WantedObject> claimed =
                    Stream.concat(plan.puts().stream(), harmed.stream()).toList();
            Set<ObjectKey> unsent = ledger.missing(claimed);
            plan.puts()
                    .forEach(object ->
                            ledger.accepted(object.key()).ifPresent(body -> accepted.put(object.key(), body)));
            try {
                ledgers.claim(target, claimed, found);
                Set<ObjectKey> unfinished =
                        harmed.stream().map(WantedObject::key).collect(Collectors.toSet());
                for (WantedObject object : plan.puts()) {
                    if (parts.skips(object)) {
                        continue;
                    }
                    fence.check();
                    boolean isKnown = !unsent.remove(object.key()) || found.containsKey(object.key());
                    put(object, isKnown, !unfinished.contains(object.key()));
                }
                parts.throwIfAny();
                for (ObjectKey key : plan.deletes()) {
                    if (ledger.isUndone(key) || (!client.deletesAdopted() && ledger.isAdopted(key))) {
                        release(key, Optional.ofNullable(originals.get(key)));
                    } else {
                        delete(key);
                    }
                }
                for (WantedObject object : harmed) {
                    fence.check();
                    put(object, true, true);
                }
                parts.throwIfAny();
                writes.commit();
            } catch (BackendException e) {
                List<ObjectKey> standing = writes.keepStanding();
                if (!standing.isEmpty()) {
                    ledger.settle(system, plan.split(List.of(standing)).getFirst());
                    standing.forEach(key -> drift.noteWritten(target, key));
                }
                throw e;
            } finally {
                ledger.noteEnded(claimed);
                ledger.noteUnsent(unsent);
            }
        }

        /** @param isLast false if the object is sent once more in this run */
        private void put(WantedObject object, boolean isKnown, boolean isLast) throws BackendException {
            try {
                writes.put(object, isKnown, accepted.remove(object.key()));
            } catch (BackendRefusedException e) {
                if (writes.isBatch() || !parts.isRolledBack(object, client)) {
                    onRefusal(object, e);
                    return;
                }
            }
            writes.whenAccepted(object.key(), () -> {
                toldAt.put(object.key(), clock.instant());
                if (isLast) {
                    ledger.noteAccepted(object);
                }
                log(object.key(), "object accepted");
            });
        }

        /** What others had there may be refused: that does not keep the target from its change. */
        private void onRefusal(WantedObject object, BackendRefusedException e) throws BackendRefusedException {
            if (plan.returned().contains(object.key())) {
                warnOverwritten(object.key(), e);
                ledger.noteReturned(object.key());
                return;
            }
            if (!parts.stop(object.key(), object.origin(), e)) {
                goOnAfter(e);
                refusals.add(object, e);
            } else if (writes.isBatch()) {
                parts.throwIfAny();
            }
        }

        private void warnOverwritten(ObjectKey key, BackendRefusedException refusal) {
            ledger.origin(key).ifPresent(node -> drift.noteUnrestored(target, node));
            log.atWarn()
                    .addKeyValue("target", target)
                    .addKeyValue("object", key)
                    .addKeyValue("reason", refusal.reason())
                    .log("object of others stays overwritten: the system refuses what it was");
        }

        private void release(ObjectKey key, Optional<WantedObject> original) throws BackendException {
            try {
                writes.release(key, original);
            } catch (BackendRefusedException e) {
                if (original.isPresent()) {
                    warnOverwritten(key, e);
                    release(key, Optional.empty());
                } else {
                    goOnAfter(e);
                }
                return;
            }
            writes.whenAccepted(key, () -> {
                toldAt.remove(key);
                ledger.noteReleased(system, key);
                log(key, "object released");
            });
        }

        private void log(ObjectKey key, String message) {
            log.atLevel(level)
                    .addKeyValue("target", target)
                    .addKeyValue("object", client.nameInLog(key))
                    .log(message);
        }

        private void goOnAfter(BackendRefusedException refusal) throws BackendRefusedException {
            if (!client.convergesInBackground()) {
                throw refusal;
            }
            refused.add(refusal.reason());
        }

        private void delete(ObjectKey key) throws BackendException {
            try {
                if (client.canDelete(key.kind())) {
                    writes.delete(key);
                }
            } catch (BackendRefusedException e) {
                Path origin = ledger.origin(key).orElse(Path.ROOT);
                if (writes.isBatch() || !parts.wasNeverMade(key, origin, ledger)) {
                    var _ = parts.stop(key, origin, e);
                    parts.throwIfAny(); // what follows may be something that this object refers to
                    goOnAfter(e);
                    return;
                }
            }
            writes.whenAccepted(key, () -> {
                toldAt.remove(key);
                ledger.noteDeleted(system, key);
                log(key, writes.hasKept(key) ? "object released" : "object deleted");
            });
        }
    }

    private static List<WantedObject> at(URI endpoint, List<WantedObject> wanted, List<WantedObject> overwritten) {
        return Stream.concat(wanted.stream(), overwritten.stream())
                .filter(object -> object.key().endpoint().equals(endpoint))
                .sorted(Comparator.comparing(WantedObject::key))
                .toList();
    }

    private static List<ObjectKey> at(URI endpoint, List<ObjectKey> keys) {
        return keys.stream().filter(key -> key.endpoint().equals(endpoint)).toList();
    }

    private List<ObjectKey> present(Ledger ledger, URI endpoint) {
        return at(endpoint, ledger.present(system));
    }

    /** What an endpoint holds of those objects whose content is in doubt. */
    private Map<ObjectKey, JsonNode> readDoubtful(Ledger ledger, URI endpoint, List<ObjectKey> keys)
            throws BackendException {
        List<ObjectKey> doubtful = keys.stream()
                .filter(key -> key.kind().isReadable()
                        && !portions.has(key)
                        && ledger.accepted(key).isEmpty())
                .toList();
        return doubtful.isEmpty() ? new HashMap<>() : new HashMap<>(client.read(endpoint, doubtful));
    }

    /** Everything that an endpoint holds: what it accepted, and what was just read. */
    private Map<ObjectKey, JsonNode> held(Ledger ledger, URI endpoint, Map<ObjectKey, JsonNode> read) {
        Map<ObjectKey, JsonNode> held = new HashMap<>(read);
        present(ledger, endpoint).forEach(key -> ledger.accepted(key).ifPresent(body -> held.put(key, body)));
        return held;
    }

    /** Takes what arrived at an endpoint after its time into the ledger, so that it is deleted. */
    void findLate(TargetId target, URI endpoint) throws BackendException {
        others.findLate(ledgers.of(target), endpoint);
    }

    /**
     * Marks the objects that an endpoint does not hold as it accepted them, so that they are sent again.
     *
     * @param isRequested whether the server asks for a correction
     * @param pause called between requests; a change may come in between
     * @return whether there is drift that the policy leaves as it is
     */
    boolean compare(TargetId target, URI endpoint, boolean isRequested, Runnable pause) throws BackendException {
        Ledger ledger = ledgers.of(target);
        List<ObjectKey> present = present(ledger, endpoint);
        present.stream()
                .filter(key -> !key.kind().isReadable() && !portions.has(key))
                .forEach(key -> repeat(ledger, key));
        var comparison = new Comparison(client);
        boolean keepsDrift = false;
        for (List<ObjectKey> keys : comparison.reads(present)) {
            Map<ObjectKey, JsonNode> held = client.read(endpoint, keys);
            for (ObjectKey key : keys) {
                Optional<WantedObject> accepted = ledger.acceptedObject(key);
                var difference = accepted.flatMap(object -> comparison.of(object, held.get(key)));
                if (difference.isPresent()
                        && (client.keepsDrift(key) || !drift.noteDrift(target, key, difference.get(), isRequested))) {
                    keepsDrift = true;
                } else if (!held.containsKey(key)) {
                    ledger.noteGone(system, key);
                } else if (accepted.isEmpty() || difference.isPresent()) {
                    ledger.doubt(key);
                }
            }
            pause.run();
        }
        return keepsDrift;
    }

    /** What a system holds but does not serve is told again. */
    void compareService(TargetId target, List<WantedObject> wanted) throws BackendException {
        Ledger ledger = ledgers.of(target);
        client.idle(system, wanted).forEach(key -> repeat(ledger, key));
    }

    private void repeat(Ledger ledger, ObjectKey key) {
        Instant told = toldAt.getOrDefault(key, firstTold);
        if (!told.isAfter(clock.instant().minus(repeatAfter))) {
            ledger.doubt(key);
        }
    }
}
