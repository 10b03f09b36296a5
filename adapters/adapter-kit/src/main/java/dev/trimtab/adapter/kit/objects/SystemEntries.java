package dev.trimtab.adapter.kit.objects;

import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The entries of one ledger at one system, indexed so that a change need not read them all. Not thread-safe. */
final class SystemEntries {
    private final NavigableSet<ObjectKey> present = new TreeSet<>();
    private final NavigableSet<ObjectKey> gone = new TreeSet<>();
    private final Set<ObjectKey> unsteady = new HashSet<>();
    private final Set<ObjectKey> undone = new HashSet<>();
    private @Nullable List<WantedObject> baseline;

    /** Adds an entry, or updates one that is as present or as gone as it was. */
    void add(ObjectKey key, LedgerEntry entry) {
        if (!unsteady.contains(key)) { // otherwise it is present already
            (entry.isGone() ? gone : present).add(key);
        }
        mark(unsteady, key, !entry.isSteady());
        mark(undone, key, entry.isUndone());
    }

    private static void mark(Set<ObjectKey> marked, ObjectKey key, boolean isMarked) {
        if (isMarked) {
            marked.add(key);
        } else {
            marked.remove(key);
        }
    }

    void remove(ObjectKey key) {
        present.remove(key);
        gone.remove(key);
        unsteady.remove(key);
        undone.remove(key);
    }

    NavigableSet<ObjectKey> present() {
        return present;
    }

    NavigableSet<ObjectKey> gone() {
        return gone;
    }

    /** See {@link LedgerEntry#isSteady}. */
    Set<ObjectKey> unsteady() {
        return unsteady;
    }

    /** See {@link LedgerEntry#isUndone}. */
    Set<ObjectKey> undone() {
        return undone;
    }

    /** The objects of the last change that the system accepted, in the order of creation; null if the entries may differ from them. */
    @Nullable List<WantedObject> baseline() {
        return baseline;
    }

    void baseline(@Nullable List<WantedObject> objects) {
        baseline = objects;
    }

    boolean isEmpty() {
        return present.isEmpty() && gone.isEmpty();
    }
}
