package dev.trimtab.southbound.driver;

import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.plan.route.Goal;
import dev.trimtab.southbound.records.BackendContext;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an adapter from destroying something for a commit that is not confirmed. An adapter that can defer its destructive effects gets
 * the change with a mark, and again without it. Any other gets such a change only after the confirmation. Not thread-safe. Source: ADR 86.
 */
final class ConfirmationGate {
    private final BackendContext context;
    private final Backend backend;
    private final RevisionMarks marks;

    /** The revision of the last Set that the adapter has refused. */
    private Revision refused = Revision.NONE;

    /** The last revision that was found to be destructive, so that each poll need not ask again. */
    private @Nullable Revision destructive;

    /** The configuration that the adapter has accepted with the mark; null if it defers nothing. */
    private @Nullable TargetSnapshot deferring;

    ConfirmationGate(BackendContext context, Backend backend) {
        this.context = context;
        this.backend = backend;
        this.marks = context.marks();
    }

    /** The marks for a configuration that is to be sent now. */
    BackendChange.Marks marks(Goal goal) {
        TargetSnapshot next = goal.to();
        Revision from = context.sent().confirmed().map(TargetSnapshot::revision).orElse(Revision.NONE);
        boolean isUndo = marks.hasUndo(next.target(), from, next.revision());
        List<LoggedChange> changes = isUndo ? goal.changes(context) : List.of();
        return new BackendChange.Marks(
                EffectQuery.name(next),
                isUndo,
                backend.features().hasEffects() && marks.hasUnconfirmed(next.target(), next.revision()),
                next.revision().value(),
                deleted(changes),
                !context.policy().correctsDrift(),
                undoImports(untried(changes)));
    }

    void refused(TargetSnapshot sent) {
        refused = sent.revision();
    }

    /**
     * Returns the changes that the adapter has not refused yet. A refused change is repeated with each later one, and must not turn the
     * undo of an import into a deletion.
     */
    private List<LoggedChange> untried(List<LoggedChange> changes) {
        return changes.stream()
                .filter(one -> one.revision().compareTo(refused) > 0)
                .toList();
    }

    boolean undoImports(List<LoggedChange> changes) {
        return !changes.isEmpty() && changes.stream().allMatch(one -> onlyReleases(one.lineage()));
    }

    /**
     * Returns the revision at which a goal is split, so that the undo of an import is sent by itself. Otherwise the adapter could not tell
     * which objects to release, and which to delete.
     */
    Optional<Revision> cut(Goal goal) {
        List<LoggedChange> changes = untried(withUndo(goal));
        return IntStream.range(1, changes.size())
                .filter(i -> onlyReleases(changes.get(i).lineage())
                        != onlyReleases(changes.getFirst().lineage()))
                .mapToObj(i -> changes.get(i - 1).revision())
                .findFirst();
    }

    /**
     * Whether a change is the undo of an import that only releases objects. Under the policy {@code adopt} it is not, since they would be
     * adopted again. Any thread may ask.
     */
    boolean onlyReleases(Lineage change) {
        return change.isUndo()
                && change.isImportAt(context.id().name())
                && backend.inspection().isPresent()
                && context.connection().drift().policy() != ConnectionSettings.Drift.Policy.ADOPT;
    }

    /** Returns the nodes that a goal takes out by undoing imports. Their objects stay at their systems. */
    Set<Path> released(Goal goal) {
        List<LoggedChange> changes = untried(withUndo(goal));
        return undoImports(changes)
                ? changes.stream()
                        .flatMap(one -> one.edits().stream())
                        .filter(Edit.Delete.class::isInstance)
                        .map(Edit::path)
                        .collect(Collectors.toSet())
                : Set.of();
    }

    /** Returns the changes of a goal if one of them is an undo, and otherwise none. */
    private List<LoggedChange> withUndo(Goal goal) {
        Revision from = context.sent().confirmed().map(TargetSnapshot::revision).orElse(Revision.NONE);
        return marks.hasUndo(goal.to().target(), from, goal.to().revision()) ? goal.changes(context) : List.of();
    }

    /** Returns the paths that other transactions than the undos have deleted. */
    private List<Path> deleted(List<LoggedChange> changes) {
        TargetId target = context.id().target();
        Map<Boolean, List<Edit>> byUndo = changes.stream()
                .collect(Collectors.partitioningBy(
                        one -> marks.hasUndo(target, context.log().previous(target, one.revision()), one.revision()),
                        Collectors.flatMapping(one -> one.edits().stream(), Collectors.toList())));
        List<Edit> undone = byUndo.getOrDefault(true, List.of());
        return byUndo.getOrDefault(false, List.of()).stream()
                .filter(Edit.Delete.class::isInstance)
                .map(Edit::path)
                .filter(path ->
                        undone.stream().noneMatch(edit -> edit.path().contains(path) || path.contains(edit.path())))
                .toList();
    }

    /** Whether a configuration with these marks must not be sent yet. */
    boolean blocks(TargetSnapshot next, BackendChange.Marks marked) throws BackendUnavailableException {

        if (!marked.isUnconfirmed()) {
            return false;
        }
        if (next.revision().equals(destructive)) {
            return true;
        }
        var query = new EffectQuery(backend, context.sent());
        try {
            for (TargetSnapshot sent : context.sent().snapshots()) {
                if (sent.model().equals(next.model())
                        && backend.features()
                                .needsConfirmation(query.of(
                                        sent,
                                        next,
                                        marked.isUndo() && marked.deleted().isEmpty()))) {
                    destructive = next.revision();
                    return true;
                }
            }
            return false;
        } catch (BackendRefusedException e) {
            throw new BackendUnavailableException("the adapter does not name its effects: " + e.getMessage());
        }
    }

    void accepted(TargetSnapshot sent, BackendChange.Marks marked) {
        deferring = marked.isUnconfirmed() && backend.features().defersEffects() ? sent : null;
    }

    /** Whether the adapter defers effects, and has to get the confirmation. */
    boolean isDeferring() {
        return deferring != null;
    }

    /** Whether the adapter defers effects for a commit that has been confirmed since. */
    boolean owesConfirmation() {
        TargetSnapshot sent = deferring;
        return sent != null && !marks.hasUnconfirmed(sent.target(), sent.revision());
    }
}
