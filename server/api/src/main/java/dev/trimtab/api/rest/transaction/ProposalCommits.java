package dev.trimtab.api.rest.transaction;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.reviews.changerequest.ChangeRequest;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.ChangeRequests.View;
import dev.trimtab.reviews.changerequest.Proposals;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Commits a proposal in its reviewer's name. */
record ProposalCommits(ChangeRequests requests, Changes changes) {
    private static final WriteOptions DRY_RUN = new WriteOptions(
            "", "", true, false, false, Optional.empty(), false, false, Consent.NONE, null, () -> false);

    void commit(Call<?> call, View view) {
        ChangeRequest request = view.request();
        Principal principal = call.principal();
        WriteOptions given = changes.options(call);
        if (!changes.isKeyUsed(principal, given)) {
            ChangeRequests.requireOpen(request.id(), view.status());
        }
        WriteOptions options = given.commented(
                        Proposals.credited(request, ChangeSetResource.comment(call, given, request.comment())))
                .allowing(requests.consent(request))
                .orNoOverwrite(request.noOverwrite());
        try {
            changes.answerWithTransaction(call, make(principal, request, options), options);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.ApprovalRequired && !options.dryRun()) {
                requests.countCommitAsApproval(principal, view);
            }
            throw e;
        }
    }

    /** Why the commit of a proposal would fail now, although it has its approvals. */
    Optional<String> obstacle(Principal principal, ChangeRequest request) {
        try {
            make(principal, request, DRY_RUN);
            return Optional.empty();
        } catch (FailureException e) {
            return Optional.of(e.failure().message());
        }
    }

    private CommitResult make(Principal principal, ChangeRequest request, WriteOptions options) {
        Principal committer = principal.committing(request.id());
        Proposals.Change change = requests.proposals().change(committer, request);
        long undoes = Objects.requireNonNull(request.proposal()).undoes();
        try {
            return undoes > 0
                    ? changes.rollBack(committer, undoes, options)
                    : changes.commit(
                            new Changes.Request(committer, change.operations(), Map.of(), options), change.lineages());
        } catch (FailureException e) {
            throw e.failure() instanceof Failure.Invalid
                    ? Proposals.outdated(request, e.failure().message())
                    : e;
        }
    }
}
