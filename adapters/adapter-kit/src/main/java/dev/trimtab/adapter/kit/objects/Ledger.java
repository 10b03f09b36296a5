package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.objects.LedgerEntry.Adoption;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Records the objects that the adapter created or adopted for one target, so that it knows after a restart what it may change and delete.
 *
 * <p>An object is claimed before it is sent, so none is forgotten, and a request that a crash interrupted is repeated. {@link LedgerEntry}
 * has the states of an object. Changes stay in memory until {@link #save}. Thread-safe.
 */
final class Ledger extends LedgerView {
    private final LedgerStore store;
    private final InstantSource clock;
    private final ReentrantLock saving = new ReentrantLock();

    /** Reads the ledger of an earlier run, if there was one. */
    Ledger(LedgerStore store, InstantSource clock) throws IOException {
        super(new LedgerIndex(store.read()), new Departures(clock));
        this.store = store;
        this.clock = clock;
    }

    /**
     * The configuration has changed.
     *
     * @param isWanted says whether it has the object with this key and origin
     * @param change says which of the adopted objects that it lacks are to be released. Those that an earlier undo left stay so marked
     */
    synchronized void noteWanted(URI system, BiPredicate<ObjectKey, Path> isWanted, ChangeInfo change) {
        for (ObjectKey key : List.copyOf(
                change.isUndo() ? index.at(system).present() : index.at(system).undone())) {
            change(key, entry -> {
                boolean isUndone =
                        !isWanted.test(key, entry.origin()) && (entry.isUndone() || change.isUndoAt(entry.origin()));
                return (isUndone && wasImported(key, change) ? entry.adopted() : entry).undone(isUndone);
            });
        }
    }

    /** Gives entries their new keys, and answers the keys of those that had to make way. */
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
        all.keySet().forEach(from -> index.put(from, null));
        moved.forEach(index::put);
        return moves.displaced().stream().map(all::get).toList();
    }

    /** An object that has just moved is the same at its system, and has other names in the model. What it was before an adoption had the old names. */
    synchronized void renamed(WantedObject object) {
        change(object.key(), entry -> {
            LedgerEntry named = entry.accepted() == null ? entry : entry.accepted(object.body(), clock.instant());
            return named.settled(object).with(entry.adoption() == null ? null : Adoption.UNKNOWN);
        });
        index.dropBaseline(object.system());
    }

    /** An object that cannot be read is sent again, since nothing shows that it is there. */
    synchronized void reroute(Reroute reroute) {
        reroute.keys().forEach((from, to) -> {
            LedgerEntry entry = entries.get(from);
            if (entry != null) {
                index.put(from, null);
                index.put(to, (to.kind().isReadable() ? entry : entry.doubted()).at(reroute.to()));
            }
        });
        index.dropBaseline(reroute.from());
        index.dropBaseline(reroute.to());
    }

    /** The system has this identifier for an object. */
    synchronized void identify(ObjectKey key, JsonNode identifier) {
        change(key, entry -> entry.identified(identifier));
    }

    /**
     * These objects are about to be sent.
     *
     * @param found what their systems have of those that are not in the ledger
     */
    synchronized void claim(Collection<WantedObject> objects, Map<ObjectKey, ObjectNode> found) {
        for (WantedObject object : objects) {
            departures.remove(object);
            ObjectNode theirs = found.get(object.key());
            LedgerEntry present = entries.get(object.key());
            index.put(
                    object.key(),
                    present == null
                            ? LedgerEntry.first(object, theirs)
                            : theirs == null
                                    ? present.claimed(object)
                                    : LedgerEntry.first(object, theirs)
                                            .with(present.requests().begun(object.body(), false)));
        }
    }

    /**
     * An object was sent before the adapter lost its files. Nobody can tell whether it was there before.
     *
     * @param isThere whether its system holds it so; if it holds nothing under that name, it may still arrive
     */
    synchronized void recover(WantedObject object, boolean isThere) {
        LedgerEntry sent = LedgerEntry.first(object, null).with(Requests.LOST);
        index.put(
                object.key(),
                isThere
                        ? sent.accepted(object.body(), clock.instant())
                                .settled(object)
                                .with(provenance(object))
                        : sent.gone(clock.instant()));
        index.dropBaseline(object.system());
    }

    private static @Nullable Adoption provenance(WantedObject object) {
        return object.key().kind().isReadable() ? Adoption.UNKNOWN : null;
    }

    /**
     * An entry from a backup has been compared with its system.
     *
     * @param entry null if the object is not the adapter's any more
     */
    synchronized void noteVerified(ObjectKey key, @Nullable LedgerEntry entry) {
        if (entry != null && !entries.containsKey(key)) {
            index.put(key, entry);
            index.dropBaseline(entry.system());
        }
        index.unsaved.add(key);
    }

    /** The system accepted a claimed object. */
    synchronized void noteAccepted(WantedObject object) {
        change(object.key(), entry -> entry.accepted(object.body(), clock.instant()));
    }

    /** A claimed object was sent, and the outcome is unknown. */
    synchronized void noteLost(ObjectKey key) {
        change(key, entry -> entry.with(entry.requests().lost()));
    }

    /** No request for these claimed objects is in flight any more. */
    synchronized void noteEnded(Collection<WantedObject> objects) {
        objects.forEach(object ->
                change(object.key(), entry -> entry.with(entry.requests().ended())));
    }

    /** These objects were {@link #missing} and claimed, but then not sent: they are missing still. */
    synchronized void noteUnsent(Collection<ObjectKey> keys) {
        keys.forEach(key -> change(key, LedgerEntry::unsent));
    }

    /** The system does not hold the object any more. */
    synchronized void noteGone(URI system, ObjectKey key) {
        change(key, entry -> entry.system().equals(system) ? entry.gone(clock.instant()) : entry);
    }

    /** The adapter has deleted the object. */
    synchronized void noteDeleted(URI system, ObjectKey key) {
        Optional.ofNullable(entries.get(key)).ifPresent(entry -> departures.add(key, entry));
        noteGone(system, key);
    }

    /** An adopted object stays at its system, and is foreign from now on. */
    synchronized void noteReleased(URI system, ObjectKey key) {
        Optional.ofNullable(entries.get(key)).ifPresent(entry -> departures.add(key, entry));
        index.at(system).baseline(null);
        index.put(key, null);
    }

    /** Marks an object to be sent again, because its system may have drifted. */
    synchronized void doubt(ObjectKey key) {
        change(key, LedgerEntry::doubted);
    }

    /** A borrowed object has been restored, or its owner has changed it. */
    synchronized void noteReturned(ObjectKey key) {
        LedgerEntry entry = entries.get(key);
        if (entry != null) {
            departures.add(key, entry);
            LedgerEntry after = entry.with(entry.requests().answered(clock.instant()));
            index.put(key, after.requests().mayArrive(clock.instant()) ? after : null);
        }
    }

    /** A system accepted a change as a whole. */
    synchronized void settle(URI system, Goal goal) {
        Map<ObjectKey, WantedObject> settled = new HashMap<>();
        goal.objects().forEach(object -> settled.put(object.key(), object));
        List<ObjectKey> present = present(system, goal);
        for (ObjectKey key : present) {
            WantedObject object = settled.remove(key);
            change(key, entry -> object == null ? entry.unsettled() : entry.settled(object));
        }
        index.at(system).baseline(settled.isEmpty() ? goal.all() : null);
        tidy(system);
    }

    /** A system accepted a batch that stands alone. The next change starts from it, also if the rest never arrives. */
    synchronized void settle(URI system, Plan batch) {
        for (WantedObject object : batch.puts()) {
            if (isAccepted(object) && !batch.returned().contains(object.key())) {
                if (!settledBody(object.key()).equals(Optional.of(object.body()))) {
                    index.at(system).baseline(null);
                }
                change(object.key(), entry -> entry.settled(object));
            }
        }
        for (ObjectKey key : batch.deletes()) {
            if (settledBody(key).isPresent()) {
                index.at(system).baseline(null);
                change(key, LedgerEntry::unsettled);
            }
        }
    }

    /** A system is gone for good, with all that it had. */
    synchronized void forget(URI system) {
        present(system).forEach(key -> index.put(key, null));
        gone(system).forEach(key -> index.put(key, null));
    }

    /** Drops the deleted objects that no late request can create any more. */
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
            index.put(key, isOver(key, after) ? null : after);
        }
    }

    /** Whether a deleted object can no longer reappear, or could not be read if it did. */
    private boolean isOver(ObjectKey key, LedgerEntry entry) {
        return entry.isGone() && !(key.kind().isReadable() && entry.requests().mayArrive(clock.instant()));
    }

    /** Writes to the disk what has changed. Other systems go on meanwhile, and the next write takes all their changes together. */
    void save() {
        saving.lock();
        Set<ObjectKey> changed = takeUnsaved();
        try {
            if (!changed.isEmpty()) {
                store.write(index.entries, changed);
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
        Set<ObjectKey> changed = index.unsaved;
        index.unsaved = new HashSet<>();
        return changed;
    }

    private synchronized void keepUnsaved(Set<ObjectKey> keys) {
        index.unsaved.addAll(keys);
    }
}
