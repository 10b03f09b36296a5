package dev.trimtab.reviews.changerequest;

import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequest.Draft;
import dev.trimtab.reviews.changerequest.ChangeRequests.View;
import dev.trimtab.reviews.changerequest.RequestStore.Stored;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.reviews.changeset.ConflictsException;
import dev.trimtab.reviews.changeset.Review;
import dev.trimtab.reviews.changeset.SubmittedSets;
import dev.trimtab.reviews.changeset.SubmittedSets.Submitted;
import java.util.List;
import java.util.Optional;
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

    /** Submits a proposal. It replaces the author's earlier ones for the same leaves and targets; an equal one stays as it is. Returns its id. */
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
    Optional<Referral> examine(Principal author, List<Operation> operations) {
        return Referral.among(kernel.transactions()
                .commit(new Command(author, operations).asDryRun())
                .objections());
    }

    /** Asks for the approval of what a change set changes now. An open request for the same difference is returned as it is. */
    public View request(Principal author, String changeSet, String comment) {
        return request(author, changeSet, comment, false);
    }

    /** Asks for the approval of a command. It is kept as a change set, unless that would make another difference, or is too large. */
    public View request(Command command) {
        return ofUndoAlone(command)
                .or(() -> ofManyTargets(command))
                .map(needed -> file(command.principal(), command.comment(), needed, null))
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
            sets.add(id, command);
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

    synchronized Stored file(Principal author, String comment, Referral needed, @Nullable Draft draft) {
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
    Stream<Stored> same(Principal author, Referral needed) {
        String digest = needed.difference().digest();
        return requests.ofApproval().stream()
                .filter(one -> one.request().madeBy(author)
                        && one.request().digest().equals(digest)
                        && one.request().needs().equals(needed.rules()));
    }
}
