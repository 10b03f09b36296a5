package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.objects.BulkWriter;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.sdcore.SubscriberApi.Held;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Which keys the cores have for the configured cards, as far as the adapter has looked. A check reads a few cards in turn, and those that
 * have left the core's list. Thread-safe, for one writer at each core.
 */
final class KeysAtCores {

    /** How many cards each check reads in turn. */
    static final int SAMPLE = 20;

    /** In the answer of {@link #read}: the keys are not the adapter's, and stay whatever they are. */
    static final String FOREIGN = "foreign";

    /** How long a list that was read before a deletion may still be in use. */
    private static final Duration LISTED_AFTER_REMOVAL = Duration.ofMinutes(1);

    private final SubscriberApi api;
    private final KeyRecords records;
    private final Listings listings;
    private final Map<URI, Core> cores = new ConcurrentHashMap<>();

    private static final class Core {
        /** Fingerprints, by IMSI. */
        final Map<String, String> keys = new ConcurrentHashMap<>();

        /** Those with keys whom the core does not list. */
        final Set<String> unlisted = ConcurrentHashMap.newKeySet();

        /** Those that have to be put again. */
        final Set<String> doubted = ConcurrentHashMap.newKeySet();

        /** Those that were registered after their group was written last. */
        final Set<String> unserved = ConcurrentHashMap.newKeySet();

        final Map<String, Instant> removedAt = new ConcurrentHashMap<>();
        volatile int turn;
    }

    KeysAtCores(SubscriberApi api, KeyRecords records, Listings listings) {
        this.api = api;
        this.records = records;
        this.listings = listings;
    }

    private Core at(URI core) {
        return cores.computeIfAbsent(core, _ -> new Core());
    }

    /** Asks the core, and notes the sequence number. */
    Optional<Held> look(URI core, String imsi) throws BackendException {
        Optional<Held> held = api.read(core, imsi);
        held.ifPresent(present -> records.noteSqn(imsi, present.sqn()));
        return held;
    }

    /** Those without keys are left out. */
    Map<String, Held> look(URI core, Collection<String> imsis) throws BackendException {
        Map<String, Held> held = new ConcurrentHashMap<>();
        SideBySide.run(imsis, imsi -> look(core, imsi).ifPresent(present -> held.put(imsi, present)));
        return held;
    }

    /** The cards that the core is believed to have keys for. What is uncertain beyond one portion is left out, and so is put again. */
    Map<ObjectKey, JsonNode> read(URI core, List<ObjectKey> wanted) throws BackendException {
        Core known = at(core);
        List<String> imsis = wanted.stream()
                .map(ObjectKey::name)
                .filter(imsi -> !known.doubted.contains(imsi))
                .toList();
        Set<String> sample = new HashSet<>();
        int first = known.turn;
        for (int i = 0; i < Math.min(SAMPLE, imsis.size()); i++) {
            sample.add(imsis.get((first + i) % imsis.size()));
        }
        known.turn = (first + SAMPLE) % Math.max(1, imsis.size());
        int lost = verify(core, sample);
        if (lost > 0) {
            listings.expire(core);
        }
        if (lost * 2 > SAMPLE) { // the core has lost its database
            doubt(core, imsis);
        } else {
            List<String> uncertain = uncertain(core, imsis, sample);
            int now = Math.min(uncertain.size(), BulkWriter.PORTION_MAX);
            verify(core, uncertain.subList(0, now));
            doubt(core, uncertain.subList(now, uncertain.size()));
        }
        records.save();
        Map<ObjectKey, JsonNode> held = new HashMap<>();
        for (ObjectKey key : wanted) {
            fingerprint(core, key.name())
                    .ifPresent(fingerprint -> held.put(
                            key,
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put(SimKeys.MEMBER, fingerprint)
                                    .put(
                                            FOREIGN,
                                            !records.written(core, key.name()).contains(fingerprint))));
        }
        return held;
    }

    /** Asks for each card, and notes nothing: it may be somebody else's core. */
    Map<ObjectKey, JsonNode> probe(URI core, Collection<ObjectKey> cards) throws BackendException {
        Map<ObjectKey, JsonNode> held = new ConcurrentHashMap<>();
        SideBySide.run(
                cards.stream().map(ObjectKey::name).toList(),
                imsi -> api.read(core, imsi)
                        .ifPresent(present -> held.put(
                                new ObjectKey(Kinds.SIM_KEYS, core, imsi),
                                JsonNodeFactory.instance.objectNode().put(SimKeys.MEMBER, present.fingerprint()))));
        return held;
    }

    /** After a start, a listed card is taken to have the keys that the adapter wrote, until it has its turn. */
    private List<String> uncertain(URI core, List<String> imsis, Set<String> verified) throws BackendException {
        Core known = at(core);
        Set<String> listed = listings.of(core).all();
        List<String> uncertain = new ArrayList<>();
        for (String imsi : imsis) {
            boolean hasLeft = !listed.contains(imsi) && known.unlisted.add(imsi);
            if (listed.contains(imsi)) {
                known.unlisted.remove(imsi);
                List<String> written = records.written(core, imsi);
                if (written.size() == 1 && !known.doubted.contains(imsi)) {
                    known.keys.putIfAbsent(imsi, written.getFirst());
                }
            }
            if (!verified.contains(imsi) && (hasLeft || !known.keys.containsKey(imsi))) {
                uncertain.add(imsi);
            }
        }
        return uncertain;
    }

    /** Answers how many have no keys. */
    private int verify(URI core, Collection<String> imsis) throws BackendException {
        Map<String, Held> held = look(core, imsis);
        held.forEach((imsi, present) -> settle(core, imsi, present.fingerprint()));
        doubt(core, imsis.stream().filter(imsi -> !held.containsKey(imsi)).toList());
        return imsis.size() - held.size();
    }

    /** They count as missing until they are settled. */
    void doubt(URI core, List<String> imsis) {
        at(core).doubted.addAll(imsis);
        imsis.forEach(at(core).keys::remove);
    }

    /** The core has these keys. Any others that the adapter wrote are gone. */
    void settle(URI core, String imsi, String fingerprint) {
        records.setWritten(
                core, imsi, records.written(core, imsi).contains(fingerprint) ? List.of(fingerprint) : List.of());
        at(core).keys.put(imsi, fingerprint);
        at(core).doubted.remove(imsi);
    }

    /** The core lists a subscriber anew, and gives no service before the group is written. */
    void registered(URI core, String imsi) {
        at(core).unlisted.remove(imsi);
        at(core).unserved.add(imsi);
    }

    /** Those who wait for their group to be written. Whoever writes it takes them out. */
    Set<String> unserved(URI core) {
        return at(core).unserved;
    }

    void removing(URI core, Set<String> imsis) {
        Instant now = Instant.now();
        at(core).removedAt
                .values()
                .removeIf(time -> time.plus(LISTED_AFTER_REMOVAL).isBefore(now));
        imsis.forEach(imsi -> at(core).removedAt.put(imsi, now));
    }

    /** The keys that the adapter wrote stay its own by the core's new route. */
    void reroute(Map<ObjectKey, ObjectKey> newKeys) throws BackendException {
        newKeys.forEach((from, to) -> {
            if (from.kind().equals(Kinds.SIM_KEYS)) {
                records.setWritten(to.endpoint(), to.name(), records.written(from.endpoint(), from.name()));
            }
        });
        records.save();
    }

    /** No card wants keys for the IMSI any more. */
    void forget(URI core, String imsi) {
        records.setWritten(core, imsi, List.of());
        Core known = at(core);
        Stream.of(known.keys.keySet(), known.unlisted, known.doubted, known.unserved)
                .forEach(imsis -> imsis.remove(imsi));
    }

    Optional<String> fingerprint(URI core, String imsi) {
        return Optional.ofNullable(at(core).keys.get(imsi));
    }

    /** Whether the adapter has just deleted a subscriber whom an old list still has. */
    boolean wasRemoved(URI core, String imsi) {
        return at(core).removedAt
                .getOrDefault(imsi, Instant.EPOCH)
                .plus(LISTED_AFTER_REMOVAL)
                .isAfter(Instant.now());
    }
}
