package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Borrowed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Which objects the adapter made for one target, and what their systems accepted: a file, so that a restarted adapter knows what is its own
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
    private final Set<ObjectKey> unsaved = new HashSet<>();

    /** Reads the ledger of an earlier run, if there was one. */
    Ledger(LedgerStore store, InstantSource clock) throws IOException {
        this.store = store;
        this.clock = clock;
        this.entries = store.read();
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
        return entries.values().stream()
                .filter(entry -> !entry.isGone())
                .map(LedgerEntry::system)
                .collect(Collectors.toSet());
    }

    /** The systems that have something of the target, or may still get it. */
    synchronized Set<URI> knownSystems() {
        return entries.values().stream().map(LedgerEntry::system).collect(Collectors.toSet());
    }

    /** The objects at a system and behind it, in the order of creation. */
    synchronized List<ObjectKey> present(URI system) {
        return keys(system, entry -> !entry.isGone());
    }

    /** The objects that are not at a system, but may still arrive there. */
    synchronized List<ObjectKey> gone(URI system) {
        return keys(system, LedgerEntry::isGone);
    }

    private List<ObjectKey> keys(URI system, Predicate<LedgerEntry> which) {
        return entries.entrySet().stream()
                .filter(e -> e.getValue().system().equals(system) && which.test(e.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** What a system holds while no change is under way, in the order of creation. */
    synchronized List<WantedObject> settled(URI system) {
        return objects(system, entry -> Optional.ofNullable(entry.settled()));
    }

    /** The borrowed objects at a system as they were found, in the order of creation. */
    synchronized List<WantedObject> originals(URI system) {
        return objects(system, entry -> Optional.ofNullable(entry.borrowed()).map(Borrowed::found));
    }

    private List<WantedObject> objects(URI system, Function<LedgerEntry, Optional<ObjectNode>> body) {
        return entries.entrySet().stream()
                .filter(e -> e.getValue().system().equals(system))
                .flatMap(e -> body.apply(e.getValue()).stream()
                        .map(present -> new WantedObject(
                                e.getKey(), system, e.getValue().origin(), present)))
                .toList();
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
            LedgerEntry present = entries.get(object.key());
            entries.put(
                    object.key(),
                    present == null ? LedgerEntry.first(object, found.get(object.key())) : present.claimed(object));
            unsaved.add(object.key());
        }
    }

    /**
     * An object was sent before the adapter lost its files. In memory until {@link #save}.
     *
     * @param isThere whether its system holds it so; if it holds nothing under that name, it may still arrive
     */
    synchronized void recover(WantedObject object, boolean isThere) {
        LedgerEntry sent = LedgerEntry.first(object, null).with(Requests.LOST);
        entries.put(
                object.key(),
                isThere ? sent.accepted(object.body(), clock.instant()).settled(object) : sent.gone(clock.instant()));
        unsaved.add(object.key());
    }

    /**
     * An entry from a backup has been compared with its system. In memory until {@link #save}.
     *
     * @param entry null if the object is not the adapter's any more
     */
    synchronized void noteVerified(ObjectKey key, @Nullable LedgerEntry entry) {
        if (entry != null) {
            entries.putIfAbsent(key, entry);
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

    /** The system may hold something else than it accepted, so that it has to be told again. In memory until {@link #save}. */
    synchronized void doubt(ObjectKey key) {
        change(key, LedgerEntry::doubted);
    }

    /** A borrowed object is as others want it. In memory until {@link #save}. */
    synchronized void noteReturned(ObjectKey key) {
        entries.computeIfPresent(key, (_, entry) -> {
            LedgerEntry after = entry.with(entry.requests().answered(clock.instant()));
            return after.requests().mayArrive(clock.instant()) ? after : null;
        });
        unsaved.add(key);
    }

    /** A system accepted a change as a whole: these are all the objects there. In memory until {@link #save}. */
    synchronized void settle(URI system, Collection<WantedObject> objects) {
        Map<ObjectKey, WantedObject> settled = new HashMap<>();
        objects.forEach(object -> settled.put(object.key(), object));
        entries.replaceAll((key, entry) -> {
            if (!entry.system().equals(system)) {
                return entry;
            }
            WantedObject object = settled.get(key);
            LedgerEntry after = object == null ? entry.unsettled() : entry.settled(object);
            if (!after.equals(entry)) {
                unsaved.add(key);
            }
            return after;
        });
        tidy();
    }

    /** A system is gone for good, with all that it had. In memory until {@link #save}. */
    synchronized void forget(URI system) {
        drop((_, entry) -> entry.system().equals(system));
    }

    /** Drops what cannot arrive any more. In memory until {@link #save}. */
    synchronized void tidy() {
        drop(this::isOver);
    }

    private void drop(BiPredicate<ObjectKey, LedgerEntry> which) {
        List<ObjectKey> keys = entries.entrySet().stream()
                .filter(e -> which.test(e.getKey(), e.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        keys.forEach(entries::remove);
        unsaved.addAll(keys);
    }

    private void change(ObjectKey key, UnaryOperator<LedgerEntry> change) {
        LedgerEntry before = entries.get(key);
        if (before != null) {
            LedgerEntry after = change.apply(before);
            if (isOver(key, after)) {
                entries.remove(key);
            } else {
                entries.put(key, after);
            }
            if (!after.equals(before) || !entries.containsKey(key)) {
                unsaved.add(key);
            }
        }
    }

    /** Whether nothing of it can appear any more, or nobody could see it. */
    private boolean isOver(ObjectKey key, LedgerEntry entry) {
        return entry.isGone() && !(key.kind().isReadable() && entry.requests().mayArrive(clock.instant()));
    }

    /** Writes to the disk what has changed. */
    synchronized void save() {
        if (unsaved.isEmpty()) {
            return;
        }
        try {
            store.write(entries, unsaved);
            unsaved.clear();
        } catch (IOException e) {
            throw new UncheckedIOException("the ledger cannot be written", e);
        }
    }

    /** What an object is while no change is under way; empty if it is not wanted then. */
    synchronized Optional<JsonNode> settledBody(ObjectKey key) {
        return Optional.ofNullable(entries.get(key)).map(LedgerEntry::settled);
    }
}
