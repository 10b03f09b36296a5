package dev.trimtab.reviews.changeset;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changeset.ChangeSets.Commit;
import dev.trimtab.reviews.changeset.Drafts.Draft;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Makes a transaction of a change set, which removes it. */
record ChangeSetCommits(Drafts drafts, Reviews reviews, TransactionService transactions) {
    /** @param present finds the change set anew for each attempt */
    <T> T commit(
            Principal owner,
            String id,
            Supplier<Optional<Draft>> present,
            Commit commit,
            Function<CommitResult, T> confirm) {
        if (present.get().isEmpty()) {
            return confirm.apply(transactions
                    .earlier(owner, commit.terms().idempotencyKey())
                    .orElseThrow(() -> ChangeSets.notFound(id)));
        }
        for (int i = 0; i < ChangeSets.ATTEMPTS; i++) {
            Draft draft = present.get().orElseThrow(() -> ChangeSets.notFound(id));
            Review review = reviews.of(owner, draft);
            if (draft.set().changes().isEmpty()) {
                throw new Failure.FailedPrecondition("draft " + id + " has no operations").asException();
            }
            if (!commit.force() && !review.conflicts().isEmpty()) {
                throw new ConflictsException(review.conflicts());
            }
            try {
                CommitResult result = transactions.commit(command(owner, draft, review, commit), commit.abandoned());
                return confirmed(draft, result, confirm);
            } catch (MistakesException e) {
                if (e.mistakes().stream().noneMatch(mistake -> mistake.failure() instanceof Failure.Conflict)) {
                    throw new MistakesException(Review.numbered(draft.set(), e.mistakes()));
                }
            } catch (RecordChangedException _) {
                throw new Failure.FailedPrecondition(
                                "draft " + id + " was edited elsewhere in the meantime. Review it again")
                        .asException();
            }
        }
        throw ChangeSets.busy();
    }

    private <T> T confirmed(Draft draft, CommitResult result, Function<CommitResult, T> confirm) {
        try {
            return confirm.apply(result);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Refused refused && refused.undoneBy() > 0) {
                drafts.restore(draft);
            }
            throw e;
        }
    }

    /** Expects the targets to be as they were reviewed: a conflict may not slip in before the commit. */
    private static Command command(Principal owner, Draft draft, Review review, Commit commit) {
        draft.set().erasedChanges().stream().findFirst().ifPresent(erased -> {
            throw erased.failure().asException();
        });
        Map<TargetId, Revision> expected = new HashMap<>();
        if (!commit.force()) {
            draft.set()
                    .targets()
                    .forEach(target -> Optional.ofNullable(
                                    review.preview().bases().get(target))
                            .ifPresent(base -> expected.put(target, base.revision())));
        }
        Terms terms = commit.terms().orCommented(draft.set().title());
        return new Command(owner, draft.set().operations(), expected, terms)
                .with(terms.dryRun() ? List.of() : List.of(RecordChange.remove(draft.record())))
                .withLineages(draft.set().lineages())
                .awaiting(commit.confirmation());
    }
}
