package dev.trimtab.reviews.changerequest;

import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.Call;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest.Decision;
import dev.trimtab.reviews.changerequest.ChangeRequest.Status;
import dev.trimtab.reviews.changerequest.RequestStore.Stored;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Admits a change or a call that has an approval, and diverts or refuses any other. Thread-safe. */
public final class ApprovalGate {
    private final Kernel kernel;
    private final RequestStore requests;
    private final Filing filing;
    private final Proposals proposals;

    ApprovalGate(Kernel kernel, RequestStore requests, Filing filing, Proposals proposals) {
        this.kernel = kernel;
        this.requests = requests;
        this.filing = filing;
        this.proposals = proposals;
    }

    /** Lets a change pass with an approval of exactly its difference, which it uses up; diverts any other. A dry run uses none. */
    public Verdict admit(
            Write write,
            Difference difference,
            SortedMap<String, Set<String>> rules,
            Map<TargetId, Set<String>> concerned) {
        if (Proposals.isCommit(write.command())) {
            proposals.requireApprovals(write, rules);
            return Verdict.ALLOW;
        }
        var needed = new Referral(this, difference, rules, concerned, List.of());
        Command command = write.command();
        return approvals(command.principal(), needed)
                .filter(_ -> !command.dryRun() && !command.is(Trait.PROPOSES))
                .findFirst()
                .<Verdict>map(one -> new Verdict.Allow(requests.use(one, one.request(), write)))
                .orElseGet(() -> new Verdict.Divert(needed));
    }

    private Stream<Stored> approvals(Principal author, Referral needed) {
        String digest = needed.difference().digest();
        return requests.ofApproval().stream()
                .filter(one -> one.status() == Status.APPROVED && one.request().madeBy(author))
                .filter(one ->
                        one.request().digest().equals(digest) && one.request().satisfies(needed.rules()));
    }

    /** Lets a call pass with an approval of exactly its action and input, and refuses any other. Returns how to give the approval back. */
    public Runnable admit(Call call, SortedMap<String, Set<String>> rules) {
        var needed = new Referral(this, Difference.of(call), rules, Map.of(call.target(), rules.keySet()), List.of());
        for (Stored approval : approvals(call.principal(), needed).toList()) {
            ChangeRequest unused = approval.request();
            if (requests.replace(
                    approval,
                    unused.committedBy(call.principal(), kernel.clock().instant()))) {
                return () -> requests.find(unused.id()).ifPresent(used -> requests.replace(used, unused));
            }
        }
        String comment = Ascii.truncate("Call the action " + call.action(), ChangeRequests.COMMENT_MAX, "...");
        throw call.requestsApproval()
                ? Referral.waiting(filing.file(call.principal(), comment, needed, null)
                                .request())
                        .asException()
                : refusal(call.principal(), comment, needed, false);
    }

    /**
     * Diverts a change to its author's reviewers, one of whom commits it.
     *
     * @param operations one for each leaf
     */
    public Verdict refer(Write write, List<Operation> operations) {
        Difference difference = Difference.of(write, kernel.authorizer());
        return new Verdict.Divert(new Referral(
                this,
                difference,
                Collections.emptySortedMap(),
                Maps.toMap(difference.targets(), _ -> Set.of()),
                operations));
    }

    /** Git and workflows cannot ask, so their request is made here. They send the change again until it is decided. */
    FailureException refusal(Principal author, String comment, Referral needed, boolean isWhole) {
        Optional<Stored> known = filing.same(author, needed.difference(), needed.rules(), false)
                .takeWhile(one -> one.status() != Status.COMMITTED) // a later approval has settled what came before
                .filter(one -> one.status().isOpen() || one.status() == Status.REJECTED)
                .findFirst();
        if (known.isPresent()) {
            return refusal(needed, known.get());
        }
        boolean isGit = author.source().is(Trait.FROM_FILES);
        if (isGit
                && !isWhole
                && needed.outputs().isEmpty()
                && needed.targets().size() < needed.difference().ownTargets().size()) {
            return refusal(
                    needed, "it is not requested yet", "", Duration.ZERO); // the other targets may go on without it
        }
        if (!author.source().is(Trait.REQUESTS_APPROVAL)) {
            return refusal(needed, hint(author, needed), "", Duration.ZERO);
        }
        try {
            return refusal(needed, filing.file(author, comment, needed, null));
        } catch (FailureException e) {
            return e.failure() instanceof Failure.FailedPrecondition(String why, var _)
                    ? refusal(needed, "it could not be requested: " + why, "", Duration.ZERO)
                    : e;
        }
    }

    private String hint(Principal author, Referral needed) {
        String other = requests.ofApproval().stream()
                .filter(one -> one.status() == Status.APPROVED && one.request().madeBy(author))
                .filter(one ->
                        one.request().noun().equals(needed.difference().noun()) && isAbout(one.request(), needed))
                .findFirst()
                .map(one -> "request " + one.request().id()
                        + (one.request().callsAction()
                                ? " was approved for another action or input; "
                                : " was approved for another difference, or the values or rules have changed since; "))
                .orElse("");
        return other
                + "ask for it in the portal, with --request-approval, or with the REST header 'Prefer: request-approval'";
    }

    private static boolean isAbout(ChangeRequest request, Referral needed) {
        return needed.targets().stream()
                .map(TargetId::value)
                .anyMatch(target ->
                        request.targets().contains(target) || request.outputs().containsKey(target));
    }

    /** Asks for the approval of all of a command of Git, also of its targets that need none. Returns the refusal for its author. */
    public Optional<Failure.ApprovalRequired> requestWhole(Command command) {
        return filing.examine(command)
                .map(needed -> refusal(command.principal(), command.comment(), needed, true)
                        .failure())
                .filter(Failure.ApprovalRequired.class::isInstance)
                .map(Failure.ApprovalRequired.class::cast);
    }

    private FailureException refusal(Referral needed, Stored known) {
        ChangeRequest request = known.request();
        Decision rejection = request.rejection().orElse(null);
        if (rejection != null) {
            String why = rejection.comment().isEmpty() ? "" : ": " + rejection.comment();
            return refusal(needed, rejection.by() + " has rejected request " + request.id() + why, "", Duration.ZERO);
        }
        // The longer it has waited, the less often it is tried: each try is a line of the audit log.
        long seconds =
                Duration.between(request.created(), kernel.clock().instant()).toSeconds() / 4;
        return refusal(needed, Referral.waits(request), request.id(), Duration.ofSeconds(Math.clamp(seconds, 1, 60)));
    }

    private static FailureException refusal(Referral needed, String state, String request, Duration retryAfter) {
        return new Failure.ApprovalRequired(
                        Referral.needs(needed.difference().noun(), needed.rules()) + "; " + state,
                        needed.targets(),
                        request,
                        retryAfter)
                .asException();
    }

    Filing filing() {
        return filing;
    }
}
