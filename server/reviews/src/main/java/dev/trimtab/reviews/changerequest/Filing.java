package dev.trimtab.reviews.changerequest;

import com.google.common.collect.Maps;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest.Draft;
import dev.trimtab.reviews.changerequest.ChangeRequest.Proposal;
import dev.trimtab.reviews.changerequest.ChangeRequests.View;
import dev.trimtab.reviews.changerequest.RequestStore.Stored;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.reviews.changeset.ConflictsException;
import dev.trimtab.reviews.changeset.Review;
import dev.trimtab.reviews.changeset.SubmittedSets;
import dev.trimtab.reviews.changeset.SubmittedSets.Submitted;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates change requests. Thread-safe. */
public final class Filing {
    private static final int DRAFT_OPERATIONS_MAX = 2500;

    private final Kernel kernel;
    private final ChangeSets changeSets;
    private final RequestStore requests;

    Filing(Kernel kernel, ChangeSets changeSets, RequestStore requests) {
        this.kernel = kernel;
        this.changeSets = changeSets;
        this.requests = requests;
    }

    /** Submits a loop's proposal. It replaces the author's earlier ones for the same leaves and targets; an equal one stays as it is. Returns its id. */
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

    /** The approval that a change needs; empty if no rule matches. Throws if the change would be refused anyway. */
    Optional<Referral> examine(Command command) {
        return Referral.among(kernel.transactions()
                .commit(new Command(command.principal(), command.operations())
                        .withLineages(command.lineages())
                        .asDryRun())
                .objections());
    }

    /** Asks for the approval of what a change set changes now. An open request for the same difference is returned in place of a new one. */
    public View request(Principal author, String changeSet, Terms terms) {
        return request(author, changeSet, terms, false);
    }

    /** Asks for the approval of a command. It is kept as a change set, unless that would make another difference, or is too large. */
    public View request(Command command) {
        return ofUndoAlone(command)
                .or(() -> ofManyTargets(command))
                .map(needed -> file(
                        command.principal(),
                        command.comment(),
                        needed.difference(),
                        needed,
                        null,
                        null,
                        command.terms()))
                .map(stored -> new View(stored.request(), stored.status(), false, true))
                .orElseGet(() -> requestAsChangeSet(command));
    }

    /** A change set of so many targets would be beyond its limits, so the author sends the change again once it is approved. */
    private Optional<Referral> ofManyTargets(Command command) {
        boolean isLarge = command.operations().size() > DRAFT_OPERATIONS_MAX
                && command.operations().stream()
                                .map(Operation::target)
                                .distinct()
                                .count()
                        > 1;
        return isLarge
                ? Referral.among(
                        kernel.transactions().commit(command.asDryRun()).objections())
                : Optional.empty();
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
        if (command.provenance().undone().values().stream()
                .anyMatch(change -> !change.sharesBefore().isEmpty())) {
            return false;
        }
        try {
            return examine(command)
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
            sets.add(id, command);
            if (command.is(Trait.UNDO)) {
                kernel.transactions().commit(command.asDryRun()); // fails if an erasure has missed the change set
            }
            View view = request(author, id, command.terms(), true);
            Draft draft = view.request().draft();
            isUsed = draft != null && draft.id().equals(id);
            return view;
        } finally {
            if (!isUsed) {
                sets.discard(author, id);
            }
        }
    }

    private View request(Principal author, String changeSet, Terms terms, boolean isTemporary) {
        String comment = terms.comment();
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
        String why = comment.isEmpty() ? review.set().title() : comment;
        var draft = new Draft(changeSet, version, isTemporary);
        Command command = new Command(author, review.set().operations(), Map.of(), terms.commented(why))
                .withLineages(review.set().lineages())
                .asDryRun();
        List<Objection> objections = kernel.transactions().commit(command).objections();
        Stored stored = propose(command, objections, draft)
                .or(() -> Referral.among(objections)
                        .map(needed -> file(author, why, needed.difference(), needed, draft, null, terms)))
                .orElseThrow(() -> ChangeRequests.precondition(
                        author.source().is(Trait.PROPOSES)
                                ? "draft " + changeSet + " changes nothing"
                                : "no approval rule applies to draft " + changeSet
                                        + ", so you can commit it without a change request"));
        return new View(stored.request(), stored.status(), false, true);
    }

    /** Files a command as a proposal. One dry run gives both its difference and the rules that it falls under. */
    Stored propose(Command command) {
        Draft draft = command.records().stream()
                .flatMap(record ->
                        ChangeSets.idOf(command.principal(), record)
                                .map(id -> new Draft(id, record.base(), false))
                                .stream())
                .findFirst()
                .orElse(null);
        if (command.records().size() > (draft == null ? 0 : 1)) {
            throw new Failure.Denied("this cannot be proposed, since it changes more than the configuration")
                    .asException();
        }
        return propose(command, kernel.transactions().commit(command.asDryRun()).objections(), draft)
                .orElseThrow(() -> ChangeRequests.precondition(
                        "somebody has just made this change, so there is nothing to propose"));
    }

    /** Empty unless the objections to a dry run make a proposal of it. */
    private Optional<Stored> propose(Command command, List<Objection> objections, @Nullable Draft draft) {
        return Proposals.among(objections)
                .map(difference -> file(
                        command.principal(),
                        command.comment(),
                        difference,
                        Referral.among(objections).orElse(null),
                        draft,
                        new Proposal(undoneBy(command), ""),
                        command.terms()));
    }

    private long undoneBy(Command command) {
        return command.provenance().undone().entrySet().stream()
                .findFirst()
                .flatMap(one -> ReverseHistory.find(
                        kernel.store(), one.getKey(), one.getValue().revision().value()))
                .map(Transaction::index)
                .orElse(0L);
    }

    Stored file(Principal author, String comment, Referral needed, @Nullable Draft draft) {
        return file(author, comment, needed.difference(), needed, draft, null, Terms.NONE);
    }

    private synchronized Stored file(
            Principal author,
            String comment,
            Difference difference,
            @Nullable Referral needed,
            @Nullable Draft draft,
            @Nullable Proposal proposal,
            Terms terms) {
        SortedMap<String, Set<String>> rules = needed == null ? Collections.emptySortedMap() : needed.rules();
        Optional<Stored> open = same(author, difference, rules, proposal != null)
                .filter(one -> one.status().isOpen())
                .findFirst();
        if (open.isPresent()) {
            Stored earlier = open.get();
            if (!terms.noOverwrite() || earlier.request().noOverwrite()) {
                return earlier;
            }
            String id = earlier.request().id();
            return requests.replace(earlier, earlier.request().withNoOverwrite())
                    ? requests.find(id).orElseThrow(() -> ChangeRequests.notFound(id))
                    : file(author, comment, difference, needed, draft, proposal, terms);
        }

        var request = new ChangeRequest(
                ChangeSet.newId(),
                author.subject(),
                author.actor().account(),
                author.isPerson(),
                comment,
                kernel.clock().instant(),
                difference.digest(),
                !difference.guesses().isEmpty(),
                difference.ownTargets().stream().map(TargetId::value).toList(),
                rules,
                draft,
                List.of(),
                null,
                needed == null ? Map.of() : needed.outputs(),
                proposal,
                difference.unchanged().stream().map(TargetId::value).sorted().toList(),
                terms.noOverwrite());
        requests.add(
                request,
                Maps.transformValues(
                        difference.changes(),
                        change -> change.with(change.lineage().with(terms.consent(), false))));
        return requests.find(request.id()).orElseThrow(() -> ChangeRequests.notFound(request.id()));
    }

    /** The author's requests for this difference under these rules. */
    Stream<Stored> same(Principal author, Difference difference, Map<String, Set<String>> rules, boolean isProposal) {
        String digest = difference.digest();
        return requests.ofApproval().stream()
                .filter(one -> one.request().madeBy(author)
                        && one.request().digest().equals(digest)
                        && one.request().needs().equals(rules)
                        && (one.request().proposal() != null) == isProposal);
    }
}
