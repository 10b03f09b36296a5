package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Adoption;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds at one system what the adapter made for a target before it lost its files: the objects that are as one of the earlier
 * configurations wanted them. What has such a name and another content is somebody else's. After a restore it verifies
 * the entries of the ledger in the same way. Not thread-safe. Source: ADR 37.
 */
final class Recovery {
    /** What each object may have been sent as, the newest first. */
    private final Map<ObjectKey, SequencedSet<WantedObject>> versions = new TreeMap<>();

    private final Map<ObjectKey, LedgerEntry> restored = new TreeMap<>();

    private volatile boolean followsUndo;
    private volatile boolean isCorrection;
    private volatile Predicate<ObjectKey> isRemoved = _ -> false;

    private Recovery() {}

    /** An undo came before the system could be asked. It concerns what is found later, too. */
    void noteUndo() {
        followsUndo = true;
    }

    /** Somebody has seen the differences and corrects them. The objects that they have removed are deleted, even if they were changed. */
    void noteCorrection(Predicate<ObjectKey> removed) {
        isRemoved = removed;
        isCorrection = true;
    }

    boolean followsUndo() {
        return followsUndo;
    }

    /** What to verify at each system of the entries that came from a backup. */
    static Map<URI, Recovery> of(Map<ObjectKey, LedgerEntry> restored) {
        Map<URI, Recovery> systems = new TreeMap<>();
        restored.forEach((key, entry) -> systems.computeIfAbsent(entry.system(), _ -> new Recovery())
                .restored
                .put(key, entry));
        return systems;
    }

    /** The addresses that {@link #find} asks. */
    Set<URI> endpoints() {
        return readable().keySet();
    }

    private Map<URI, List<ObjectKey>> readable() {
        return Stream.concat(versions.keySet().stream(), restored.keySet().stream())
                .filter(key -> key.kind().isReadable())
                .collect(Collectors.groupingBy(ObjectKey::endpoint));
    }

    /** Drops what was to be verified: the target or the system is gone. */
    void discard(Ledger ledger) {
        restored.keySet().forEach(key -> ledger.noteVerified(key, null));
    }

    private static boolean isAsWritten(LedgerEntry entry, JsonNode present, SystemClient client) {
        return Stream.of(entry.accepted(), entry.settled())
                .anyMatch(body -> body != null && client.isHeld(body, present));
    }

    /** Whether an object of a backup's ledger stays the target's, given what its system holds. */
    static boolean keeps(LedgerEntry entry, JsonNode present, SystemClient client) {
        return isAsWritten(entry, present, client) || (entry.settled() != null && client.keepsChangedAfterRestore());
    }

    /** What is believed of an entry from a backup; null if its object is missing, or has been changed since. */
    private @Nullable LedgerEntry verified(
            ObjectKey key, LedgerEntry entry, @Nullable JsonNode present, SystemClient client) {
        if (!key.kind().isReadable()) {
            return entry.doubted();
        }
        if (present != null && isAsWritten(entry, present, client)) {
            boolean hides = entry.settled() != null && client.hidesValues(entry.settled(), present);
            return isCorrection && hides ? entry.doubted() : entry;
        }
        if (present != null && keeps(entry, present, client)) {
            // A person has seen the difference, and the object is never deleted.
            return (isCorrection ? entry.doubted() : entry).with(Adoption.UNKNOWN);
        }
        if (present != null && entry.settled() != null && isRemoved.test(key)) {
            var found = new WantedObject(key, entry.system(), entry.origin(), asFound(entry.settled(), present));
            return entry.accepted(found.body(), Instant.now()).settled(found).with(Adoption.UNKNOWN);
        }
        boolean hasMoved = present != null && entry.identifier() != null && client.movesInPlace(key.kind());
        return hasMoved ? entry.doubted().with(Adoption.UNKNOWN) : null; // its name would not find it again
    }

    /**
     * What to look for at each system.
     *
     * @param earlier the newest first
     */
    static Map<URI, Recovery> of(List<Configuration> earlier, Translation translation) {
        var translator = new Translator(translation);
        Map<URI, Recovery> systems = new TreeMap<>();
        earlier.stream()
                .flatMap(configuration -> translator.translate(configuration.json()).values().stream())
                .filter(part -> part.violations().isEmpty()) // the others were never sent
                .flatMap(part -> part.objects().stream())
                .filter(object -> object.key().kind().isReadable())
                .forEach(object -> systems.computeIfAbsent(object.system(), _ -> new Recovery())
                        .add(object));
        return systems;
    }

    private void add(WantedObject object) {
        versions.computeIfAbsent(object.key(), _ -> new LinkedHashSet<>()).add(object);
    }

    /** Takes what is found into the target's ledger, and changes nothing at the system. A second call is harmless. */
    void find(TargetId target, SystemClient client, Ledgers ledgers) throws BackendException {
        Map<ObjectKey, JsonNode> held = new TreeMap<>();
        for (var endpoint : readable().entrySet()) {
            held.putAll(client.read(endpoint.getKey(), endpoint.getValue()));
        }
        Map<ObjectKey, @Nullable LedgerEntry> verdicts =
                new HashMap<>(); // all first: an object is compared by the identifiers of others
        restored.forEach((key, entry) -> verdicts.put(key, verified(key, entry, held.get(key), client)));
        verdicts.forEach((key, entry) -> ledgers.verified(target, key, entry));
        versions.forEach((key, sent) -> {
            JsonNode present = held.get(key);
            if (present == null) {
                ledgers.recover(target, sent.getFirst(), false);
            } else {
                sent.stream()
                        .filter(object -> client.isHeld(object.body(), present))
                        .findFirst()
                        .or(() -> Optional.of(sent.getFirst())
                                .filter(_ -> isRemoved.test(key))
                                .map(object -> object.with(asFound(object.body(), present))))
                        .ifPresent(object -> ledgers.recover(target, object, true));
            }
        });
        identify(client, ledgers.of(target));
    }

    /** The body of an object that only waits for its deletion. With the older one, a repair would write it meanwhile. */
    private static ObjectNode asFound(ObjectNode older, JsonNode present) {
        return present instanceof ObjectNode found ? found : older;
    }

    /** A client can name the identifier of an object only once that is in the ledger. */
    private void identify(SystemClient client, Ledger ledger) throws BackendException {
        Map<URI, List<ObjectKey>> recovered = versions.keySet().stream()
                .filter(key -> ledger.ownership(key).isPresent())
                .collect(Collectors.groupingBy(ObjectKey::endpoint));
        for (var endpoint : recovered.entrySet()) {
            client.read(endpoint.getKey(), endpoint.getValue());
        }
    }
}
