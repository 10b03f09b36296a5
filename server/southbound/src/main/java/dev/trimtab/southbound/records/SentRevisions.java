package dev.trimtab.southbound.records;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.diff.Nodes;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The configurations that one backend may have, wholly or in part: the one that it confirmed last, and those that were sent since without
 * an answer. Their revisions are stored, so that a restart forgets none.
 *
 * @param originals the target's own configurations, for the revisions that were sent without some of their changes
 * @param confirmedRevision null if the backend has confirmed nothing
 */
public record SentRevisions(
        ImmutableSortedMap<Revision, TargetSnapshot> byRevision,
        ImmutableSortedMap<Revision, TargetSnapshot> originals,
        @Nullable Revision confirmedRevision) {
    public static final SentRevisions NONE = of(List.of(), null);

    /** With more unanswered snapshots than these, nothing new is sent until the backend answers. */
    static final int SNAPSHOTS_MAX = 100;

    /** The most configurations that are kept for an adapter which only this server configures. */
    static final int OF_ADAPTER_MAX = 32;

    public static SentRevisions of(Collection<TargetSnapshot> snapshots, @Nullable Revision confirmed) {
        return new SentRevisions(
                ImmutableSortedMap.copyOf(Maps.uniqueIndex(snapshots, TargetSnapshot::revision)),
                ImmutableSortedMap.of(),
                confirmed);
    }

    public List<TargetSnapshot> snapshots() {
        return byRevision.values().asList();
    }

    public Set<Revision> revisions() {
        return byRevision.keySet();
    }

    public TargetSnapshot original(TargetSnapshot sent) {
        return requireNonNull(originals.getOrDefault(sent.revision(), sent));
    }

    /** Whether the backend has got a revision without some of its changes. */
    public boolean isAltered(Revision revision) {
        return originals.containsKey(revision);
    }

    /** The configuration that the backend confirmed last; empty if all that it may hold was sent without an answer. */
    public Optional<TargetSnapshot> confirmed() {
        return Optional.ofNullable(confirmedRevision).map(byRevision::get);
    }

    /** Whether a configuration has the revision that the backend confirmed last. */
    public boolean isConfirmed(TargetSnapshot configuration) {
        return configuration.revision().equals(confirmedRevision) && byRevision.containsKey(confirmedRevision);
    }

    /** The configurations that were sent and not confirmed. */
    public List<TargetSnapshot> unconfirmed() {
        return snapshots().stream().filter(one -> !isConfirmed(one)).toList();
    }

    /** Whether the backend may have got a revision, alone or within a later one. */
    public boolean mayHave(Revision revision) {
        return byRevision.ceilingKey(revision) != null;
    }

    /** The configuration to send: {@code intended}, or the last one sent if too many are unanswered. */
    public TargetSnapshot next(TargetSnapshot intended) {
        return byRevision.size() > SNAPSHOTS_MAX ? snapshots().getLast() : intended;
    }

    /** Adds the target's own configuration of a revision that may be sent without some of its changes. */
    public SentRevisions withOriginal(TargetSnapshot intended) {
        Map<Revision, TargetSnapshot> kept = Maps.filterKeys(originals, byRevision::containsKey);
        return new SentRevisions(byRevision, with(kept, intended), confirmedRevision);
    }

    /** Replaces the target's own configuration by what the backend got of it, unless that is known already. */
    public SentRevisions altered(Revision revision, UnaryOperator<TargetSnapshot> got) {
        TargetSnapshot original = byRevision.get(revision);
        return original == null || originals.containsKey(revision)
                ? this
                : new SentRevisions(
                        with(byRevision, got.apply(original)), with(originals, original), confirmedRevision);
    }

    /** Adds a configuration that is about to be sent. If a revision is sent in several forms, the first one is kept. */
    public SentRevisions sending(TargetSnapshot next) {
        return isConfirmed(next) || (byRevision.containsKey(next.revision()) && originals.containsKey(next.revision()))
                ? this
                : new SentRevisions(with(byRevision, next), originals, confirmedRevision);
    }

    /**
     * As {@link #sending}, for an adapter, where one unreachable system must not block the others. If there are too many configurations,
     * one in the middle is dropped: that system has one of the oldest, and the others have one of the newest.
     */
    public SentRevisions sendingToAdapter(TargetSnapshot next) {
        boolean isFull = byRevision.size() >= OF_ADAPTER_MAX && !byRevision.containsKey(next.revision());
        return (isFull ? without(snapshots().get(OF_ADAPTER_MAX / 2).revision()) : this).sending(next);
    }

    /**
     * Adds a configuration that a device has refused, with only the places at which it has carried that out all the same.
     *
     * @param unwritten makes the edits for which nothing is sent, such as the undo of an import
     */
    public SentRevisions sendingPart(
            TargetSnapshot refused, List<Path> written, UnaryOperator<TargetSnapshot> unwritten) {
        TargetSnapshot base = unwritten.apply(
                byRevision.isEmpty() ? Nodes.empty(refused) : snapshots().getLast());
        if (isConfirmed(refused) || !base.model().equals(refused.model())) {
            return sending(refused);
        }
        List<Edit> back = TreeEdits.edits(refused.model(), refused.root(), base.root()).stream()
                .filter(edit -> withOtherCases(refused.model(), edit.path())
                        .noneMatch(node -> written.stream().anyMatch(place -> Nodes.overlap(place, node))))
                .toList();
        return new SentRevisions(with(byRevision, Nodes.written(refused, back)), originals, confirmedRevision);
    }

    /** Adds to a path the other cases of its choices, which a write there has removed. */
    private static Stream<Path> withOtherCases(LoadedModel model, Path node) {
        return Stream.concat(
                Stream.of(node),
                Nodes.instance(model, node).stream()
                        .flatMap(at -> Nodes.otherCases(model, at).stream())
                        .map(Instance::path));
    }

    /** Notes that the backend has only {@code now}. That is stored together with the result. */
    public SentRevisions confirming(TargetSnapshot now) {
        return new SentRevisions(
                ImmutableSortedMap.of(now.revision(), now),
                ImmutableSortedMap.copyOf(Maps.filterKeys(originals, one -> one.compareTo(now.revision()) >= 0)),
                now.revision());
    }

    /** The device has rolled a confirmed commit back. What it has at those places now may be somebody else's. */
    public SentRevisions rolledBack(Revision revision) {
        return revision.equals(confirmedRevision) ? this : without(revision);
    }

    private SentRevisions without(Revision revision) {
        return new SentRevisions(
                ImmutableSortedMap.copyOf(Maps.filterKeys(byRevision, one -> !one.equals(revision))),
                originals,
                confirmedRevision);
    }

    private static ImmutableSortedMap<Revision, TargetSnapshot> with(
            Map<Revision, TargetSnapshot> some, TargetSnapshot one) {
        Map<Revision, TargetSnapshot> all = new TreeMap<>(some);
        all.put(one.revision(), one);
        return ImmutableSortedMap.copyOf(all);
    }

    /** These configurations with the late Sets, as a plan needs them. */
    public DeliveryState.Sent with(LateSets late, Instant now) {
        return new DeliveryState.Sent(confirmed(), snapshots(), late.remembered(), late.due(now), late.requests());
    }
}
