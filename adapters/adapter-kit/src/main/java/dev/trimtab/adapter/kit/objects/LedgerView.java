package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Adoption;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Borrowed;
import dev.trimtab.model.Path;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The queries on a {@link Ledger}. Thread-safe.
 *
 * <p>A <i>present</i> object is at its system. A <i>gone</i> one is not, but a late request may still create it. Both are <i>known</i>.
 */
sealed class LedgerView permits Ledger {
    final LedgerIndex index;
    final Map<ObjectKey, LedgerEntry> entries;
    final Departures departures;

    LedgerView(LedgerIndex index, Departures departures) {
        this.index = index;
        this.entries = index.entries;
        this.departures = departures;
    }

    /** Everything that the adapter has sent and that may be at a system, or may still arrive there. */
    synchronized Set<ObjectKey> known() {
        return Set.copyOf(entries.keySet());
    }

    synchronized boolean knows(ObjectKey key) {
        return entries.containsKey(key);
    }

    /** The requests for an object that may still arrive. */
    synchronized Optional<Requests> requests(ObjectKey key) {
        return Optional.ofNullable(entries.get(key)).map(LedgerEntry::requests);
    }

    /** Whether an object is not at its system, but may still arrive there. */
    synchronized boolean isGone(ObjectKey key) {
        LedgerEntry entry = entries.get(key);
        return entry != null && entry.isGone();
    }

    /** The systems that have something of the target. */
    synchronized Set<URI> presentSystems() {
        return index.systems.entrySet().stream()
                .filter(system -> !system.getValue().present().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The systems that have something of the target, or may still get it. */
    synchronized Set<URI> knownSystems() {
        return Set.copyOf(index.systems.keySet());
    }

    /** Whether a system is one of the {@link #knownSystems}. */
    synchronized boolean isKnown(URI system) {
        return index.systems.containsKey(system);
    }

    /** Whether a system is one of the {@link #presentSystems}. */
    synchronized boolean isPresent(URI system) {
        return !index.at(system).present().isEmpty();
    }

    synchronized boolean hasReadable(URI system) {
        return index.at(system).present().stream().anyMatch(key -> key.kind().isReadable());
    }

    /** The objects at a system and behind it, in the order of creation. */
    synchronized List<ObjectKey> present(URI system) {
        return List.copyOf(index.at(system).present());
    }

    /** Returns the objects at a system that are in the scope of a goal. */
    synchronized List<ObjectKey> present(URI system, Goal goal) {
        Set<ObjectKey> scope = goal.scope();
        return scope == null
                ? present(system)
                : scope.stream().filter(index.at(system).present()::contains).toList();
    }

    /** The objects that are not at a system, but may still arrive there. */
    synchronized List<ObjectKey> gone(URI system) {
        return List.copyOf(index.at(system).gone());
    }

    /** The goal to hold these objects, with as small a scope as is known to be enough. */
    synchronized Goal goal(URI system, List<WantedObject> wanted, Optional<TransactionInfo> transaction) {
        List<WantedObject> baseline = index.at(system).baseline();
        return baseline == null
                ? Goal.whole(wanted, transaction)
                : Goal.since(baseline, wanted, index.at(system).unsteady(), transaction);
    }

    /** What a system holds while no change is under way, in the order of creation. */
    synchronized List<WantedObject> settled(URI system) {
        List<WantedObject> baseline = index.at(system).baseline();
        return baseline != null
                ? baseline
                : objects(system, index.at(system).present(), entry -> Optional.ofNullable(entry.settled()));
    }

    /** The settled objects of a system that are not among the wanted ones. */
    synchronized List<WantedObject> dropped(URI system, List<WantedObject> wanted) {
        Goal goal = goal(system, wanted, Optional.empty());
        Set<ObjectKey> keys = new TreeSet<>(present(system, goal));
        goal.objects().forEach(object -> keys.remove(object.key()));
        return objects(system, keys, entry -> Optional.ofNullable(entry.settled()));
    }

    /** The borrowed objects at a system as they were found, in the order of creation. */
    synchronized List<WantedObject> originals(URI system) {
        return objects(
                system,
                new TreeSet<>(index.at(system).unsteady()),
                entry -> Optional.ofNullable(entry.borrowed()).map(Borrowed::found));
    }

    /** Returns the objects that are to be released, as they were found, where that is known. */
    synchronized List<WantedObject> originals(URI system, List<ObjectKey> keys) {
        return objects(
                system,
                keys.stream().filter(this::isUndone).toList(),
                entry -> Optional.ofNullable(entry.adoption()).map(Adoption::original));
    }

    private List<WantedObject> objects(
            URI system, Collection<ObjectKey> keys, Function<LedgerEntry, Optional<ObjectNode>> body) {
        List<WantedObject> objects = new ArrayList<>();
        for (ObjectKey key : keys) {
            LedgerEntry entry = Objects.requireNonNull(entries.get(key));
            body.apply(entry).ifPresent(present -> objects.add(new WantedObject(key, system, entry.origin(), present)));
        }
        return objects;
    }

    /** What the system assigned to an object. */
    synchronized Optional<JsonNode> identifier(ObjectKey key) {
        return Optional.ofNullable(entries.get(key)).map(LedgerEntry::identifier);
    }

    /** The object to which its system assigned an identifier. */
    synchronized Optional<ObjectKey> key(ObjectKind kind, URI endpoint, JsonNode identifier) {
        return index.key(kind, endpoint, identifier);
    }

    /** Returns empty unless a change that its system accepted as a whole has made the object the adapter's own. */
    synchronized Optional<Ownership> ownership(ObjectKey key) {
        return Optional.ofNullable(entries.get(key))
                .filter(entry -> entry.settled() != null)
                .map(LedgerEntry::ownership);
    }

    /**
     * The ownership of an object before a change that removes it, whether or not that change has been applied.
     *
     * @param isMovable whether the object of another node may have taken its key
     */
    synchronized Ownership ownershipBefore(WantedObject object, boolean isMovable) {
        return departures
                .of(object)
                .or(() -> Optional.ofNullable(entries.get(object.key()))
                        .filter(entry -> !isMovable || entry.origin().equals(object.origin()))
                        .map(LedgerEntry::ownership))
                .orElse(Ownership.CREATED);
    }

    /** Whether an object that is not wanted is released instead of deleted. */
    synchronized boolean isUndone(ObjectKey key) {
        LedgerEntry entry = entries.get(key);
        return entry != null && entry.isUndone();
    }

    synchronized boolean isAdopted(ObjectKey key) {
        LedgerEntry entry = entries.get(key);
        return entry != null && entry.adoption() != null;
    }

    synchronized boolean hasUndone(URI system) {
        return !index.at(system).undone().isEmpty();
    }

    /** Which objects get another key on the way to a goal. One without an identifier could not be found then, and does not move. */
    synchronized Moves moves(URI system, Goal goal, Predicate<ObjectKind> isMovable) {
        Map<ObjectKey, Path> origins = new HashMap<>();
        Set<ObjectKey> fixed = new HashSet<>();
        for (ObjectKey key : present(system, goal)) {
            LedgerEntry entry = Objects.requireNonNull(entries.get(key));
            if (isMovable.test(key.kind())) {
                if (entry.identifier() != null && entry.borrowed() == null) {
                    origins.put(key, entry.origin());
                } else if (entry.borrowed() != null) {
                    fixed.add(key);
                }
            }
        }
        return Moves.of(
                origins,
                goal.objects().stream()
                        .filter(object -> !fixed.contains(object.key()))
                        .toList());
    }

    /** An object that somebody else made; empty for every other object. */
    synchronized Optional<Borrowed> borrowed(ObjectKey key) {
        return Optional.ofNullable(entries.get(key)).map(LedgerEntry::borrowed);
    }

    /** Whether the system is known to have accepted exactly this. */
    synchronized boolean isAccepted(WantedObject object) {
        LedgerEntry entry = entries.get(object.key());
        return entry != null && entry.isAccepted(object);
    }

    /** What the system accepted; empty while that is in doubt. */
    synchronized Optional<JsonNode> accepted(ObjectKey key) {
        return Optional.ofNullable(entries.get(key)).map(LedgerEntry::accepted);
    }

    /** Whether a change leaves an object unwritten, so that what an import has taken in is drift again. */
    synchronized boolean isLeftAsItIs(WantedObject object, ChangeInfo change) {
        return change.undoesImport()
                && acceptedObject(object.key())
                        .filter(held -> held.origin().equals(object.origin()))
                        .isPresent();
    }

    /** Whether an object that leaves the configuration was there before an import. The adapter may have deleted and made it again since. */
    static boolean wasImported(ObjectKey key, ChangeInfo change) {
        return change.undoesImport() && key.kind().isReadable();
    }

    /** As {@link #accepted}, with its system and origin. */
    synchronized Optional<WantedObject> acceptedObject(ObjectKey key) {
        return Optional.ofNullable(entries.get(key))
                .flatMap(entry -> Optional.ofNullable(entry.accepted())
                        .map(body -> new WantedObject(key, entry.system(), entry.origin(), body)));
    }

    /** As {@link #acceptedObject}, or as it is settled while that is in doubt. */
    synchronized Optional<WantedObject> lastSent(ObjectKey key) {
        return acceptedObject(key)
                .or(() -> Optional.ofNullable(entries.get(key))
                        .flatMap(entry -> Optional.ofNullable(entry.settled())
                                .map(body -> new WantedObject(key, entry.system(), entry.origin(), body))));
    }

    synchronized Optional<Path> origin(ObjectKey key) {
        return Optional.ofNullable(entries.get(key)).map(LedgerEntry::origin);
    }

    /** What an object is while no change is under way; empty if it is not wanted then. */
    synchronized Optional<JsonNode> settledBody(ObjectKey key) {
        return Optional.ofNullable(entries.get(key)).map(LedgerEntry::settled);
    }

    /** Returns the objects that are not at their systems, as far as the ledger knows. */
    synchronized Set<ObjectKey> missing(Collection<WantedObject> objects) {
        return objects.stream()
                .map(WantedObject::key)
                .filter(key -> !entries.containsKey(key) || isGone(key))
                .collect(Collectors.toCollection(HashSet::new));
    }
}
