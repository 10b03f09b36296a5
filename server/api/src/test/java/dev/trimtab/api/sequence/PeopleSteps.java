package dev.trimtab.api.sequence;

import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.runtime.controller.ControllerStatus;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.core.transaction.PendingCommit;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes, undos, confirmed commits, overrides, time and restarts. */
final class PeopleSteps implements Steps {
    private static final Duration DEADLINE = Duration.ofMinutes(10);

    private World world;
    private int commits;

    // As they were before the step.
    private Instant nextDeadline = Instant.MAX;
    private Instant nextEndOfOverride = Instant.MAX;

    @Override
    public void addTo(World given, Verbs verbs) {
        world = given;
        verbs.verb("set", step -> world.commit(new Operation.Replace(step.target(), step.path(), step.value())))
                .verb("merge", step -> world.commit(new Operation.Update(step.target(), step.path(), step.value())))
                .verb("delete", step -> world.commit(new Operation.Delete(step.target(), step.path())))
                .verb("delete-and-set", this::deleteAndSet)
                .draw("merge $write", "merge $write", "delete $removal");
        verbs.verb("undo", step -> undo(step, Source.CLIENT_UNDO))
                .verb("undo-refused", step -> undo(step, Source.REFUSAL_UNDO))
                .draw("undo 1", "undo 2", "undo 3", "undo-refused 1");
        verbs.verb(
                        "pending",
                        step -> world.performPending(
                                new Step(step.from(1)), new Confirmation("c" + ++commits, DEADLINE)))
                .verb("confirm", _ -> decide(commit -> confirmedCommits().confirm(World.ANN, commit.id(), null)))
                .verb("cancel", _ -> decide(commit -> confirmedCommits().cancel(World.ANN, commit.id(), null)))
                .draw("pending merge $write", "pending delete $removal")
                .drawIf(() -> !pending().isEmpty(), "confirm", "cancel", "wait 10");
        verbs.verb(
                        "override",
                        step -> ownership()
                                .override(World.ANN, step.target(), step.path(), "incident", Duration.ofMinutes(30)))
                .verb(
                        "end-override",
                        _ -> overrides().stream()
                                .limit(1)
                                .forEach(one -> ownership()
                                        .endOverride(
                                                World.ANN,
                                                one.target(),
                                                one.place().path())))
                .draw("override $place ; $emergency", "override $place ; $emergency")
                .drawIf(() -> !overrides().isEmpty(), "$emergency", "end-override", "wait 30");
        verbs.verb("wait", step -> world.pass(step.minutes(1)))
                .verb("restart", step -> world.restart(step.minutes(1)))
                .draw("restart 0", "restart 30");
        verbs.verb("expect", this::expect)
                .verb("refused", this::refused)
                .verb(
                        "expect-alarm",
                        step -> BrokenInvariant.unless(
                                world.leader().raises(step.word(1)), step.line(), "there is none"))
                .verb(
                        "expect-no-alarm",
                        step -> BrokenInvariant.unless(
                                !world.leader().raises(step.word(1)), step.line(), "it is raised"));
    }

    /** {@code delete-and-set TARGET PATH TARGET PATH VALUE} is one transaction. */
    private void deleteAndSet(Step step) {
        var set = new Step(step.from(2));
        world.commit(
                new Operation.Delete(step.target(), step.path()),
                new Operation.Replace(set.target(), set.path(), set.value()));
    }

    private ConfirmedCommits confirmedCommits() {
        return world.platform().kernel().transactions().confirmedCommits();
    }

    private List<PendingCommit> pending() {
        return confirmedCommits().all(World.ANN);
    }

    private void decide(Consumer<PendingCommit> decision) {
        pending().stream().limit(1).forEach(decision);
    }

    private Ownership ownership() {
        return world.platform().ownership();
    }

    private List<Overrides.Entry> overrides() {
        return ownership().overrides().active();
    }

    /** {@code undo N} undoes the N-th newest transaction; {@code undo-refused N} does so as if a backend had refused it. */
    private void undo(Step step, Source kind) {
        long index = world.platform().kernel().store().lastIndex() + 1 - Long.parseLong(step.word(1));
        if (index > world.lastOfSetup()) {
            world.commit(world.platform()
                    .kernel()
                    .transactions()
                    .rollbacks()
                    .undoing(new RollbackCommand(World.ANN, index, Terms.NONE, kind)));
        }
    }

    /** {@code expect TARGET PATH VALUE}, where the value {@code absent} says that there is none. */
    private void expect(Step step) {
        TargetSnapshot snapshot = world.snapshot(step.target());
        Instance at = PathResolver.resolve(snapshot.model(), step.path());
        Map<NodeKey, String> found =
                snapshot.read(at.id()).map(node -> Values.of(at, node)).orElse(Map.of());
        Map<NodeKey, String> wanted = step.from(3).equals("absent")
                ? Map.of()
                : Values.of(
                        at,
                        ValueReader.readAnnotated(snapshot.model(), at, step.value())
                                .node());
        BrokenInvariant.unless(found.equals(wanted), step.line(), found);
    }

    /** {@code refused TEXT: STEP} wants a refusal with that text in it. */
    private void refused(Step step) {
        String[] parts = step.from(1).split(": ", 2);
        Optional<String> refusal = World.attempt(() -> world.perform(new Step(parts[1])));
        BrokenInvariant.unless(refusal.orElse("").contains(parts[0]), step.line(), refusal.orElse("it was made"));
    }

    @Override
    public void check(Step step, List<Transaction> committed) {
        for (PendingCommit commit : pending()) {
            BrokenInvariant.unless(
                    commit.deadline().isAfter(world.now()) || !isLockedBy(commit),
                    "no lock outlives its deadline",
                    commit);
        }
        for (ControllerStatus status : world.platform().base().supervisor().status()) {
            BrokenInvariant.unless(status.failures() == 0, "no controller fails", status);
        }
        boolean isStart = step.verb().equals("restart") || step.verb().equals("upgrade");
        for (Transaction transaction : isStart ? committed : List.<Transaction>of()) {
            BrokenInvariant.unless(wasDue(transaction), "a start changes only what was due", transaction);
        }
        nextDeadline = pending().stream()
                .map(PendingCommit::deadline)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
        nextEndOfOverride = overrides().stream()
                .map(Overrides.Entry::until)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    /** The end of a lock lets what has waited for it go on. */
    private boolean wasDue(Transaction transaction) {
        return !world.now().isBefore(nextDeadline)
                || (!world.now().isBefore(nextEndOfOverride)
                        && !transaction.principal().equals("rollback-timer"));
    }

    private boolean isLockedBy(PendingCommit commit) {
        return commit.targets().stream()
                .flatMap(target -> World.attempt(() -> confirmedCommits().requireUnlocked(World.ANN, target)).stream())
                .anyMatch(refusal -> refusal.contains("'" + commit.id() + "'"));
    }
}
