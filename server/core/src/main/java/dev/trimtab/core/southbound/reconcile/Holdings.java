package dev.trimtab.core.southbound.reconcile;

import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.Targets;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the backend of each target may hold.
 *
 * <p>The store has the revisions. Their configurations pass by when the log is replayed at a start, so this must exist before that.
 * Thread-safe.
 */
public final class Holdings {
    private final ConfigStore store;
    private final Map<TargetId, Set<Revision>> revisions;
    private final Map<TargetId, Map<Revision, TargetSnapshot>> replayed = new HashMap<>();
    private final Map<TargetId, SentRevisions> held = new HashMap<>();

    public Holdings(ConfigStore store, Targets targets) {
        this.store = store;
        this.revisions = store.held();
        targets.onSnapshot(this::remember);
        targets.onSettings(target -> {
            if (targets.settings(target).isEmpty()) {
                forget(target);
            }
        });
    }

    private void remember(TargetSnapshot snapshot) {
        TargetId target = snapshot.target();
        if (revisions.getOrDefault(target, Set.of()).contains(snapshot.revision())) {
            synchronized (this) {
                replayed.computeIfAbsent(target, _ -> new TreeMap<>()).putIfAbsent(snapshot.revision(), snapshot);
            }
        }
    }

    /** A target that is removed lets go of its backend. One that gets its name later has nothing there. */
    private synchronized void forget(TargetId target) {
        replayed.remove(target);
        SentRevisions before = held.remove(target);
        if (before != null) {
            before.handOver();
        }
    }

    /** What a new reconciler begins with; the one before it must not send any more. */
    public synchronized SentRevisions take(TargetId target) {
        SentRevisions before = held.get(target);
        SentRevisions now = before == null ? new SentRevisions(target, store, snapshots(target)) : before.handOver();
        held.put(target, now);
        return now;
    }

    /** All of them, also of targets whose reconciler has not begun. */
    public synchronized Collection<TargetSnapshot> all() {
        List<TargetSnapshot> all = new ArrayList<>();
        held.values().forEach(one -> all.addAll(one.snapshots()));
        replayed.values().forEach(found -> all.addAll(found.values()));
        return all;
    }

    private Collection<TargetSnapshot> snapshots(TargetId target) {
        Map<Revision, TargetSnapshot> found = replayed.remove(target);
        return found == null ? Set.of() : found.values();
    }
}
