package dev.trimtab.changes;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.southbound.service.PriorImports;
import dev.trimtab.southbound.service.SmallEdits;
import java.util.List;
import java.util.Map;

/** Fills drafts where that takes more than the draft itself, and commits them. Thread-safe. */
public final class Drafts {
    private final ChangeSets sets;
    private final ChangeRequests requests;
    private final WayBack wayBack;
    private final ImportFirst importFirst;
    private final Deliveries deliveries;

    /** A draft after an edit, with the warnings of that edit. */
    public record Edited(ChangeSet draft, List<String> warnings) {}

    Drafts(ChangeSets sets, ChangeRequests requests, WayBack wayBack, ImportFirst importFirst, Deliveries deliveries) {
        this.sets = sets;
        this.requests = requests;
        this.wayBack = wayBack;
        this.importFirst = importFirst;
        this.deliveries = deliveries;
    }

    /** Adds operations that name their targets. It commits an import only if each operation that needs one asks for it. */
    public Edited add(Principal principal, String id, What.Transaction wanted, Options options) {
        if (!wanted.isWhole()) {
            throw new RefusedEditsException(RefusedEditsException.UNREADABLE, List.of(), null);
        }
        var _ = sets.require(principal, id);
        Expanded given = Expanded.asWritten(wanted.written());
        PriorImports.Plan plan = importFirst.imports().of(principal, given.edits(List.of()));
        Expanded rest = given.after(plan);
        importFirst.requireNoIdleDelete(principal, rest.all(), rest.from(Written::imports));
        if (!plan.imports().isEmpty()) {
            List<Operation> unasked = rest.all().stream()
                    .filter(rest.from(Written::imports).negate().and(SmallEdits::isRelative))
                    .toList();
            importFirst.offer(principal, unasked).ifPresent(offer -> {
                throw new RefusedEditsException(new Failure.FailedPrecondition(offer.sentence()), List.of(), offer);
            });
            Command nothing = new Change(principal, List.of(), options).command(List.of(), Map.of());
            var _ = importFirst.commit(nothing, plan.imports(), List.of(), options.abandoned());
        }
        try {
            return new Edited(sets.add(principal, id, rest.all()), rest.warnings());
        } catch (MistakesException e) {
            throw new RefusedEditsException(e.failure(), rest.blame(e.mistakes(), 0), null);
        }
    }

    /** Creates a draft that takes a target, or a place in it, back to an earlier revision. Source: ADR 195. */
    public Edited backTo(Principal principal, TargetId target, Revision revision, Path place) {
        Way way = wayBack.find(principal, target, revision, place);
        String id = sets.create(principal, way.comment()).id();
        try {
            sets.add(id, new Command(principal, way.operations()).withLineages(way.lineages()));
        } catch (RuntimeException e) {
            sets.discard(principal, id);
            throw e;
        }
        return new Edited(sets.require(principal, id), way.warnings());
    }

    /** The wait is a part of the commit, since a draft returns if its transaction is undone after a refusal. */
    Answer commit(Change change, What.Draft draft) {
        Options options = change.options();
        var commit = new ChangeSets.Commit(change.terms(), options.confirmation(), draft.force(), options.abandoned());
        return Commits.orRequest(
                change,
                () -> sets.commit(
                        change.author(),
                        draft.id(),
                        commit,
                        made -> deliveries.await(change, new Answer(change, made))),
                () -> requests.filing().request(change.principal(), draft.id(), change.terms()));
    }
}
