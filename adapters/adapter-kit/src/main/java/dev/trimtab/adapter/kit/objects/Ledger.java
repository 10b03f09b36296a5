package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Adoption;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Borrowed;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which objects the adapter made or adopted for one target, and what their systems accepted: a file, so that a restarted adapter knows what is its own
 * to change and to delete.
 *
 * <p>An object is written down as claimed, its content in doubt, before its system is told of it. So nothing that the adapter
 * made is ever forgotten, and what was under way at a crash is told again. Beside it is what the object is to be when no change is
 * under way: as in the last change that its system accepted as a whole. {@link LedgerEntry} has the states of an object.
 *
 * <p><i>Present</i> is what is at a system, <i>gone</i> what may only still arrive there, and <i>known</i> is both. Thread-safe.
 */
final class Ledger {
    private final LedgerStore store;
    private final InstantSource clock;
    private final NavigableMap<ObjectKey, LedgerEntry> entries;
    private Set<ObjectKey> unsaved = new HashSet<>();
    private final Map<URI, SystemEntries> systems = new HashMap<>();
    private final ReentrantLock saving = new ReentrantLock();
    private final Map<Identifier, ObjectKey> identified = new HashMap<>();
    private final Departures departures;

    private record Identifier(ObjectKind kind, URI endpoint, String json) {
        Identifier(ObjectKey key, JsonNode identifier) {
            this(key.kind(), key.endpoint(), identifier.toString());
        }
    }

    /** Reads the ledger of an earlier run, if there was one. */
    Ledger(LedgerStore store, InstantSource clock) throws IOException {
        this.store = store;
        this.clock = clock;
        this.entries = new ConcurrentSkipListMap<>(store.read());
        this.departures = new Departures(clock);
        entries.forEach(this::index);
    }

    /** Everything that the adapter has sent and that may be at a system, or may still arrive there. */
    synchronized Set<ObjectKey> known() {
        return Set.copyOf(entries.keySet());
    }

    synchronized boolean knows(ObjectKey key) {
        return entries.containsKey(key);
    }

    /** Whether an object is not at its system, but may still arrive there. */
    synchronized boolean isGone(ObjectKey key) {
        LedgerEntry entry = entries.get(key);
        return entry != null && entry.isGone();
    }

    /** The systems that have something of the target. */
    synchronized Set<URI> presentSystems() {
        return systems.entrySet().stream()
                .filter(system -> !system.getValue().present().isEmpty())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The systems that have something of the target, or may still get it. */
    synchronized Set<URI> knownSystems() {
        return Set.copyOf(systems.keySet());
    }

    /** Whether a system is one of the {@link #knownSystems}. */
    synchronized boolean isKnown(URI system) {
        return systems.containsKey(system);
    }

    /** Whether a system is one of the {@link #presentSystems}. */
    synchronized boolean isPresent(URI system) {
        return !at(system).present().isEmpty();
    }

    /** The objects at a system and behind it, in the order of creation. */
    synchronized List<ObjectKey> present(URI system) {
        return List.copyOf(at(system).present());
    }

    /** Those of them that are in the scope of a goal. */
    synchronized List<ObjectKey> present(URI system, Goal goal) {
        Set<ObjectKey> scope = goal.scope();
        return scope == null
                ? present(system)
                : scope.stream().filter(at(system).present()::contains).toList();
    }

    /** The objects that are not at a system, but may still arrive there. */
    synchronized List<ObjectKey> gone(URI system) {
        return List.copyOf(at(system).gone());
    }

    /** The goal to hold these objects, with as small a scope as is known to be enough. */
    synchronized Goal goal(URI system, List<WantedObject> wanted, Optional<TransactionInfo> transaction) {
        List<WantedObject> baseline = at(system).baseline();
        return baseline == null
                ? Goal.whole(wanted, transaction)
                : Goal.since(baseline, wanted, at(system).unsteady(), transaction);
    }

    /** What a system holds while no change is under way, in the order of creation. */
    synchronized List<WantedObject> settled(URI system) {
        List<WantedObject> baseline = at(system).baseline();
        return baseline != null
                ? baseline
                : objects(system, at(system).present(), entry -> Optional.ofNullable(entry.settled()));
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
                new TreeSet<>(at(system).unsteady()),
                entry -> Optional.ofNullable(entry.borrowed()).map(Borrowed::found));
    }

    /** Those of these objects that are to be released, as they were found, where that is known. */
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
        return Optional.ofNullable(identified.get(new Identifier(kind, endpoint, identifier.toString())));
    }

    /** Empty unless a change that its system accepted as a whole has made the object the adapter's own. */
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

    /**
     * The configuration has changed. In memory until {@link #save}.
     *
     * @param isWanted says whether it has the object with this key and origin
     * @param isUndo whether the adopted objects that it lacks are to be released. Those that an earlier undo left stay so marked
     */
    synchronized void noteWanted(URI system, BiPredicate<ObjectKey, Path> isWanted, boolean isUndo) {
        for (ObjectKey key :
                List.copyOf(isUndo ? at(system).present() : at(system).undone())) {
            change(key, entry -> entry.undone(!isWanted.test(key, entry.origin())));
        }
    }

    /** Whether an object that is not wanted is released instead of deleted. */
    synchronized boolean isUndone(ObjectKey key) {
        LedgerEntry entry = entries.get(key);
        return entry != null && entry.isUndone();
    }

    synchronized boolean hasUndone(URI system) {
        return !at(system).undone().isEmpty();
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

    /** Gives entries their new keys, and answers the keys of those that had to make way. In memory until {@link #save}. */
    synchronized List<ObjectKey> move(Moves moves) {
        Map<ObjectKey, ObjectKey> all = new HashMap<>(moves.to());
        for (ObjectKey key : moves.displaced()) {
            ObjectKey aside = key.displaced();
            while (entries.containsKey(aside)) {
                aside = aside.displaced();
            }
            all.put(key, aside);
            departures.add(key, Objects.requireNonNull(entries.get(key)));
        }
        Map<ObjectKey, LedgerEntry> moved = new HashMap<>();
        all.forEach((from, to) -> moved.put(to, Objects.requireNonNull(entries.get(from))));
        all.keySet().forEach(from -> put(from, null));
        moved.forEach(this::put);
        return moves.displaced().stream().map(all::get).toList();
    }

    /** The system has this identifier for an object. In memory until {@link #save}. */
    synchronized void identify(ObjectKey key, JsonNode identifier) {
        change(key, entry -> entry.identified(identifier));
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

    /** Those of these objects that are not at their systems, as far as the ledger knows. */
    synchronized Set<ObjectKey> missing(Collection<WantedObject> objects) {
        return objects.stream()
                .map(WantedObject::key)
                .filter(key -> !entries.containsKey(key) || isGone(key))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /**
     * These objects are about to be sent. In memory until {@link #save}.
     *
     * @param found what their systems have of those that are not in the ledger
     */
    synchronized void claim(Collection<WantedObject> objects, Map<ObjectKey, ObjectNode> found) {
        for (WantedObject object : objects) {
            departures.remove(object);
            LedgerEntry present = entries.get(object.key());
            put(
                    object.key(),
                    present == null ? LedgerEntry.first(object, found.get(object.key())) : present.claimed(object));
        }
    }

    /**
     * An object was sent before the adapter lost its files. Nobody can tell whether it was there before. In memory until {@link #save}.
     *
     * @param isThere whether its system holds it so; if it holds nothing under that name, it may still arrive
     */
    synchronized void recover(WantedObject object, boolean isThere) {
        LedgerEntry sent = LedgerEntry.first(object, null).with(Requests.LOST);
        put(
                object.key(),
                isThere
                        ? sent.accepted(object.body(), clock.instant())
                                .settled(object)
                                .with(provenance(object))
                        : sent.gone(clock.instant()));
        index(object.system()).baseline(null);
    }

    private static @Nullable Adoption provenance(WantedObject object) {
        return object.key().kind().isReadable() ? Adoption.UNKNOWN : null;
    }

    /**
     * An entry from a backup has been compared with its system. In memory until {@link #save}.
     *
     * @param entry null if the object is not the adapter's any more
     */
    synchronized void noteVerified(ObjectKey key, @Nullable LedgerEntry entry) {
        if (entry != null && !entries.containsKey(key)) {
            put(key, entry);
            index(entry.system()).baseline(null);
        }
        unsaved.add(key);
    }

    /** The system accepted a claimed object. In memory until {@link #save}. */
    synchronized void noteAccepted(WantedObject object) {
        change(object.key(), entry -> entry.accepted(object.body(), clock.instant()));
    }

    /** A claimed object was sent, and nobody knows what became of it. In memory until {@link #save}. */
    synchronized void noteLost(ObjectKey key) {
        change(key, entry -> entry.with(Requests.LOST));
    }

    /** Of these claimed objects nothing is under way any more. In memory until {@link #save}. */
    synchronized void noteEnded(Collection<WantedObject> objects) {
        objects.forEach(object ->
                change(object.key(), entry -> entry.with(entry.requests().ended())));
    }

    /** These objects were {@link #missing} and claimed, but then not sent: they are missing still. In memory until {@link #save}. */
    synchronized void noteUnsent(Collection<ObjectKey> keys) {
        keys.forEach(key -> change(key, LedgerEntry::unsent));
    }

    /** The system does not hold the object any more. In memory until {@link #save}. */
    synchronized void noteGone(URI system, ObjectKey key) {
        change(key, entry -> entry.system().equals(system) ? entry.gone(clock.instant()) : entry);
    }

    /** The adapter has deleted the object. In memory until {@link #save}. */
    synchronized void noteDeleted(URI system, ObjectKey key) {
        Optional.ofNullable(entries.get(key)).ifPresent(entry -> departures.add(key, entry));
        noteGone(system, key);
    }

    /** An adopted object stays at its system, and is foreign from now on. In memory until {@link #save}. */
    synchronized void noteReleased(URI system, ObjectKey key) {
        Optional.ofNullable(entries.get(key)).ifPresent(entry -> departures.add(key, entry));
        at(system).baseline(null);
        put(key, null);
    }

    /** The system may hold something else than it accepted, so that it has to be told again. In memory until {@link #save}. */
    synchronized void doubt(ObjectKey key) {
        change(key, LedgerEntry::doubted);
    }

    /** A borrowed object is as others want it. In memory until {@link #save}. */
    synchronized void noteReturned(ObjectKey key) {
        LedgerEntry entry = entries.get(key);
        if (entry != null) {
            departures.add(key, entry);
            LedgerEntry after = entry.with(entry.requests().answered(clock.instant()));
            put(key, after.requests().mayArrive(clock.instant()) ? after : null);
        }
    }

    /** A system accepted a change as a whole. In memory until {@link #save}. */
    synchronized void settle(URI system, Goal goal) {
        Map<ObjectKey, WantedObject> settled = new HashMap<>();
        goal.objects().forEach(object -> settled.put(object.key(), object));
        List<ObjectKey> present = present(system, goal);
        for (ObjectKey key : present) {
            WantedObject object = settled.remove(key);
            change(key, entry -> object == null ? entry.unsettled() : entry.settled(object));
        }
        at(system).baseline(settled.isEmpty() ? goal.all() : null);
        tidy(system);
    }

    /** A system is gone for good, with all that it had. In memory until {@link #save}. */
    synchronized void forget(URI system) {
        present(system).forEach(key -> put(key, null));
        gone(system).forEach(key -> put(key, null));
    }

    /** Drops what cannot arrive any more. In memory until {@link #save}. */
    synchronized void tidy() {
        knownSystems().forEach(this::tidy);
    }

    /** As {@link #tidy()}, at one system. */
    synchronized void tidy(URI system) {
        departures.dropOld();
        gone(system).forEach(key -> change(key, UnaryOperator.identity()));
    }

    private void change(ObjectKey key, UnaryOperator<LedgerEntry> change) {
        LedgerEntry before = entries.get(key);
        if (before != null) {
            LedgerEntry after = change.apply(before);
            put(key, isOver(key, after) ? null : after);
        }
    }

    /** The one place where entries change; null removes one. */
    private void put(ObjectKey key, @Nullable LedgerEntry after) {
        LedgerEntry before = after == null ? entries.remove(key) : entries.put(key, after);
        if (Objects.equals(before, after)) {
            return;
        }
        unsaved.add(key);
        if (before != null) {
            index(before.system()).remove(key);
            if (before.identifier() != null) {
                identified.remove(new Identifier(key, before.identifier()), key);
            }
        }
        if (after != null) {
            index(key, after);
        }
        if (before != null && after != null && !before.system().equals(after.system())) {
            index(before.system()).baseline(null);
            index(after.system()).baseline(null);
        }
        if (before != null && index(before.system()).isEmpty()) {
            systems.remove(before.system());
        }
    }

    private void index(ObjectKey key, LedgerEntry entry) {
        index(entry.system()).add(key, entry);
        if (entry.identifier() != null) {
            identified.put(new Identifier(key, entry.identifier()), key);
        }
    }

    private SystemEntries index(URI system) {
        return systems.computeIfAbsent(system, _ -> new SystemEntries());
    }

    private SystemEntries at(URI system) {
        SystemEntries known = systems.get(system);
        return known == null ? new SystemEntries() : known;
    }

    /** Whether nothing of it can appear any more, or nobody could see it. */
    private boolean isOver(ObjectKey key, LedgerEntry entry) {
        return entry.isGone() && !(key.kind().isReadable() && entry.requests().mayArrive(clock.instant()));
    }

    /** Writes to the disk what has changed. Other systems go on meanwhile, and the next write takes all their changes together. */
    void save() {
        saving.lock();
        Set<ObjectKey> changed = takeUnsaved();
        try {
            if (!changed.isEmpty()) {
                store.write(entries, changed);
                changed = Set.of();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the ledger cannot be written", e);
        } finally {
            keepUnsaved(changed);
            saving.unlock();
        }
    }

    private synchronized Set<ObjectKey> takeUnsaved() {
        Set<ObjectKey> changed = unsaved;
        unsaved = new HashSet<>();
        return changed;
    }

    private synchronized void keepUnsaved(Set<ObjectKey> keys) {
        unsaved.addAll(keys);
    }

    /** What an object is while no change is under way; empty if it is not wanted then. */
    synchronized Optional<JsonNode> settledBody(ObjectKey key) {
        return Optional.ofNullable(entries.get(key)).map(LedgerEntry::settled);
    }
}
