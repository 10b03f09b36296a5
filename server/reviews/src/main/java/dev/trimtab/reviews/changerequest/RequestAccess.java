package dev.trimtab.reviews.changerequest;

import com.google.common.base.Suppliers;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest.Decision;
import dev.trimtab.reviews.changerequest.ChangeRequest.Proposal;
import dev.trimtab.reviews.changerequest.ChangeRequest.Status;
import dev.trimtab.reviews.changerequest.ChangeRequests.View;
import dev.trimtab.reviews.changerequest.RequestStore.Stored;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rights to see and decide a change request. Its author sees it, and so does anyone who may read all of its difference except the
 * output of services.
 */
record RequestAccess(Authorizer authorizer, RequestStore requests, ChangeRequests.Reviewers reviewers) {

    /** Empty if the request does not exist for this principal. */
    Optional<View> view(Principal principal, Stored stored) {
        ChangeRequest request = stored.request();
        boolean isEnded = stored.status() == Status.COMMITTED;
        if (request.madeBy(principal) && knowsTargets(principal, request)) {
            return Optional.of(
                    new View(request, stored.status(), false, !isEnded && stored.status() != Status.REJECTED));
        }
        if (!mayDoAll(principal, Action.READ, stored)) {
            return Optional.empty();
        }
        boolean isReviewer = request.reviewerCommits()
                ? reviewers
                        .of(request.author())
                        .filter(all -> all.test(principal))
                        .isPresent()
                : principal.isPerson()
                        && (!groups(principal, stored).isEmpty() || isWriterOfProposal(principal, stored));
        boolean standsIn = !request.reviewerCommits()
                && principal.isPerson()
                && !request.isByPerson()
                && mayDoAll(principal, Action.WRITE, stored);
        return Optional.of(new View(
                request,
                stored.status(),
                stored.status().isOpen() && (isReviewer || standsIn),
                !isEnded && isReviewer && !request.isByPerson()));
    }

    /** The name may be that of a removed account, or of a namesake with fewer rights. */
    private boolean knowsTargets(Principal principal, ChangeRequest request) {
        return request.targets().stream()
                .map(TargetId::new)
                .allMatch(target -> Stream.of(Action.READ, Action.WRITE, Action.PROPOSE)
                        .anyMatch(action ->
                                authorizer.decide(principal, action, target).allowsAnything()));
    }

    private boolean mayDoAll(Principal principal, Action action, Stored stored) {
        return mayDoAll(
                principal,
                action,
                stored,
                stored.request().targets().stream().map(TargetId::new).toList());
    }

    private boolean mayDoAll(Principal principal, Action action, Stored stored, List<TargetId> targets) {
        Supplier<Map<TargetId, List<Path>>> places = Suppliers.memoize(() -> requests.places(stored));
        return targets.stream().allMatch(target -> {
            PolicyDecision decision = authorizer.decide(principal, action, target);
            return decision.isEverything()
                    || (decision.allowsAnything()
                            && places.get().containsKey(target)
                            && places.get().getOrDefault(target, List.of()).stream()
                                    .allMatch(path -> decision.allows(Annotations.governed(path))));
        });
    }

    /** The approver groups of a request that a principal is in, and whose rules protect no output that is hidden from them. */
    Set<String> groups(Principal principal, Stored stored) {
        return stored.request().needs().values().stream()
                .flatMap(Set::stream)
                .filter(principal.groups()::contains)
                .filter(group -> mayDoAll(
                        principal, Action.READ, stored, stored.request().outputsFor(group)))
                .collect(Collectors.toSet());
    }

    Decision decision(Principal principal, Stored stored, boolean approves, Instant time, String comment) {
        return new Decision(
                principal.subject(),
                principal.actor().account(),
                approves,
                time,
                comment,
                groups(principal, stored),
                isWriterOfProposal(principal, stored));
    }

    boolean isWriterOfProposal(Principal principal, Stored stored) {
        Proposal proposal = stored.request().proposal();
        return proposal != null
                && mayDoAll(principal, Action.WRITE, stored)
                && (proposal.undoes() == 0 || mayDoAll(principal, Action.ROLLBACK, stored));
    }

    /** A proposal at its commit, which counts as the approval of a person who may decide on it. */
    ChangeRequest withApprovalOfCommitter(Principal principal, Stored stored, Instant time) {
        ChangeRequest request = stored.request();
        String comment = request.decisions().stream()
                .filter(one -> one.actor().isSameAs(principal.actor()))
                .map(Decision::comment)
                .findFirst()
                .orElse("");
        return view(principal, stored).filter(View::mayDecide).isPresent()
                ? request.with(decision(principal, stored, true, time, comment))
                : request;
    }

    boolean mayCommit(Principal principal, Stored stored, Instant now) {
        ChangeRequest request = stored.request();
        if (request.reviewerCommits()) {
            return view(principal, stored).filter(View::mayDecide).isPresent();
        }
        return request.proposal() == null
                ? stored.status() == Status.APPROVED
                        && request.draft() != null
                        && request.author().equals(principal.subject())
                : stored.status().isOpen()
                        && isWriterOfProposal(principal, stored)
                        && withApprovalOfCommitter(principal, stored, now).satisfies(request.needs());
    }
}
