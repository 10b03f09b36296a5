package dev.trimtab.core.approval;

import com.google.common.collect.MapMaker;
import dev.trimtab.core.approval.ApprovalRequest.Status;
import dev.trimtab.core.approval.Requests.Stored;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.WriteCheck;
import dev.trimtab.core.catalog.DenyCheck;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.target.SystemSection;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.Canonicalization;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Lets a change at a protected place pass only with an approval of exactly its difference, which it uses up. Thread-safe. */
final class ApprovalCheck implements WriteCheck {
    private final SystemSection<List<ApprovalRule>> section;
    private final Targets targets;
    private final Models models;
    private final Authorizer authorizer;
    private final Requests requests;
    private final BiFunction<Command, Needed, FailureException> onRefusal;
    /** The dry runs that {@link #examine} makes, by identity. */
    private final Set<Command> examined =
            Collections.newSetFromMap(new MapMaker().weakKeys().makeMap());

    /** Ends the build of a change that lacks an approval. What the caller is told is decided on the caller's thread. */
    static final class Needed extends FailureException {
        private static final long serialVersionUID = 1;
        final transient Difference difference;
        final transient SortedMap<String, Set<String>> rules;
        final transient List<TargetId> targets;

        Needed(Difference difference, SortedMap<String, Set<String>> rules, List<TargetId> targets) {
            super(new Failure.FailedPrecondition("the change needs approval"));
            this.difference = difference;
            this.rules = rules;
            this.targets = targets;
        }
    }

    ApprovalCheck(
            SystemSection<List<ApprovalRule>> section,
            Approvals.Services services,
            Requests requests,
            BiFunction<Command, Needed, FailureException> onRefusal) {
        this.section = section;
        this.targets = services.targets();
        this.models = services.models();
        this.authorizer = services.authorizer();
        this.requests = requests;
        this.onRefusal = onRefusal;
    }

    /** What a dry run needs; empty if no rule is about it. Throws whatever else refuses it. */
    Optional<Needed> examine(Command dryRun, TransactionService transactions) {
        examined.add(dryRun);
        try {
            transactions.commit(dryRun);
            return Optional.empty();
        } catch (Needed needed) {
            return Optional.of(needed);
        }
    }

    @Override
    public List<RecordChange> check(Write write) {
        List<ApprovalRule> rules = section.in(write.system());
        validate(write, rules);
        Command command = write.command();
        if (rules.isEmpty() || isExempt(command) || !isNear(write.named(), rules)) {
            return List.of();
        }
        Difference difference = Difference.of(write, targets, authorizer);
        SortedMap<String, Set<String>> needed = new TreeMap<>();
        SortedSet<TargetId> concerned = new TreeSet<>();
        for (TargetId target : difference.targets()) {
            rules.stream().filter(rule -> difference.isAt(rule, target)).forEach(rule -> {
                needed.put(rule.name(), rule.groups());
                concerned.add(target);
            });
        }
        if (needed.isEmpty()) {
            return List.of();
        }
        var refusal = new Needed(difference.sorted(write), needed, List.copyOf(concerned));
        return approval(command, refusal).map(one -> use(one, write)).orElseThrow(() -> refusal);
    }

    /** A dry run passes, so that people can see a difference before they ask for its approval. */
    private boolean isExempt(Command command) {
        return command.undo() == Command.Undo.AUTOMATIC
                || Canonicalization.isBy(command.principal())
                || (command.dryRun() && !examined.contains(command));
    }

    /** Whether a change of these targets may need approval. One of {@code system} can remove or migrate any other. */
    boolean hasRuleFor(Set<TargetId> named) {
        return isNear(named, section.in(targets));
    }

    private static boolean isNear(Set<TargetId> named, List<ApprovalRule> rules) {
        return named.stream()
                .anyMatch(target ->
                        rules.stream().anyMatch(rule -> !rule.places(target).isEmpty()));
    }

    private Optional<Stored> approval(Command command, Needed needed) {
        String digest = needed.difference.digest();
        return requests.all().stream()
                .filter(one -> !command.dryRun() && one.status() == Status.APPROVED)
                .filter(one -> one.request().author().equals(command.principal().subject()))
                .filter(one ->
                        one.request().digest().equals(digest) && one.request().satisfies(needed.rules))
                .findFirst();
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

    @Override
    public FailureException refused(Command command, FailureException refusal) {
        return refusal instanceof Needed needed && !command.dryRun() ? onRefusal.apply(command, needed) : refusal;
    }

    /** Whoever writes a rule believes that something is protected, so a new path must be in a model of its targets. */
    private void validate(Write write, List<ApprovalRule> before) {
        Candidate.Part system = write.parts().get(TargetId.SYSTEM);
        if (system == null) {
            return;
        }
        List<Violation> violations = new ArrayList<>();
        for (ApprovalRule rule : section.in(system.tip().getRootNode().dataAfter())) {
            for (Path path : before.contains(rule) ? List.<Path>of() : rule.paths()) {
                if (modelsOf(rule, write)
                        .noneMatch(model -> DenyCheck.matches(model.root(), path.elements())
                                .findAny()
                                .isPresent())) {
                    violations.add(new Violation(
                            rule.entry().child("path"),
                            "approval",
                            path.toString(),
                            "'" + path
                                    + "' matches nothing in the models of the rule's targets; check its names and keys",
                            "rule-without-effect"));
                }
            }
        }
        if (!violations.isEmpty()) {
            throw new MistakesException(
                    List.of(new Mistake(0, TargetId.SYSTEM, new Failure.Invalid(TargetId.SYSTEM, violations))));
        }
    }

    /** Every model, where the targets are not all known yet. */
    private Stream<LoadedModel> modelsOf(ApprovalRule rule, Write write) {
        List<Optional<LoadedModel>> named = rule.targets().stream()
                .map(target -> write.model(new TargetId(target), targets))
                .toList();
        boolean isOpen = rule.isForAllTargets() || named.contains(Optional.<LoadedModel>empty());
        return Stream.concat(
                        named.stream().flatMap(Optional::stream),
                        models.all().stream()
                                .map(ServedModel::model)
                                .filter(model -> isOpen && !model.id().equals(SystemModel.ID)))
                .distinct();
    }
}
