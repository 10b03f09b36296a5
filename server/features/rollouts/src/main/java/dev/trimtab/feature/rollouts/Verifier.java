package dev.trimtab.feature.rollouts;

import com.google.common.base.Suppliers;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.feature.rollouts.health.Comparison;
import dev.trimtab.feature.rollouts.health.HealthGate;
import dev.trimtab.feature.rollouts.health.HealthReader;
import dev.trimtab.feature.rollouts.health.Snapshot;
import dev.trimtab.feature.rollouts.health.Verification;
import dev.trimtab.feature.rollouts.health.Verification.Outcome;
import dev.trimtab.feature.rollouts.health.Verification.Verdict;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** The health check of a rollout's gate, for one poll: what worked before a wave has to work after it. Source: ADR 154. */
record Verifier(OnTargets.Poll poll, HealthGate gate) {
    /** What a comparison has found. The texts are in the instance, so they name nothing of a target. */
    enum Finding {
        WORKS(""),
        /** Something reports nothing or is in progress, and there is time left. */
        OPEN("the state of all that worked before"),
        LOST("something that worked before the change does not work any more"),
        UNKNOWN("something that worked before the change reports no state, or is not ready in time");

        final String text;

        Finding(String text) {
            this.text = text;
        }
    }

    private Verifications store() {
        return poll.verifications();
    }

    /** What works now at the targets that some members stand for, and at the others that are watched. Blocks. */
    Snapshot baseline(Collection<String> members) {
        Order.Watch watch = poll.order().watchOrNone();
        Set<String> changed = Sets.union(Set.copyOf(members), watch.rendered());
        Set<String> all = new HashSet<>(Sets.union(changed, watch.others()));
        all.addAll(poll.rollout().updated());
        if (!gate.watch().isEmpty()) {
            poll.kernel().targets().matching(Selector.parse(gate.watch())).forEach(target -> all.add(target.value()));
        }
        return store().reader(poll.policy().soakTime())
                .state(all)
                .logins(changed)
                .snapshot()
                .baseline();
    }

    /**
     * Notes what works before a wave. Returns false if that is nothing.
     *
     * @param since a baseline that is newer is kept, since a wave that waits for a lock is polled often
     */
    boolean noteBaseline(List<Member> members, Instant since) {
        Snapshot baseline = stored().filter(known -> known.time().isAfter(since))
                .orElseGet(() -> {
                    Snapshot taken = baseline(OnTargets.names(members));
                    store().baselines.put(poll.instance(), taken, false);
                    return taken;
                });
        return !baseline.isBlind();
    }

    private Optional<Snapshot> stored() {
        return store().baselines.find(poll.instance());
    }

    /** Whether the last wave has passed its comparison, which has logged in anew. */
    boolean hasPassed() {
        return store().find(poll.rollout().transaction())
                .filter(result -> result.outcome() == Outcome.PASSED)
                .isPresent();
    }

    /** Compares the last wave with its baseline, and stores the result unless it is {@link Finding#OPEN}. Blocks. */
    Finding compare(boolean isLate) {
        long transaction = poll.rollout().transaction();
        Snapshot baseline = stored().orElse(null);
        if (transaction == 0 || baseline == null || hasPassed()) { // a policy may have got the check during the wave
            return Finding.WORKS;
        }
        HealthReader reader = state(baseline);
        Function<String, List<Edit>> edits = editsOf(List.of(transaction));
        var unasked =
                new Comparison(baseline, reader.connections(baseline.logins()).snapshot(), gate, edits);
        if (!isLate && !unasked.has(Verdict.LOST) && unasked.has(Verdict.UNKNOWN)) {
            return Finding.OPEN;
        }
        var whole = new Comparison(baseline, reader.logins(baseline.logins()).snapshot(), gate, edits);
        Finding finding =
                whole.has(Verdict.LOST) ? Finding.LOST : whole.has(Verdict.UNKNOWN) ? Finding.UNKNOWN : Finding.WORKS;
        store().put(Verification.of(
                transaction, poll.instance(), finding == Finding.WORKS ? Outcome.PASSED : Outcome.FAILED, whole));
        return finding;
    }

    private HealthReader state(Snapshot baseline) {
        Set<String> watched = new HashSet<>(baseline.targets().keySet());
        baseline.gaps().forEach(gap -> watched.add(gap.target()));
        watched.remove(TargetId.SYSTEM.value());
        return store().reader(poll.policy().soakTime()).state(watched);
    }

    /** The edits of some transactions by target. The log is read only if something has stopped working. */
    private Function<String, List<Edit>> editsOf(List<Long> transactions) {
        Supplier<ListMultimap<String, Edit>> all = Suppliers.memoize(() -> {
            ListMultimap<String, Edit> edits = ArrayListMultimap.create();
            transactions.forEach(index -> History.find(index, poll.kernel().store())
                    .targets()
                    .forEach((target, change) -> edits.putAll(target.value(), change.edits())));
            return edits;
        });
        return target -> all.get().get(target);
    }

    /** Notes how it stands before the undo of a wave that was never compared. No login delays that undo. */
    void noteUncompared(long transaction) {
        stored().filter(_ -> transaction != 0
                        && transaction == poll.rollout().transaction()
                        && poll.rollout().lastForward() == 0
                        && store().find(transaction).isEmpty())
                .ifPresent(baseline -> store().put(Verification.of(
                        transaction,
                        poll.instance(),
                        Outcome.FAILED,
                        new Comparison(
                                baseline,
                                state(baseline).connections(baseline.logins()).snapshot(),
                                gate,
                                editsOf(List.of(transaction))))));
    }

    /** The result of the last wave with how it stands after the undo, which is not stored yet. Empty if no wave was committed. Blocks. */
    Optional<Verification> afterUndo(boolean isLate) {
        var strict = new HealthGate(gate.settle(), gate.watch(), List.of(), gate.maxLoss());
        // The baseline has what the earlier waves have added or switched on, and their undo takes that away.
        Function<String, List<Edit>> undone = editsOf(poll.rollout().made().stream()
                        .filter(index -> index < poll.rollout().lastForward())
                        .toList())
                .andThen(TreeEdits::reverse);
        return stored().flatMap(baseline -> store().find(poll.rollout().lastForward())
                .map(result -> {
                    HealthReader reader = state(baseline).connections(baseline.logins());
                    Verification unasked = result.undone(new Comparison(baseline, reader.snapshot(), strict, undone));
                    return !isLate && unasked.outcome() == Outcome.NOT_RECOVERED
                            ? unasked
                            : result.undone(new Comparison(
                                    baseline, reader.logins(baseline.logins()).snapshot(), strict, undone));
                }));
    }

    void note(Verification result) {
        store().put(result);
    }

    /** How long things have to work again after the undo. A device that was cut off returns only when its own timer ends. */
    Duration recoveryTime() {
        Policy policy = poll.policy();
        boolean isCutOff = stored().stream()
                .flatMap(baseline -> baseline.logins().stream())
                .anyMatch(target -> !poll.backends().reaches(new TargetId(target)));
        return policy.readyTimeout()
                .plus(policy.confirmWithin().filter(_ -> isCutOff).orElse(gate.settle()));
    }
}
