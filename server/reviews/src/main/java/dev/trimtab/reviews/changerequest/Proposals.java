package dev.trimtab.reviews.changerequest;

import com.google.common.base.Ascii;
import com.google.common.collect.Maps;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Diversion;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.EditOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.RequestStore.Stored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Diverts a proposal to those who may make its change, and admits their commit of exactly that difference. Thread-safe. See ADR 132. */
public final class Proposals implements AdmissionCheck {
    private static final String WRITER = "a person who may make this change";

    private final Kernel kernel;
    private final RequestStore requests;
    private final RequestAccess access;
    private final Filing filing;

    Proposals(Kernel kernel, RequestStore requests, RequestAccess access, Filing filing) {
        this.kernel = kernel;
        this.requests = requests;
        this.access = access;
        this.filing = filing;
    }

    private record ToWriters(Filing filing, Difference difference) implements Diversion {
        @Override
        public String describe() {
            return "the change becomes a change request, and waits for " + WRITER;
        }

        @Override
        public FailureException carryOut(Command command) {
            ChangeRequest request = filing.propose(command).request();
            return waiting(
                    request,
                    "nothing is changed yet: the change is proposed as change request " + request.id()
                            + ", and waits for "
                            + missing(request)
                            + ". Whoever commits it chooses whether to wait for the backends, and to undo it if they refuse");
        }
    }

    /** The difference of a proposal, among the objections to a dry run. */
    static Optional<Difference> among(List<Objection> objections) {
        return objections.stream()
                .flatMap(one -> Stream.ofNullable(
                        one instanceof Objection.Diverted(var _, ToWriters proposed) ? proposed.difference() : null))
                .findFirst();
    }

    /** Whether a command commits a proposal. The automatic undo of that commit has the same principal. */
    static boolean isCommit(Command command) {
        return command.principal().proposal() != null && command.is(Trait.INTERACTIVE);
    }

    /** The operations that make a proposal's difference, and how each target's change came about. They have its secrets. */
    public record Change(List<Operation> operations, Map<TargetId, Lineage> lineages) {}

    /** Refuses whoever may not make the change, without its paths: they would tell an author which guess was wrong. */
    public Change change(Principal committer, ChangeRequest request) {
        if (requests.find(request.id())
                .filter(one -> access.isWriterOfProposal(committer, one))
                .isEmpty()) {
            throw new Failure.Denied(committer.subject() + " may not commit change request " + request.id()
                            + ": that needs the right to make its change")
                    .asException();
        }
        Map<TargetId, TargetChange> changes = requests.changes(request);
        Map<TargetId, Lineage> lineages = new HashMap<>(Maps.transformValues(changes, TargetChange::lineage));
        request.unchanged().forEach(target -> lineages.putIfAbsent(new TargetId(target), Lineage.NONE));
        return new Change(
                changes.entrySet().stream()
                        .flatMap(one -> operations(one.getKey(), one.getValue()))
                        .toList(),
                lineages);
    }

    /** The server derives a migration and the output of services again. */
    private Stream<Operation> operations(TargetId target, TargetChange change) {
        Stream<Operation> emptying = change.migrated().filter(Migrated::isWhole).stream()
                .map(_ -> Operation.of(target, new Edit.Put(Path.ROOT, "{}", null)));
        List<Edit> edits = change.migrated().isPresent() ? change.ownEdits() : change.requestedEdits();
        Optional<TargetSnapshot> present = kernel.targets()
                .find(target)
                .map(view -> view.snapshot())
                .filter(now -> now.model().id().equals(change.model()));
        return Stream.concat(emptying, EditOperations.of(target, edits.stream(), present).stream());
    }

    /** The comment of a proposal's transaction, which names its author. */
    public static String credited(ChangeRequest request, String comment) {
        ChangeRequests.checkComment(comment);
        String credit = " (proposed by " + request.author() + " as request " + request.id() + ")";
        return (Ascii.truncate(comment, ChangeRequests.COMMENT_MAX - credit.length(), "...") + credit).strip();
    }

    @Override
    public Check place() {
        return Check.RIGHTS;
    }

    @Override
    public Verdict check(Write write) {
        if (write.command().is(Trait.PROPOSES)) {
            return divert(write);
        }
        return isCommit(write.command()) ? admit(write) : Verdict.ALLOW;
    }

    /** The refusal of a proposal that is to be a confirmed commit. */
    public static FailureException timerRefusal() {
        return ChangeRequests.precondition(
                "a change request cannot have a rollback timer. The user who commits it can start one");
    }

    private Verdict divert(Write write) {
        if (write.command().confirmation() != null) {
            throw timerRefusal();
        }
        write.parts().forEach((target, part) -> requireNoHiddenDelete(write.command(), target, part.change()));
        Difference difference = Difference.ofProposal(write, kernel.authorizer());
        return difference.targets().isEmpty() ? Verdict.ALLOW : new Verdict.Divert(new ToWriters(filing, difference));
    }

    /** A proposer often reads less than it may propose. What it reads and sends back then lacks values. */
    private void requireNoHiddenDelete(Command command, TargetId target, TargetChange change) {
        PolicyDecision reader = kernel.authorizer().decide(command.principal(), Action.READ, target);
        List<Path> hidden = change.requestedEdits().stream()
                .filter(edit -> edit instanceof Edit.Delete
                        && reader.access(edit.path()) == PolicyDecision.Access.NONE
                        && !reader.hidesKeyOf(edit.path()))
                .map(Edit::path)
                .toList();
        for (Operation operation : command.operations()) {
            if (operation instanceof Operation.Replace
                    && operation.target().equals(target)
                    && hidden.stream().anyMatch(new RulePattern(operation.path())::covers)) {
                throw new Failure.Denied("replacing " + operation.path()
                                + " would delete values that you may not read; update it instead")
                        .asException();
            }
        }
    }

    private Verdict admit(Write write) {
        Stored stored = open(write);
        ChangeRequest request = stored.request();
        if (!Difference.of(write, kernel.authorizer()).sorted(write).hasSameValues(requests.changes(request))) {
            throw outdated(request, "its values have changed since it was proposed");
        }
        return new Verdict.Allow(requests.use(stored, approved(write, stored, Map.of()), write));
    }

    /** Refuses the commit of a proposal whose approvals are not enough for the present rules. */
    void requireApprovals(Write write, Map<String, Set<String>> rules) {
        approved(write, open(write), rules);
    }

    private Stored open(Write write) {
        String id = Objects.requireNonNull(write.command().principal().proposal());
        Stored stored = requests.find(id).orElseThrow(() -> ChangeRequests.notFound(id));
        ChangeRequests.requireOpen(id, stored.status());
        return stored;
    }

    private ChangeRequest approved(Write write, Stored stored, Map<String, Set<String>> rules) {
        ChangeRequest request = access.withApprovalOfCommitter(write.command().principal(), stored, write.time());
        if (request.satisfies(rules)) {
            return request;
        }
        if (!request.needs().entrySet().containsAll(rules.entrySet())) {
            throw outdated(request, "the approval rules have changed");
        }
        throw waiting(request, "request " + request.id() + " still waits for " + missing(request));
    }

    public static FailureException outdated(ChangeRequest request, String why) {
        return ChangeRequests.precondition("change request " + request.id() + " is out of date, so " + request.author()
                + " has to propose the change again: " + why);
    }

    private static String missing(ChangeRequest request) {
        Map<String, Set<String>> rules = request.needs();
        List<String> all = new ArrayList<>();
        if (request.lacksWriter()) {
            all.add(WRITER + ", other than its author");
        }
        Maps.filterKeys(rules, request.missing()::contains)
                .forEach((rule, groups) -> all.add(Referral.approvers(rule, groups)));
        if (all.isEmpty()) {
            return request.satisfies(rules) ? "its commit" : "a second user, because a program has made the change";
        }
        return "the approval of " + String.join(", and of ", all);
    }

    private static FailureException waiting(ChangeRequest request, String message) {
        return new Failure.ApprovalRequired(
                        message, request.targets().stream().map(TargetId::new).toList(), request.id(), Duration.ZERO)
                .asException();
    }
}
