package dev.trimtab.core.admission;

import dev.trimtab.core.authz.Check;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Diversion;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Runs the checks in the order that {@link Check} declares, whenever they were added. Thread-safe. */
public final class AdmissionChain {
    private final Targets targets;
    private final List<StopValue> stopValues = new CopyOnWriteArrayList<>();
    private final Stops stops;
    private final MemoryCheck memory;
    private volatile List<AdmissionCheck> checks = List.of();

    /** The source that a change counts as, the objections to the change, and the records to commit with it if there is none. */
    public record Decision(Source source, List<RecordChange> records, List<Objection> objections) {}

    public AdmissionChain(Catalogs catalogs, Targets targets) {
        this.targets = targets;
        this.stops = new Stops(catalogs.authorizer(), stopValues, this::onlySuspends);
        add(new RulePathCheck(
                catalogs.models(), new RolePaths(catalogs.models().system().model()), this::rules, this::brokenBy));
        add(new ConnectionPathCheck());
        this.memory = new MemoryCheck(catalogs.targets());
        add(memory);
        add(new TextLengthCheck());
    }

    public MemoryCheck memory() {
        return memory;
    }

    public synchronized void extend(List<AdmissionCheck> more, List<StopValue> values) {
        more.forEach(this::add);
        stopValues.addAll(values);
    }

    /** Every later command has to pass it. */
    public synchronized void add(AdmissionCheck check) {
        checks = Stream.concat(checks.stream(), Stream.of(check))
                .sorted(Comparator.comparing(AdmissionCheck::place))
                .toList();
    }

    /** As {@link AdmissionCheck#warnings}, for all checks. */
    public Map<Path, String> warnings(@Nullable NormalizedNode system) {
        Map<Path, String> all = new LinkedHashMap<>();
        checks.forEach(check -> all.putAll(check.warnings(system)));
        return all;
    }

    /** As {@link AdmissionCheck#losses}, for all checks. */
    public Stream<Map.Entry<Path, String>> losses(TargetSnapshot before, TargetSnapshot after) {
        return checks.stream().flatMap(check -> check.losses(before, after).entrySet().stream());
    }

    /** As {@link AdmissionCheck#watches}, for any check. */
    public boolean watches(TargetId target) {
        return checks.stream().anyMatch(check -> check.watches(target));
    }

    /** As {@link AdmissionCheck#breaches}, for all checks. */
    public List<String> breaches(Principal reader, List<SnapshotChange> changes) {
        return checks.stream()
                .flatMap(check -> check.breaches(reader, changes).stream())
                .toList();
    }

    /** As {@link AdmissionCheck#impact}, for all checks. */
    public List<String> impact(SnapshotChange trees, Predicate<Path> mayRead) {
        return checks.stream()
                .filter(check -> check.knowsEffectsIn(trees.after().model().id()))
                .flatMap(check -> check.impact(trees, mayRead).stream())
                .toList();
    }

    /** As {@link AdmissionCheck#knowsEffectsIn}, for any check. */
    public boolean knowsEffectsIn(ModelId model) {
        for (AdmissionCheck check : checks) {
            if (check.knowsEffectsIn(model)) {
                return true;
            }
        }
        return false;
    }

    /** As {@link AdmissionCheck#effects}, for all checks. */
    public List<DestructiveEffect> effects(SnapshotChange trees, TargetChange change) {
        return checks.stream()
                .filter(check -> check.knowsEffectsIn(change.model()))
                .flatMap(check -> check.effects(trees, change).stream())
                .toList();
    }

    /** As {@link AdmissionCheck#onlySuspends}, for any check. */
    public boolean onlySuspends(TargetChange change) {
        return change.migrated().isEmpty()
                && checks.stream()
                        .anyMatch(check -> check.knowsEffectsIn(change.model()) && check.onlySuspends(change));
    }

    /** As {@link AdmissionCheck#suspendingWithUndo}, for all checks and the targets of a transaction. */
    public List<Operation> suspendingWithUndo(Map<TargetId, TargetChange> undone) {
        List<Operation> all = new ArrayList<>();
        undone.forEach((target, change) -> targets.find(target)
                .ifPresent(view ->
                        checks.forEach(check -> all.addAll(check.suspendingWithUndo(view.snapshot(), change)))));
        return all;
    }

    /** As {@link AdmissionCheck#goingWith}, for all checks. */
    public List<Operation> goingWith(Set<TargetId> removed) {
        return checks.stream()
                .flatMap(check -> check.goingWith(removed).stream())
                .toList();
    }

    /** As {@link AdmissionCheck#copiesOf}, for all checks. */
    public List<String> copiesOf(List<TargetId> some) {
        return checks.stream().flatMap(check -> check.copiesOf(some).stream()).toList();
    }

    /** As {@link AdmissionCheck#effectsOfUnmarking}, for all checks. */
    public List<String> effectsOfUnmarking(List<TargetId> some) {
        return checks.stream()
                .flatMap(check -> check.effectsOfUnmarking(some).stream())
                .toList();
    }

    /** As {@link AdmissionCheck#disturbedBy}, for all checks. */
    public List<String> disturbedBy(Principal reader, TargetId target, LoadedModel next) {
        return targets.findLoaded(target).stream()
                .flatMap(view ->
                        checks.stream().flatMap(check -> check.disturbedBy(reader, view.snapshot(), next).stream()))
                .map(text -> target + ": " + text)
                .toList();
    }

    /** Returns the rules that a candidate's migrations would break. The candidate need not be valid. */
    public List<Mistake> brokenRules(Candidate candidate, @Nullable NormalizedNode system, Instant now) {
        var write = new Write(candidate, candidate.pending().command().source(), system, now, targets, List.of());
        return checks.stream()
                .filter(check ->
                        check.place() == Check.RULE_PATHS && write.source().mustPass(check.place()))
                .flatMap(check -> ask(check, write) instanceof Verdict.Deny(MistakesException refusal)
                        ? refusal.mistakes().stream()
                        : Stream.empty())
                .toList();
    }

    private List<Violation> brokenBy(Write write, Set<TargetId> migrated) {
        return checks.stream()
                .flatMap(check -> check.brokenBy(write, migrated).stream())
                .toList();
    }

    public List<RulePaths> rules(@Nullable NormalizedNode system) {
        return checks.stream().flatMap(check -> check.rules(system).stream()).toList();
    }

    /**
     * Asks every check that the command's source is not exempt from.
     *
     * @param system the configuration of {@code system} that the candidate was built on
     */
    public Decision decide(Candidate candidate, @Nullable NormalizedNode system, Instant now) {
        Source source = stops.isStop(candidate)
                ? Source.STOP
                : candidate.pending().command().source();
        var write = new Write(candidate, source, system, now, targets, List.of());
        List<RecordChange> records = new ArrayList<>(write.command().records());
        candidate.parts().forEach((_, part) -> part.rendered().ifPresent(output -> records.addAll(output.records())));
        List<Objection> objections = new ArrayList<>();
        for (AdmissionCheck check : checks) {
            switch (source.mustPass(check.place()) ? ask(check, write) : Verdict.ALLOW) {
                case Verdict.Allow(List<RecordChange> more) -> records.addAll(more);
                case Verdict.Refer(List<Write.Approval> approvals) -> write = write.needing(approvals);
                case Verdict.Deny(FailureException refusal) ->
                    objections.add(new Objection.Denial(check.place(), refusal));
                case Verdict.Divert(Diversion diversion) ->
                    objections.add(new Objection.Diverted(check.place(), diversion));
            }
        }
        if (!source.is(Trait.PROPOSES)) {
            return new Decision(source, records, objections);
        }
        if (objections.isEmpty() && candidate.changesAnything()) {
            throw new IllegalStateException("no check has diverted a proposal");
        }
        return new Decision(source, List.of(), objections);
    }

    private static Verdict ask(AdmissionCheck check, Write write) {
        try {
            return check.check(write);
        } catch (RecordChangedException again) {
            throw again;
        } catch (FailureException refusal) {
            return new Verdict.Deny(refusal);
        }
    }

    /** Diverts a command, unless it is denied. Returns what its caller is told. */
    public FailureException answer(Command command, Objection objection) {
        return switch (objection) {
            case Objection.Denial(Check place, FailureException refusal) -> {
                checks.stream()
                        .filter(check -> check.place() == place)
                        .forEach(check -> check.denied(refusal.failure()));
                yield refusal;
            }
            case Objection.Diverted(var _, Diversion diversion) -> diversion.carryOut(command);
        };
    }

    /** Throws the first refusal of a command that changes no configuration. */
    public void require(Control control) {
        for (AdmissionCheck check : checks) {
            try {
                if (control.principal().source().mustPass(check.place())) {
                    check.check(control);
                }
            } catch (FailureException refusal) {
                check.denied(refusal.failure());
                throw refusal;
            }
        }
    }

    /** As {@link AdmissionCheck#admit}, for all checks. */
    public Runnable admit(Call call) {
        List<Runnable> refunds = checks.stream()
                .filter(check -> call.principal().source().mustPass(check.place()))
                .map(check -> check.admit(call))
                .toList();
        return () -> refunds.forEach(Runnable::run);
    }
}
