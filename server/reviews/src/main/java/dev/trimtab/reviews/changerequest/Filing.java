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
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest.Decision;
import dev.trimtab.reviews.changerequest.ChangeRequest.Draft;
import dev.trimtab.reviews.changerequest.ChangeRequest.Status;
import dev.trimtab.reviews.changerequest.ChangeRequests.View;
import dev.trimtab.reviews.changerequest.RequestStore.Stored;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.reviews.changeset.ConflictsException;
import dev.trimtab.reviews.changeset.Review;
import dev.trimtab.reviews.changeset.SubmittedSets;
import dev.trimtab.reviews.changeset.SubmittedSets.Submitted;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes change requests, and lets an approved change pass. Thread-safe. */
public final class Filing {
    private final Kernel kernel;
    private final ChangeSets changeSets;
    private final RequestStore requests;

    Filing(Kernel kernel, ChangeSets changeSets, RequestStore requests) {
        this.kernel = kernel;
        this.changeSets = changeSets;
        this.requests = requests;
    }

    /** Lets a change pass with an approval of exactly its difference, which it uses up; diverts any other. A dry run uses none. */
    public Verdict admit(
            Write write,
            Difference difference,
            SortedMap<String, Set<String>> rules,
            Map<TargetId, Set<String>> concerned) {
        var needed = new Referral(this, difference, rules, concerned, List.of());
        Command command = write.command();
        return approvals(command.principal(), needed)
                .filter(_ -> !command.dryRun())
                .findFirst()
                .<Verdict>map(one -> new Verdict.Allow(use(one, write)))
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
            if (requests.replace(approval, unused.committedAt(kernel.clock().instant()))) {
                return () -> requests.find(unused.id()).ifPresent(used -> requests.replace(used, unused));
            }
        }
        String comment = Ascii.truncate("Call the action " + call.action(), ChangeRequests.COMMENT_MAX, "...");
        throw call.requestsApproval()
                ? Referral.waiting(file(call.principal(), comment, needed, null).request())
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

    /** It replaces the author's earlier ones for the same leaves and targets; an equal one stays as it is. Returns its id. */
    synchronized String submit(Command command, List<Operation> operations) {
        SubmittedSets sets = changeSets.submitted();
        String author = command.principal().subject();
        ChangeSet set = sets.prepare(command.principal(), command.comment(), operations);
        for (Submitted earlier : sets.of(author)) {
            if (earlier.set().hasSameChanges(set)) {
                return earlier.set().id();
            }
            if (set.supersedes(earlier.set())) {
                requests.remove(requests.stored(earlier));
            }
        }
        requests.makeRoom(author, set.bytes(), true);
        sets.add(author, set);
        return set.id();
    }

    /** The change set goes too, also if the change comes another way. */
    private List<RecordChange> use(Stored approval, Write write) {
        List<RecordChange> records = new ArrayList<>();
        records.add(approval.replacedBy(approval.request().committedAt(write.time())));
        requests.draft(approval.request())
                .filter(draft -> write.command().records().stream()
                        .noneMatch(own -> own.key().equals(draft.key())))
                .ifPresent(draft -> records.add(RecordChange.remove(draft)));
        return records;
    }

    /** What a change needs; empty if no rule is about it. Throws whatever refuses it: nobody is asked to approve that. */
    private Optional<Referral> examine(Principal author, List<Operation> operations) {
        return Referral.among(kernel.transactions()
                .commit(new Command(author, operations).asDryRun())
                .objections());
    }

    /** Asks for the approval of what a change set changes now. An open request for the same difference is returned as it is. */
    public View request(Principal author, String changeSet, String comment) {
        return request(author, changeSet, comment, false);
    }

    /** Asks for the approval of a command. It is kept as a change set, unless that would make another difference. */
    public View request(Command command) {
        return ofUndoAlone(command)
                .map(needed -> file(command.principal(), command.comment(), needed, null))
                .map(stored -> new View(stored.request(), stored.status(), false, true))
                .orElseGet(() -> requestAsChangeSet(command));
    }

    /** Services tell an undo from its operations: only the undo gives adopted values back, for example. */
    private Optional<Referral> ofUndoAlone(Command command) {
        return !command.is(Trait.UNDO)
                ? Optional.empty()
                : Referral.among(
                                kernel.transactions().commit(command.asDryRun()).objections())
                        .filter(undo -> undo.difference().changes().values().stream()
                                        .anyMatch(change -> change.requested().isPresent())
                                && !isSameAsPlain(command, undo));
    }

    private boolean isSameAsPlain(Command command, Referral undo) {
        if (command.undone().values().stream()
                .anyMatch(change -> !change.sharesBefore().isEmpty())) {
            return false;
        }
        try {
            return examine(command.principal(), command.operations())
                    .filter(plain ->
                            plain.difference().digest().equals(undo.difference().digest()))
                    .isPresent();
        } catch (FailureException _) {
            return false;
        }
    }

    private View requestAsChangeSet(Command command) {
        Principal author = command.principal();
        ChangeSets sets = changeSets;
        String comment = command.comment();
        String id = sets.create(author, ChangeSet.titleOf(comment)).id();
        boolean isUsed = false;
        try {
            sets.add(
                    author,
                    id,
                    command.operations().stream()
                            .filter(operation -> !(operation instanceof Operation.Require))
                            .toList());
            if (command.is(Trait.UNDO)) {
                kernel.transactions().commit(command.asDryRun()); // fails if an erasure has missed the change set
            }
            View view = request(author, id, comment, true);
            Draft draft = view.request().draft();
            isUsed = draft != null && draft.id().equals(id);
            return view;
        } finally {
            if (!isUsed) {
                sets.discard(author, id);
            }
        }
    }

    private View request(Principal author, String changeSet, String comment, boolean isTemporary) {
        ChangeRequests.checkComment(comment);
        // The version comes first: after an edit in between, the request is outdated.
        long version = changeSets
                .stored(author.subject(), changeSet)
                .map(StoredRecord::version)
                .orElse(0L);
        Review review = changeSets.review(author, changeSet);
        if (!review.conflicts().isEmpty()) {
            throw new ConflictsException(review.conflicts());
        }
        Referral needed = examine(author, review.set().operations())
                .orElseThrow(() -> ChangeRequests.precondition(
                        "no rule is about change set " + changeSet + "; it can be committed"));
        Stored stored = file(
                author,
                comment.isEmpty() ? review.set().title() : comment,
                needed,
                new Draft(changeSet, version, isTemporary));
        return new View(stored.request(), stored.status(), false, true);
    }

    private synchronized Stored file(Principal author, String comment, Referral needed, @Nullable Draft draft) {
        Optional<Stored> open =
                same(author, needed).filter(one -> one.status().isOpen()).findFirst();
        if (open.isPresent()) {
            return open.get();
        }
        Difference difference = needed.difference();
        var request = new ChangeRequest(
                ChangeSet.newId(),
                author.subject(),
                RequestAccess.isPerson(author),
                comment,
                kernel.clock().instant(),
                difference.digest(),
                !difference.guesses().isEmpty(),
                difference.ownTargets().stream().map(TargetId::value).toList(),
                needed.rules(),
                draft,
                List.of(),
                null,
                needed.outputs());
        requests.add(request, difference.changes());
        return requests.find(request.id()).orElseThrow(() -> ChangeRequests.notFound(request.id()));
    }

    /** The author's requests for this difference under these rules. */
    private Stream<Stored> same(Principal author, Referral needed) {
        String digest = needed.difference().digest();
        return requests.ofApproval().stream()
                .filter(one -> one.request().madeBy(author)
                        && one.request().digest().equals(digest)
                        && one.request().needs().equals(needed.rules()));
    }

    /** Git and workflows cannot ask, so their request is made here. They send the change again until it is decided. */
    FailureException refusal(Principal author, String comment, Referral needed, boolean isWhole) {
        Optional<Stored> known = same(author, needed)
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
            return refusal(needed, way(author, needed), "", Duration.ZERO);
        }
        try {
            return refusal(needed, file(author, comment, needed, null));
        } catch (FailureException e) {
            return e.failure() instanceof Failure.FailedPrecondition(String why, var _)
                    ? refusal(needed, "it could not be requested: " + why, "", Duration.ZERO)
                    : e;
        }
    }

    private String way(Principal author, Referral needed) {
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

    /** Asks for the approval of all of a command of Git, also of its targets that need none. Gives what its author is told. */
    public Optional<Failure.ApprovalRequired> requestWhole(Command command) {
        return examine(command.principal(), command.operations())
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
}
