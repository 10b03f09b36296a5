package dev.trimtab.adapter.kit.objects;

import com.google.common.collect.Lists;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds out that a system has restarted empty, and has a target's objects sent to it again although the target only reports drift. Not
 * thread-safe; its owner holds the system's lock. Source: ADR 170.
 */
final class Refill {
    private final URI system;
    private final SharedClient client;
    private final Ledgers ledgers;
    private final Recognizer recognizer;
    private final DriftPolicy drift;
    private final Map<TargetId, Sight> sights = new HashMap<>();

    /**
     * What the last look has found.
     *
     * @param signs how many the system showed of the target, as {@link #signs} counts them
     * @param objects how many it had accepted by then, if each is a sign
     * @param wasAway whether it has given no answer at all since. An error that it answers is no sign of a restart
     */
    private record Sight(int signs, int objects, Optional<String> run, boolean wasAway) {
        static final Sight FIRST = new Sight(1, 0, Optional.empty(), false);

        /** The system will have every kind that it accepts until the next look. */
        static final Sight NOTHING_SENT = new Sight(Integer.MAX_VALUE, 0, Optional.empty(), false);

        /** Whether a restart explains that nothing is left. People delete one thing after the other. */
        boolean meansRestart(int signsSent, int objectsNow, Optional<String> now) {
            long lost = Math.min((long) signs + Math.max(0, objectsNow - objects), signsSent);
            boolean isNewRun = run.isPresent() && now.isPresent() && !run.equals(now);
            return lost > 1 || (lost == 1 && (wasAway || isNewRun));
        }
    }

    Refill(URI system, SharedClient client, Ledgers ledgers, Recognizer recognizer, DriftPolicy drift) {
        this.system = system;
        this.client = client;
        this.ledgers = ledgers;
        this.recognizer = recognizer;
        this.drift = drift;
    }

    /** Reads a few objects. A failure is only noted: the check or the change that follows reports it. */
    void look(TargetId target) {
        if (drift.corrects(target)) {
            sights.remove(target);
            return;
        }
        if (!ledgers.of(target).hasReadable(system)) {
            sights.put(target, Sight.NOTHING_SENT);
            return;
        }
        Sight last = sights.getOrDefault(target, countsKinds() ? Sight.FIRST : Sight.NOTHING_SENT);
        try {
            recognizer.require(target, system);
            Optional<String> run = client.forTarget(target).run(system);
            if (run.isEmpty() && client.inspector().isPresent()) {
                return; // such a system is not polled
            }
            Map<ObjectKind, List<ObjectKey>> keys = readable(target);
            List<ObjectKey> all = keys.values().stream().flatMap(List::stream).toList();
            int signs = 0;
            for (List<ObjectKey> ofKind : keys.values()) {
                signs += signs(target, ofKind);
            }
            int objects = countsKinds() ? 0 : accepted(target, all);
            if (signs == 0 && last.meansRestart(countsKinds() ? keys.size() : objects, objects, run)) {
                recognizer.verify(target, system, List.of());
                markIfEmpty(target, all);
            }
            sights.put(target, new Sight(signs, objects, run, false));
        } catch (BackendException e) {
            if (e instanceof BackendUnavailableException unavailable && unavailable.isSilence()) {
                sights.put(target, new Sight(last.signs(), last.objects(), last.run(), true));
            }
        }
    }

    /** Trimtab's own adapters have several kinds, and people delete all objects of one at once. Another system may have only one kind. */
    private boolean countsKinds() {
        return client.decidesTakeOvers();
    }

    /** Counts the objects that the system has accepted. What cannot be deleted, such as an order, is no object of its own there. */
    private int accepted(TargetId target, List<ObjectKey> keys) {
        SystemClient own = client.forTarget(target);
        Ledger ledger = ledgers.of(target);
        return (int) keys.stream()
                .filter(key ->
                        own.canDelete(key.kind()) && ledger.settledBody(key).isPresent())
                .count();
    }

    /** Returns how many signs of life the objects of one kind give: one for the kind, or one for each object of a sample. */
    private int signs(TargetId target, List<ObjectKey> keys) throws BackendException {
        List<ObjectKey> sample = keys.subList(0, Math.min(keys.size(), Evidence.SAMPLE));
        if (countsKinds()) {
            return showsAny(target, List.of(keys.getFirst())) || showsAny(target, sample) ? 1 : 0;
        }
        return client.forTarget(target).probe(system, sample).size();
    }

    void forget(TargetId target) {
        sights.remove(target);
    }

    private Map<ObjectKind, List<ObjectKey>> readable(TargetId target) {
        SystemClient reader = client.forTarget(target);
        return ledgers.of(target).present(system).stream()
                .filter(key -> key.endpoint().equals(system) && key.kind().isReadable() && reader.canDrift(key.kind()))
                .collect(Collectors.groupingBy(ObjectKey::kind));
    }

    private boolean showsAny(TargetId target, List<ObjectKey> keys) throws BackendException {
        SystemClient reader = client.forTarget(target);
        for (List<ObjectKey> read : new Comparison(reader).reads(keys)) {
            for (List<ObjectKey> portion : Lists.partition(read, BulkWriter.PORTION_MAX)) {
                if (!reader.probe(system, portion).isEmpty()) {
                    return true;
                }
            }
        }
        return false;
    }

    private void markIfEmpty(TargetId target, List<ObjectKey> keys) throws BackendException {
        if (showsAny(target, keys)) {
            return;
        }
        Ledger ledger = ledgers.of(target);
        var comparison = new Comparison(client.forTarget(target));
        for (ObjectKey key : keys) {
            ledger.acceptedObject(key)
                    .flatMap(object -> comparison.of(object, null))
                    .ifPresent(difference -> drift.noteLost(key, difference));
            ledger.noteGone(system, key);
        }
    }
}
