package dev.trimtab.core.transaction;

import static java.util.Objects.requireNonNull;

import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Jumps;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records which revisions of a target are undos, and which were never confirmed. Adapters delete less for both, so this must be known
 * whenever a revision is sent, also by the next leader. Thread-safe. Source: ADR 86.
 *
 * <p>Each target has a record of its latest undos, which is written in the same entry of the log as the undo.
 */
public final class RevisionMarks implements AdmissionCheck {

    private static final int KEPT = 100;

    private final Table<List<Undo>> marks;

    /** The targets with {@code on-removal: delete} whose last removal was an undo. */
    private final Table<String> undoneTargets;

    private final Targets targets;
    private final Jumps jumps;
    private final ConfigStore store;

    /**
     * @param cancels whether it takes back the revision before it, which was locked and not confirmed
     * @param since the revision of the unconfirmed commit that it takes back, if that did not lock the target; otherwise 0
     */
    private record Undo(long revision, boolean cancels, long since) {
        static Undo parse(String line) {
            String[] words = line.split(" ", -1);
            return new Undo(
                    Long.parseLong(words[0]),
                    words[1].equals("cancel"),
                    words.length > 2 ? Long.parseLong(words[2]) : 0);
        }

        String line() {
            return revision + (cancels ? " cancel" : " undo") + (since > 0 ? " " + since : "");
        }
    }

    public RevisionMarks(ConfigStore store, Targets targets) {
        this.store = store;
        this.jumps = store.jumps();
        this.marks = new Table<>(store, "undos/", Codec.lines(Undo::line, Undo::parse));
        this.undoneTargets = new Table<>(store, "undos/#removed/", Codec.TEXT);
        this.targets = targets;
    }

    @Override
    public Check place() {
        return Check.RECORDS;
    }

    @Override
    public Verdict check(Write write) {
        if (write.command().dryRun()) {
            return Verdict.ALLOW;
        }
        List<RecordChange> records = new ArrayList<>();
        write.removedSettings().stream()
                .filter(settings ->
                        settings.backends().values().stream().anyMatch(ConnectionSettings::deletesOnRemoval))
                .forEach(settings -> markRemoval(
                                settings.target(), write.command().isUndoAtBackends())
                        .ifPresent(records::add));
        if (write.command().isUndoAtBackends()) {
            records.addAll(markRevisions(write));
        }
        return records.isEmpty() ? Verdict.ALLOW : new Verdict.Allow(records);
    }

    private Optional<RecordChange> markRemoval(TargetId target, boolean isUndo) {
        Optional<Table.Row<String>> stored = undoneTargets.find(target.value());
        return isUndo
                ? Optional.of(undoneTargets.change(target.value(), stored, Optional.of("undo")))
                : stored.map(Table.Row::removal);
    }

    /** For a removed target whose objects are to be deleted. */
    public boolean isRemovedByUndo(TargetId target) {
        return undoneTargets.find(target.value()).isPresent();
    }

    private List<RecordChange> markRevisions(Write write) {
        boolean cancels = write.source().is(Trait.ENDS_PENDING_COMMIT);
        Set<String> removed =
                write.command().records().stream().map(RecordChange::key).collect(Collectors.toSet());
        Map<TargetId, Long> unlocked = new HashMap<>();
        CommitRecord.all(store).stream()
                .filter(stored -> removed.contains(stored.row().record().key()))
                .forEach(stored -> unlocked.putAll(stored.commit().unlocked()));
        return write.parts().entrySet().stream()
                .filter(part -> cancels || !targets.backends(part.getKey()).isEmpty())
                .map(part -> {
                    long since = unlocked.getOrDefault(part.getKey(), 0L);
                    return add(
                            part.getKey(),
                            new Undo(part.getValue().change().revision().value(), cancels && since == 0, since));
                })
                .toList();
    }

    private RecordChange add(TargetId target, Undo undo) {
        Optional<Table.Row<List<Undo>>> stored = marks.find(target.value());
        List<Undo> undos = new ArrayList<>(stored.map(Table.Row::value).orElse(List.of()));
        undos.removeIf(earlier -> earlier.revision() >= undo.revision());
        undos.add(undo);
        return marks.change(
                target.value(), stored, Optional.of(undos.subList(Math.max(0, undos.size() - KEPT), undos.size())));
    }

    private List<Undo> undos(TargetId target) {
        return marks.get(target.value()).orElse(List.of());
    }

    /** Whether an undo lies on the way from one revision to a later one. True where that is no longer known. */
    public boolean hasUndo(TargetId target, Revision from, Revision to) {
        List<Undo> undos = undos(target);
        return from.compareTo(to) < 0
                && (isForgotten(undos, from)
                        || undos.stream()
                                .anyMatch(undo -> undo.revision() > from.value() && undo.revision() <= to.value()));
    }

    /** Whether a revision waits for its confirmation, also after a failed undo, or was undone without one. True where that is no longer known. */
    public boolean isUnconfirmed(TargetId target, Revision revision) {
        // The lock first: the undo removes it in the entry that adds its mark.
        boolean isPending = deadline(target, revision).isPresent()
                || (failedUndos(target).anyMatch(failed -> isNewest(target, failed)) && isNewest(target, revision));
        List<Undo> undos = undos(target);
        return isPending || isForgotten(undos, revision) || wasCancelled(target, revision);
    }

    /** Whether a revision was undone in place of its confirmation. */
    public boolean wasCancelled(TargetId target, Revision revision) {
        return undos(target).contains(new Undo(jumps.revisions(target).next(revision.value()), true, 0));
    }

    /** As {@link #isUnconfirmed}, and also if the revision has the change of such a commit that did not lock the target. */
    public boolean hasUnconfirmed(TargetId target, Revision revision) {
        return Stream.concat(CommitRecord.all(store).stream(), CommitRecord.failed(store).stream())
                        .anyMatch(stored ->
                                stored.commit().unlocked().getOrDefault(target, Long.MAX_VALUE) <= revision.value())
                || isUnconfirmed(target, revision)
                || undos(target).stream()
                        .anyMatch(undo -> undo.since() > 0
                                && undo.since() <= revision.value()
                                && revision.value() < undo.revision());
    }

    /** The deadline of the commit that has changed a target and locks it, unless the target is past this revision. */
    public Optional<Instant> deadline(TargetId target, Revision revision) {
        return CommitRecord.of(target, store)
                .filter(stored -> stored.commit().changes(target) && isNewest(target, revision))
                .map(stored -> stored.commit().deadline());
    }

    private boolean isNewest(TargetId target, Revision revision) {
        return targets.find(target)
                .filter(view -> view.snapshot().revision().compareTo(revision) > 0)
                .isEmpty();
    }

    private boolean isNewest(TargetId target, CommitRecord.FailedUndo failed) {
        return targets.find(target)
                .filter(view -> view.snapshot().transaction() > failed.transaction())
                .isEmpty();
    }

    private Stream<CommitRecord.FailedUndo> failedUndos(TargetId target) {
        return CommitRecord.failed(store).stream()
                .map(CommitRecord.Stored::commit)
                .filter(commit -> commit.changes(target) && commit.locked().contains(target))
                .map(commit -> requireNonNull(commit.failed()));
    }

    /** Whether a commit that changes, adds or removes the target waits for its confirmation. */
    public boolean isPending(TargetId target) {
        return Stream.concat(CommitRecord.all(store).stream(), CommitRecord.failed(store).stream())
                .anyMatch(stored -> stored.commit().changes(target));
    }

    private static boolean isForgotten(List<Undo> undos, Revision after) {
        return undos.size() == KEPT && undos.getFirst().revision() > after.value() + 1;
    }
}
