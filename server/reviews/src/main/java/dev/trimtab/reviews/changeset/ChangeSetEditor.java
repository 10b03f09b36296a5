package dev.trimtab.reviews.changeset;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Works out what an edit makes of a change set. It stores nothing. */
record ChangeSetEditor(Reviews reviews) {
    ChangeSet with(Principal owner, ChangeSet set, List<Operation> operations) {
        List<Operation> all = new ArrayList<>(set.operations());
        all.addAll(operations);
        Preview preview = reviews.preview(owner, all);
        failIfRefused(preview, set.changes().size());
        var edited = new EditedPlaces();
        set.operations().forEach(edited::add);
        ChangeSet next = set;
        for (Operation operation : operations) {
            next = with(owner, next, operation, preview, edited);
        }
        return next;
    }

    private static void failIfRefused(Preview preview, int before) {
        List<Mistake> refused = preview.refused().stream()
                .filter(mistake -> mistake.operation() > before)
                .map(mistake -> mistake.numbered(operation -> operation - before))
                .toList();
        if (!refused.isEmpty()) {
            throw new MistakesException(refused);
        }
    }

    private ChangeSet with(Principal owner, ChangeSet set, Operation operation, Preview preview, EditedPlaces edited) {
        ResolvedOperation placed = reviews.place(owner, operation, preview)
                .orElseThrow(() -> new Failure.FailedPrecondition(operation.path() + " of target " + operation.target()
                                + " is not there after the other operations")
                        .asException());
        Optional<VisibleTarget> present = reviews.present(owner, operation.target());
        String before = placed.standing(present);
        ChangeSet rest = edited.isAnyIn(operation.target(), placed.at().path())
                ? set.without(change -> placed.isAbove(change.operation())
                        && reviews.place(owner, change.operation(), preview)
                                .filter(placed::replaces)
                                .isPresent())
                : set;
        edited.add(placed.canonical());
        boolean removesNothing = operation instanceof Operation.Delete
                && before == null
                && rest.changes().stream()
                        .map(ChangeSet.Change::operation)
                        .noneMatch(other -> other.target().equals(operation.target())
                                && ResolvedOperation.leads(
                                        other.path(), placed.at().path()));
        Path within =
                placed.within(present, rest.changes().size() < set.changes().size() ? set.changes() : List.of());
        return removesNothing ? rest : rest.with(placed.canonical(), before, within, placed.secrets(present));
    }

    ChangeSet restored(Principal owner, ChangeSet set, TargetId target, Path path) {
        Path place = reviews.canonical(owner, target, path, reviews.preview(owner, set.operations()));
        ChangeSet rest = set.without(change -> change.operation().target().equals(target)
                && ResolvedOperation.leads(place, change.operation().path()));
        return reviews.restoration(owner, target, place, reviews.preview(owner, rest.operations()))
                .map(operation -> with(owner, rest, List.of(operation)))
                .orElse(rest);
    }
}
