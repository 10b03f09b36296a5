package dev.trimtab.changes;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Terms;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.reviews.changerequest.ChangeRequest;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.ChangeRequests.View;
import dev.trimtab.reviews.changerequest.Proposals;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Commits change requests: a draft in the name of its author or its reviewer, and a proposal in the name of a writer. Thread-safe. */
public final class RequestCommits {
    private final ChangeRequests requests;
    private final Resolver resolver;
    private final Commits commits;
    private final Drafts drafts;

    RequestCommits(ChangeRequests requests, Resolver resolver, Commits commits, Drafts drafts) {
        this.requests = requests;
        this.resolver = resolver;
        this.commits = commits;
        this.drafts = drafts;
    }

    Answer commit(Change given, What.Request wanted) {
        Principal principal = given.principal();
        View view = requests.require(principal, wanted.id());
        ChangeRequest request = view.request();
        Terms terms = given.terms()
                .orCommented(request.comment())
                .allowing(requests.consent(request))
                .withNoOverwrite(given.terms().noOverwrite() || request.noOverwrite());
        if (request.proposal() == null) {
            var draft = new What.Draft(draftOf(principal, view), wanted.force());
            return drafts.commit(new Change(principal, draft, given.options().on(terms)), draft);
        }
        if (resolver.earlier(given).isEmpty()) {
            ChangeRequests.requireOpen(request.id(), view.status());
        }
        Options options = given.options().on(terms.commented(Proposals.credited(request, terms.comment())));
        try {
            return new Answer(given, proposal(principal, request, options));
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.ApprovalRequired && !given.isDryRun()) {
                requests.countCommitAsApproval(principal, view);
            }
            throw e;
        }
    }

    /** Returns the id of a request's draft, or says who commits the request and how. */
    private static String draftOf(Principal principal, View view) {
        ChangeRequest request = view.request();
        ChangeRequest.Draft draft = request.draft();
        if (request.reviewerCommits() && !view.mayDecide()) {
            throw new Failure.FailedPrecondition(
                            "a reviewer of " + request.author() + " commits request " + request.id())
                    .asException();
        }
        if (draft == null || !(request.reviewerCommits() || request.author().equals(principal.subject()))) {
            throw new Failure.FailedPrecondition(request.author() + (request.callsAction() ? " uses" : " commits")
                            + " request " + request.id()
                            + (view.status() == ChangeRequest.Status.APPROVED ? "" : " once it is approved")
                            + (draft == null ? ", by sending the same " + request.noun() + " again" : ""))
                    .asException();
        }
        return draft.id();
    }

    /** Says why the commit of a proposal would fail now, although it has its approvals. */
    public Optional<String> obstacle(Principal principal, ChangeRequest request) {
        try {
            var _ = proposal(principal, request, Options.of(Terms.NONE.asDryRun(), new How.AtOnce(false)));
            return Optional.empty();
        } catch (FailureException e) {
            return Optional.of(e.failure().message());
        }
    }

    private CommitResult proposal(Principal principal, ChangeRequest request, Options options) {
        Principal committer = principal.committing(request.id());
        Proposals.Change proposed = requests.proposals().change(committer, request);
        var change = new Change(committer, proposed.operations(), options);
        long undoes = Objects.requireNonNull(request.proposal()).undoes();
        try {
            return undoes > 0
                    ? commits.undo(change, undoes)
                    : commits.commit(
                            change,
                            change.command(proposed.operations(), Map.of()).withLineages(proposed.lineages()));
        } catch (FailureException e) {
            throw e.failure() instanceof Failure.Invalid
                    ? Proposals.outdated(request, e.failure().message())
                    : e;
        }
    }
}
