package dev.trimtab.southbound.records;

import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ResultStore;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Revision;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The configurations of which one target's backend may hold something: the one that it confirmed last, and those that were sent
 * since and not answered. Their revisions are in the store, so that a restart forgets none.
 *
 * <p>Thread-safe. Each reconciler has its own, which begins where the one before it ended.
 */
public final class SentRevisions {
    /** With more unanswered snapshots than these, nothing new is sent until the backend answers. */
    static final int SNAPSHOTS_MAX = 100;

    /** Kept for an adapter that is this server's alone. */
    static final int OF_ADAPTER_MAX = 32;

    private final BackendId backend;
    private final ResultStore store;
    private final NavigableMap<Revision, TargetSnapshot> snapshots = new TreeMap<>();
    /** The target's own configurations, where the backend got something else of a revision. */
    private final NavigableMap<Revision, TargetSnapshot> originals = new TreeMap<>();

    /** The unanswered revision that {@link #sending} added last; null if it was known before. */
    private @Nullable Revision fresh;

    /** The revision that the backend confirmed last; null if it has confirmed nothing. */
    private @Nullable Revision confirmed;

    private boolean ended;

    public SentRevisions(BackendId backend, ResultStore store, Collection<TargetSnapshot> snapshots) {
        this.confirmed = store.applied(backend).map(TargetResult::revision).orElse(null);
        this.backend = backend;
        this.store = store;
        snapshots.forEach(snapshot -> this.snapshots.put(snapshot.revision(), snapshot));
    }

    public synchronized List<TargetSnapshot> snapshots() {
        return List.copyOf(snapshots.values());
    }

    /** The target's own configurations at those revisions, for a checkpoint. */
    synchronized List<TargetSnapshot> originals() {
        return snapshots.values().stream().map(this::original).toList();
    }

    public synchronized TargetSnapshot original(TargetSnapshot sent) {
        return originals.getOrDefault(sent.revision(), sent);
    }

    /** The backend may get something else of this configuration. */
    public synchronized void noteOriginal(TargetSnapshot intended) {
        originals.keySet().retainAll(snapshots.keySet());
        originals.put(intended.revision(), intended);
    }

    /** Replaces the target's own configuration by what the backend got of it, unless that is known already. */
    public synchronized void alter(Revision revision, UnaryOperator<TargetSnapshot> got) {
        TargetSnapshot original = snapshots.get(revision);
        if (original != null && originals.putIfAbsent(revision, original) == null) {
            snapshots.put(revision, got.apply(original));
        }
    }

    /** The configuration that the backend confirmed last; empty if all that it may hold was sent without an answer. */
    public synchronized Optional<TargetSnapshot> confirmed() {
        return Optional.ofNullable(confirmed).map(snapshots::get);
    }

    /** The configurations that were sent and not confirmed. */
    public synchronized List<TargetSnapshot> unconfirmed() {
        return snapshots.values().stream()
                .filter(one -> !one.revision().equals(confirmed))
                .toList();
    }

    /** Whether the backend may have got a revision, alone or within a later one. */
    public synchronized boolean mayHave(Revision revision) {
        return snapshots.ceilingKey(revision) != null;
    }

    /** The configuration to send: {@code intended}, or the last one sent if too many are unanswered. */
    public synchronized TargetSnapshot next(TargetSnapshot intended) {
        return snapshots.size() > SNAPSHOTS_MAX ? snapshots.lastEntry().getValue() : intended;
    }

    /**
     * Notes that {@code next} is about to be sent. The note is durable when this returns.
     *
     * @return false if another reconciler has taken over, and nothing may be sent any more
     */
    public synchronized boolean sending(TargetSnapshot next) {
        fresh = null;
        if (!ended && !snapshots.containsKey(next.revision())) {
            Set<Revision> revisions = new TreeSet<>(snapshots.keySet());
            revisions.add(next.revision());
            store.hold(backend, revisions);
            snapshots.put(next.revision(), next);
            fresh = next.revision();
        }
        return !ended;
    }

    /**
     * As {@link #sending}, but a refusal does not take the note back: some of the adapter's systems may keep their part.
     *
     * <p>One system that is away must not keep changes from the others. So of too many, one in the middle is dropped: that system has one of
     * the oldest, and the others have one of the newest.
     */
    public synchronized boolean sendingToAdapter(TargetSnapshot next) {
        if (snapshots.size() >= OF_ADAPTER_MAX && !snapshots.containsKey(next.revision())) {
            snapshots.remove(snapshots().get(OF_ADAPTER_MAX / 2).revision());
        }
        boolean isOurs = sending(next);
        fresh = null;
        return isOurs;
    }

    /** Whether something may still be sent; false if another reconciler has taken over, or the target was removed. */
    public synchronized boolean isOurs() {
        return !ended;
    }

    /** The backend holds only {@code now}. The store learns that with the result. */
    public synchronized void confirmed(TargetSnapshot now) {
        if (!ended) {
            snapshots.clear();
            snapshots.put(now.revision(), now);
            confirmed = now.revision();
            fresh = null;
            originals.headMap(now.revision()).clear();
        }
    }

    /** The backend has taken a part of what was sent last, so a refusal of the rest does not take the note back. */
    public synchronized void keptPart() {
        fresh = null;
    }

    /** The backend did not take what was sent last; an earlier try of the same may still have reached it. */
    public synchronized void refused() {
        if (!ended && fresh != null) {
            snapshots.remove(fresh);
            fresh = null;
            takeBack();
        }
    }

    /** The device has rolled a confirmed commit back. What it has at those places now may be somebody else's. */
    public synchronized void rolledBack(Revision revision) {
        if (!ended && !revision.equals(confirmed) && snapshots.remove(revision) != null) {
            takeBack();
        }
    }

    private void takeBack() {
        try {
            store.hold(backend, snapshots.keySet());
        } catch (FailureException _) {
            // The store names a revision too many, as after a crash. The next note replaces that.
        }
    }

    /** Ends the use by one reconciler and gives the next one what is held. */
    public synchronized SentRevisions handOver() {
        ended = true;
        var next = new SentRevisions(backend, store, snapshots.values());
        next.confirmed = confirmed;
        next.originals.putAll(originals);
        return next;
    }

    /** Returns an immutable copy of the sent revisions. */
    synchronized DeliveryState.Sent with(LateSets late, Instant now) {
        return new DeliveryState.Sent(confirmed(), snapshots(), late.remembered(), late.due(now), late.requests());
    }
}
