package dev.trimtab.southbound.check;

import com.google.common.collect.ImmutableSet;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.apply.TimedCommits;
import dev.trimtab.southbound.check.Configurations.Version;
import dev.trimtab.southbound.hold.HoldRecord;
import dev.trimtab.southbound.records.BackendHistory;
import dev.trimtab.southbound.records.LoggedChange;
import dev.trimtab.southbound.records.Overwritten;
import dev.trimtab.southbound.records.SentRevisions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All that outlasts a restart of the server: the log, and the backend's records. */
final class CheckStore implements BackendHistory {
    static final BackendId ID = BackendId.of(Configurations.TARGET);

    /** The index is the revision. */
    final List<Version> log;

    final MapRecords records;
    final Map<Revision, Optional<List<Overwritten.Node>>> saved;
    final Set<Long> differed;

    /** The revisions that the device may hold, and the one of its last result. */
    Set<Revision> sent;

    @Nullable Revision applied;

    HoldRecord hold;

    /** When the newest transaction is undone, if it waits for its confirmation; otherwise null. */
    @Nullable Instant deadline;

    /** The commits that were undone in place of their confirmation. */
    final Set<Revision> cancelled;

    CheckStore(Plant plant) {
        log = new ArrayList<>(List.of(Configurations.first()));
        records = new MapRecords(new TreeMap<>(), plant);
        saved = new HashMap<>();
        differed = new TreeSet<>();
        sent = Set.of();
        hold = HoldRecord.NONE;
        cancelled = new TreeSet<>();
    }

    CheckStore(CheckStore other) {
        log = new ArrayList<>(other.log);
        records = other.records.copy();
        saved = new HashMap<>(other.saved);
        differed = new TreeSet<>(other.differed);
        sent = other.sent;
        applied = other.applied;
        hold = other.hold;
        deadline = other.deadline;
        cancelled = new TreeSet<>(other.cancelled);
    }

    TargetSnapshot intended() {
        return log.getLast().snapshot();
    }

    Version version(Revision revision) {
        return log.get((int) revision.value());
    }

    SentRevisions sentRevisions() {
        return SentRevisions.of(
                sent.stream().map(one -> version(one).snapshot()).toList(), applied);
    }

    /** As the server's store does, a result drops the older revisions. */
    void confirmed(Revision revision) {
        applied = revision;
        sent = Stream.concat(Stream.of(revision), sent.stream().filter(one -> one.compareTo(revision) > 0))
                .collect(ImmutableSet.toImmutableSet());
    }

    /** As {@link TimedCommits#deadline}. */
    @Nullable Instant deadline(Revision revision) {
        return cancelled.contains(revision)
                ? Instant.EPOCH
                : revision.equals(intended().revision()) ? deadline : null;
    }

    String historyKey() {
        return differed + "" + cancelled
                + log.stream()
                        .map(one -> one.key()
                                + one.change().lineage().text()
                                + saved.get(one.snapshot().revision()))
                        .collect(Collectors.joining());
    }

    @Override
    public Stream<LoggedChange> before(long transaction) {
        return log.subList(1, log.size()).reversed().stream()
                .map(Version::change)
                .filter(one -> one.transaction() < transaction);
    }

    @Override
    public List<LoggedChange> after(TargetSnapshot configuration) {
        return log.stream()
                .skip(configuration.revision().value() + 1)
                .map(Version::change)
                .toList();
    }

    @Override
    public Optional<List<Overwritten.Node>> overwritten(Revision revision) {
        return saved.getOrDefault(revision, Optional.of(List.of()));
    }

    @Override
    public boolean mayBeUnsaved(Revision revision) {
        return false;
    }

    @Override
    public boolean wasApplied(long transaction) {
        return applied != null && transaction <= applied.value();
    }

    @Override
    public boolean hasDiffered(long transaction) {
        return differed.contains(transaction);
    }

    @Override
    public boolean hasForgottenUndo(Revision from, List<LoggedChange> changes, TargetSnapshot to) {
        return false;
    }
}
