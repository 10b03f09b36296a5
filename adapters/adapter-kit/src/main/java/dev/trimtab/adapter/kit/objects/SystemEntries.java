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

    void add(ObjectKey key, LedgerEntry entry) {
        (entry.isGone() ? gone : present).add(key);
        if (!entry.isSteady()) {
            unsteady.add(key);
        }
        if (entry.isUndone()) {
            undone.add(key);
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
