package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects that were meant for one system, and are at another one too. They are stored, since a system may stop listing them. Thread-safe. */
final class Strays {
    /** How many of each kind a search finds. */
    static final int FOUND_MAX = BulkWriter.PORTION_MAX;

    private final Ledgers ledgers;
    private final Routes routes;

    /** Maps each wrong system to its stray objects, under the keys that they have at the right system. */
    private final Map<URI, Set<ObjectKey>> found = new ConcurrentHashMap<>();

    Strays(Ledgers ledgers, Routes routes, List<ObjectKind> kinds) {
        this.ledgers = ledgers;
        this.routes = routes;
        found.putAll(routes.strays(kinds));
    }

    boolean isAnywhere(ObjectKey key) {
        return found.values().stream().anyMatch(some -> some.contains(key));
    }

    boolean isAt(URI system, ObjectKey key) {
        return found.getOrDefault(system, Set.of()).contains(key);
    }

    /** Returns the stray objects of a kind, under their keys at the wrong system. */
    List<ObjectKey> at(URI system, ObjectKind kind) {
        return found.getOrDefault(system, Set.of()).stream()
                .filter(key -> key.kind().equals(kind))
                .map(key -> key.at(system))
                .toList();
    }

    void set(URI system, Stream<WantedObject> objects) throws BackendUnavailableException {
        Set<ObjectKey> keys = objects.map(WantedObject::key).collect(Collectors.toSet());
        found.compute(system, (_, _) -> keys.isEmpty() ? null : keys);
        routes.setStrays(system, keys);
    }

    /**
     * The alarm about those of one system. It names none of them.
     *
     * @param isMissing selects the systems in whose place another one answers
     */
    Optional<SystemAlarm> alarm(TargetId target, URI system, Predicate<URI> isMissing) {
        String advice = found.getOrDefault(system, Set.of()).stream()
                        .map(ObjectKey::endpoint)
                        .anyMatch(isMissing)
                ? "That system does not answer at its own address, so this may be it: check the tunnels"
                : "Delete them there with " + Recognizer.trustCommand(target, system);
        String counts = found.getOrDefault(system, Set.of()).stream()
                .filter(key -> !isClaimed(key.at(system)))
                .collect(Collectors.groupingBy(key -> key.kind().name(), TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(kind -> kind.getKey() + ": " + kind.getValue() + (kind.getValue() < FOUND_MAX ? "" : " or more"))
                .collect(Collectors.joining(", "));
        return counts.isEmpty()
                ? Optional.empty()
                : Optional.of(new SystemAlarm(
                        "objects-of-another-system",
                        SystemAlarm.Severity.MAJOR,
                        "it has objects that were meant for another system (" + counts + "). " + advice));
    }

    /** Puts a system's strays into a target's ledger, so that the next change deletes them. One stays unless its own system has it too. */
    void claim(TargetId target, URI system, Evidence evidence) throws BackendException {
        List<WantedObject> all = evidence.foreign(target, system, Set.of(), Integer.MAX_VALUE);
        for (Map.Entry<URI, List<WantedObject>> other : all.stream()
                .collect(Collectors.groupingBy(WantedObject::system))
                .entrySet()) {
            TargetId owner = ledgers.owner(other.getValue().getFirst().key()).orElse(target);
            if (!evidence.leadsTo(target, system, other.getKey()).orElse(true)) {
                List<WantedObject> copies = evidence.shown(owner, other.getKey(), other.getValue()).stream()
                        .filter(object -> !isClaimed(object.key().at(system)))
                        .toList();
                evidence.client()
                        .reroute(copies.stream()
                                .collect(Collectors.toMap(
                                        WantedObject::key,
                                        object -> object.key().at(system))));
                copies.forEach(object -> ledgers.recover(
                        target, new WantedObject(object.key().at(system), system, Path.ROOT, object.body()), true));
            }
        }
        set(system, all.stream());
    }

    private boolean isClaimed(ObjectKey key) {
        return ledgers.owning(key).filter(ledger -> ledger.knows(key)).isPresent();
    }
}
