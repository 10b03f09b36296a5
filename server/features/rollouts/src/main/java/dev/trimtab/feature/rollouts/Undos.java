package dev.trimtab.feature.rollouts;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.transaction.RollbackService;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.InstanceStarter;
import dev.trimtab.workflow.runtime.Workflows;
import dev.trimtab.workflow.runtime.WriteTerms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.semver4j.Semver;

/** Takes finished rollouts back, the last wave first. An undo is a rollout of its own. Thread-safe. */
record Undos(Kernel kernel, Workflows workflows, Rollouts rollouts, Subjects subjects) {
    /** The waves of an undo, and a dry run of all of them together. */
    record Plan(List<Rollout.Wave> waves, CommitResult tried) {}

    private record Tried(Order order, CommitResult result) {}

    /** The undos of each rollout, the oldest first, whoever may see them. */
    ListMultimap<String, Progress> byRollout() {
        return Multimaps.index(
                workflows
                        .everyInstance()
                        .filter(one -> one.state().input().has("undoes") && Progress.isRollout(one))
                        .sorted(Comparator.comparing(Instance::started))
                        .map(Progress::new)
                        .toList(),
                Progress::undoes);
    }

    Plan plan(Principal principal, String id) {
        Progress progress = undoable(principal, id);
        if (progress.isOfBundle()) {
            workflows.starter().requireStartable(principal, Rollouts.WORKFLOW);
            Resumption back = earlierVersion(principal, progress);
            return new Plan(back.waves(), rollouts.validate(principal, back.request()));
        }
        Tried tried = tryOut(principal, progress, "");
        return new Plan(Objects.requireNonNull(tried.order().waves()), tried.result());
    }

    /** Returns empty if the idempotency key stands for another request. */
    Optional<Progress> start(Principal principal, String id, String comment, @Nullable String key, Consent consent) {
        if (key != null && workflows.starter().hasStarted(principal, key)) {
            return Optional.of(new Progress(workflows.require(principal, InstanceStarter.keyedId(principal, key))))
                    .filter(earlier -> earlier.undoes().equals(id));
        }
        Progress progress = undoable(principal, id);
        if (progress.isOfBundle()) {
            Resumption back = earlierVersion(principal, progress);
            return rollouts.start(principal, back.request(), key, consent, Map.of("resume", back, "undoes", id));
        }
        // A refused undo does not end the catching up.
        kernel.transactions()
                .requireConsent(
                        principal,
                        consent,
                        tryOut(principal, progress, comment).result().effects());
        if (progress.instance().ended() == null) {
            rollouts.abort(principal, id, false, "an undo takes over");
        }
        return rollouts.start(
                principal,
                key,
                id,
                () -> tryOut(principal, undoable(principal, id), comment).order(),
                WriteTerms.of(consent),
                null);
    }

    private Progress undoable(Principal principal, String id) {
        Progress progress = rollouts.whole(rollouts.require(principal, id));
        if (!progress.undoes().isEmpty()) {
            throw Planner.refusal("the rollout " + id + " is an undo; roll the change out again instead");
        }
        if (progress.instance().ended() == null && !progress.isFinished()) {
            throw Planner.refusal("the rollout " + id + " has not finished. To undo its changes, abort it");
        }
        if (progress.status() == Progress.Status.ROLLED_BACK
                || progress.rollout().isEmpty()) {
            throw Planner.refusal("the rollout " + id + " has left nothing to undo");
        }
        for (Progress undo : byRollout().get(id)) {
            if (undo.instance().ended() == null || undo.status() == Progress.Status.COMPLETED) {
                throw Planner.refusal("the rollout " + id + " has an undo already: "
                        + undo.instance().id()
                        + (undo.status() == Progress.Status.FAILED || undo.hasUnreachedMembers()
                                ? ". Not all targets show it yet; 'trimtab rollouts show "
                                        + undo.instance().id() + "' says why"
                                : ""));
            }
        }
        return progress;
    }

    /** A rollout gives all clusters one version, so it undoes another only if none has or had a third. */
    private Resumption earlierVersion(Principal principal, Progress progress) {
        Rollout done = progress.rollout().orElseThrow();
        Goal goal = done.goal();
        Deployment now = rollouts.deployment(principal, goal.target(), goal.deployment());
        List<String> others = now.clusters().stream()
                .filter(one ->
                        !(one.wanted().equals(goal.version()) || one.wanted().equals(goal.from()))
                                || !done.members()
                                        .previous()
                                        .getOrDefault(one.name(), goal.from())
                                        .equals(goal.from()))
                .map(Cluster::name)
                .toList();
        if (!others.isEmpty()) {
            throw Planner.refusal("an undo would give " + goal.from() + " to " + HealthCheck.names(others)
                    + ", which had or got another version; start a rollout of the version that you want");
        }
        return new Resumption(
                goal.target(),
                goal.deployment(),
                goal.from(),
                new Semver(goal.version()).isGreaterThan(goal.from()),
                0,
                done.position().waves().subList(0, done.position().wave()).reversed(),
                new TreeMap<>(),
                new TreeMap<>(),
                null);
    }

    private Tried tryOut(Principal principal, Progress progress, String comment) {
        String id = progress.instance().id();
        Rollout done = progress.rollout().orElseThrow();
        List<Long> indexes = new ArrayList<>(done.commits().inEffect().reversed());
        byRollout()
                .get(id)
                .forEach(aborted -> rollouts.whole(aborted)
                        .rollout()
                        .ifPresent(one -> indexes.removeAll(one.commits().undone())));
        // The undo of a member that had caught up is in effect, and is not to be undone.
        indexes.removeIf(index -> changes(index).values().stream()
                .anyMatch(change -> change.lineage().isUndo()));
        Order original = subjects.order(id);
        var undo = new Order.Undo(id, indexes, original.template() == null);
        CommitResult result = dryRun(principal.as(Source.WORKFLOW), undo);
        Orders.requireCanGoOut(result);

        Set<String> members =
                original.places().values().stream().map(Order.Place::target).collect(Collectors.toSet());
        List<Rollout.Wave> waves =
                indexes.stream().map(index -> wave(done, index, members)).toList();
        Map<String, Order.Place> places = Maps.toMap(
                waves.stream().flatMap(wave -> wave.clusters().stream()).toList(),
                name -> new Order.Place(name, "", "", null, null));
        String title = "undo of " + original.title();
        String why = comment.isEmpty() && !original.comment().isEmpty() ? "Undo: " + original.comment() : comment;
        return new Tried(
                new Order(
                        title,
                        Order.Author.of(principal, Consent.NONE),
                        why,
                        original.policyName(),
                        original.policy(),
                        places,
                        List.of(),
                        null,
                        null,
                        waves,
                        undo,
                        null),
                result);
    }

    /** The members that a transaction has changed, under the name of the wave that made it. */
    private Rollout.Wave wave(Rollout done, long index, Set<String> members) {
        Set<String> changed = changes(index).entrySet().stream()
                .filter(one -> members.contains(one.getKey().value())
                        && !one.getValue().edits().isEmpty())
                .map(one -> one.getKey().value())
                .collect(Collectors.toCollection(TreeSet::new));
        String name = done.position().waves().reversed().stream()
                .filter(wave -> wave.clusters().stream().anyMatch(changed::contains))
                .map(Rollout.Wave::name)
                .findFirst()
                .orElse("transaction " + index);
        return new Rollout.Wave(name, List.copyOf(changed));
    }

    private Map<TargetId, TargetChange> changes(long index) {
        return History.find(index, kernel.store()).targets();
    }

    /** The waves of a template change the same nodes, so only the newest can be checked against the present values. */
    private CommitResult dryRun(Principal principal, Order.Undo undo) {
        RollbackService rollbacks = kernel.transactions().rollbacks();
        List<Operation> operations = new ArrayList<>();
        Map<TargetId, TargetChange> undone = new HashMap<>();
        Map<TargetId, Lineage> lineages = new HashMap<>();
        Set<String> kept = new TreeSet<>();
        for (long index : undo.transactions()) {
            if (undo.keepsNewer() || undone.isEmpty()) {
                Command one = rollbacks.undoing(
                        new RollbackCommand(principal, index, new Terms("", "", true)), undo.keepsNewer());
                operations.addAll(one.operations());
                undone.putAll(one.provenance().undone());
                lineages.putAll(one.lineages());
                rollbacks.changedSince(index).forEach(target -> kept.add(target.value()));
            } else {
                changes(index)
                        .forEach((target, change) -> TreeEdits.reverse(change.requestedEdits())
                                .forEach(edit -> operations.add(Operation.of(target, edit))));
            }
        }
        if (operations.stream().allMatch(Operation.Require.class::isInstance)) {
            throw Planner.refusal("the rollout " + undo.rollout() + " has left nothing to undo"
                    + (kept.isEmpty() ? "" : ": all its values have changed since"));
        }
        CommitResult result = kernel.transactions()
                .commit(new Command(principal, operations, "", "", Map.of(), true)
                        .from(principal.source().undo())
                        .undoing(undone)
                        .withLineages(lineages));
        return kept.isEmpty()
                ? result
                : result.withNotices(result.notices()
                        .withWarning(
                                "the values that have changed since the rollout stay, at " + HealthCheck.names(kept)));
    }

    /** The waves of a rollout. A member that one of its undos has reached is shown as it stands there. */
    List<Progress.Wave> waves(Principal principal, Progress progress, List<Progress> undos) {
        Map<String, Progress.Row> reached = new HashMap<>();
        for (Progress undo : undos) {
            rollouts.waves(principal, undo).stream()
                    .filter(wave -> wave.status() != Progress.WaveStatus.PENDING)
                    .flatMap(wave -> wave.clusters().stream())
                    .filter(row -> !undo.isOfBundle() || row.standing() == Progress.Standing.READY)
                    .forEach(row -> reached.put(
                            row.name(),
                            undo.isOfBundle()
                                    ? new Progress.Row(row.name(), Progress.Standing.ROLLED_BACK, "", row.live())
                                    : row));
        }
        return rollouts.waves(principal, progress).stream()
                .map(wave -> {
                    List<Progress.Row> rows = Lists.transform(
                            wave.clusters(),
                            row -> reached.getOrDefault(row.name().split(":", 2)[0], row));
                    boolean isBack = !reached.isEmpty()
                            && rows.stream().allMatch(row -> row.standing() == Progress.Standing.ROLLED_BACK);
                    return new Progress.Wave(
                            wave.name(), isBack ? Progress.WaveStatus.ROLLED_BACK : wave.status(), rows);
                })
                .toList();
    }
}
