package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Comparators;
import com.google.common.collect.Sets;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.feature.rollouts.health.Changes;
import dev.trimtab.feature.rollouts.health.HealthComparison;
import dev.trimtab.feature.rollouts.health.HealthGate;
import dev.trimtab.feature.rollouts.health.HealthReader;
import dev.trimtab.feature.rollouts.health.Inquiries.Occasion;
import dev.trimtab.feature.rollouts.health.Snapshot;
import dev.trimtab.feature.rollouts.health.Verification;
import dev.trimtab.feature.rollouts.health.Verification.Outcome;
import dev.trimtab.feature.rollouts.health.Verification.Verdict;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import dev.trimtab.workflow.runtime.StepFunction.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The health check of a rollout's gate, for one poll: what worked before a wave has to work after it. Source: ADR 154. */
record Verifier(OnTargets.Poll poll, HealthGate gate) {
    /** A comparison reads all that it watches, and may log in. */
    static final Duration POLL = Duration.ofSeconds(2);

    private static final String RECOVERY = "all that worked before to work again";

    /** SR Linux takes 60 calls a minute, so the polls become rarer. */
    private static final Duration POLL_MAX = Duration.ofSeconds(15);

    /** A device that limits our calls has this much more time. */
    static final Duration THROTTLING_MAX = Duration.ofMinutes(5);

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

    /** How long to wait before the next comparison. */
    static Duration pause(Duration waited) {
        return Comparators.min(Comparators.max(waited.dividedBy(2), POLL), POLL_MAX);
    }

    /** What works now at the targets that some members stand for, and at the others that are watched. Blocks. */
    Snapshot baseline(Collection<String> members, Occasion occasion) {
        Order.Watch watch = poll.order().watchOrNone();
        Set<String> changed = Sets.union(Set.copyOf(members), watch.rendered());
        Set<String> all = new HashSet<>(Sets.union(changed, watch.others()));
        if (!poll.rollout().position().isFinished()) {
            all.addAll(poll.rollout().updated());
        }
        if (!gate.watch().isEmpty()) {
            poll.kernel().targets().matching(Selector.parse(gate.watch())).forEach(target -> all.add(target.value()));
        }
        Supplier<Snapshot> reading = () -> store().reader()
                .state(all)
                .unwatchable(changed)
                .logins(changed, occasion)
                .snapshot()
                .baseline();
        return occasion == Occasion.DRY_RUN
                ? reading.get()
                : store().baseline(all, changed, poll.instance().isEmpty(), reading);
    }

    /**
     * Notes what works before a wave. Returns false if that is nothing, or if a device has put off its answer.
     *
     * @param since a baseline that is newer is kept, since a wave that waits for a lock is polled often
     */
    boolean noteBaseline(List<Member> members, Instant since) {
        Snapshot baseline = stored().filter(known -> known.time().isAfter(since))
                .orElseGet(() -> {
                    Snapshot taken = baseline(OnTargets.names(members), Occasion.BASELINE);
                    store().baselines.put(poll.instance(), taken, false);
                    return taken;
                });
        return !baseline.isBlind() && !baseline.wasThrottled();
    }

    /** Whether a wave has waited long enough for its baseline. */
    boolean isBaselineLate(Duration waited) {
        return stored().filter(baseline -> isLate(waited, poll.policy().readyTimeout(), baseline))
                .isPresent();
    }

    private Optional<Snapshot> stored() {
        return store().baselines.find(poll.instance());
    }

    /** Whether the last wave has passed its comparison, which has logged in anew. */
    boolean hasPassed() {
        return passed().isPresent();
    }

    private Optional<Verification> passed() {
        return store().find(poll.rollout().commits().transaction())
                .filter(result -> result.outcome() == Outcome.PASSED);
    }

    /** The targets that have accepted a new login when the last wave passed. */
    Set<String> loggedIn() {
        return passed().stream()
                .flatMap(result -> result.totals().stream())
                .filter(total -> total.check().equals(HealthGate.LOGIN) && total.after() > 0)
                .map(Verification.Total::target)
                .collect(Collectors.toSet());
    }

    /**
     * Compares the last wave with its baseline, and stores the result unless it is {@link Finding#OPEN}. Blocks.
     *
     * @param waited since the wave has settled. What is unknown has the time that members have
     */
    Finding compare(Duration waited) {
        long transaction = poll.rollout().commits().transaction();
        Snapshot baseline = stored().orElse(null);
        if (transaction == 0 || baseline == null || hasPassed()) { // a policy may have got the check during the wave
            return Finding.WORKS;
        }
        Changes changes = changes(List.of(transaction), UnaryOperator.identity());
        HealthReader reader = store().reader().stateSince(baseline, changes, true);
        Snapshot state = reader.connections(baseline.logins()).snapshot();
        var unasked = new HealthComparison(baseline, state, gate, changes);
        if (!isLate(waited, poll.policy().readyTimeout(), state)
                && !unasked.has(Verdict.LOST)
                && (unasked.has(Verdict.UNKNOWN) || reader.awaitsTwins())) {
            return Finding.OPEN;
        }
        if (!unasked.has(Verdict.LOST)) {
            reader.lostChanges(changes, poll.kernel().clock().instant().minus(waited));
            if (reader.awaitsConfiguration() && waited.compareTo(poll.policy().readyTimeout()) < 0) {
                return Finding.OPEN;
            }
        }
        var whole = new HealthComparison(
                baseline, reader.logins(baseline.logins(), Occasion.COMPARISON).snapshot(), gate, changes);
        Finding finding =
                whole.has(Verdict.LOST) ? Finding.LOST : whole.has(Verdict.UNKNOWN) ? Finding.UNKNOWN : Finding.WORKS;
        store().put(Verification.of(
                transaction, poll.instance(), finding == Finding.WORKS ? Outcome.PASSED : Outcome.FAILED, whole));
        return finding;
    }

    private static boolean isLate(Duration waited, Duration limit, Snapshot state) {
        return waited.compareTo(state.wasThrottled() ? limit.plus(THROTTLING_MAX) : limit) >= 0;
    }

    private Changes changes(List<Long> transactions, UnaryOperator<List<Edit>> direction) {
        return Changes.of(
                transactions.stream()
                        .map(index -> History.find(index, poll.kernel().store()).targets())
                        .toList(),
                poll.backends(),
                direction);
    }

    /** Notes how it stands before the undo of a wave that was never compared. No login delays that undo. */
    void noteUncompared(long transaction) {
        stored().filter(_ -> transaction != 0
                        && transaction == poll.rollout().commits().transaction()
                        && poll.rollout().commits().lastForward() == 0
                        && store().find(transaction).isEmpty())
                .ifPresent(baseline -> {
                    Changes changes = changes(List.of(transaction), UnaryOperator.identity());
                    Snapshot state = store().reader()
                            .stateSince(baseline, changes, true)
                            .connections(baseline.logins())
                            .snapshot();
                    store().put(Verification.of(
                            transaction,
                            poll.instance(),
                            Outcome.FAILED,
                            new HealthComparison(baseline, state, gate, changes)));
                });
    }

    /**
     * Lets the undo of the last wave settle, compares, and stores the result once all works again or the time is over. Blocks.
     *
     * @param unconfirmed how many members may still have the change. When one of them gets the undo, the settling begins again
     * @return empty when it is decided, or if no wave was committed
     */
    Optional<Wait> awaitRecovery(long transaction, Invocation call, int unconfirmed) {
        Snapshot baseline = stored().orElse(null);
        Verification result = store().find(transaction).orElse(null);
        if (baseline == null || result == null) {
            return Optional.empty();
        }
        int fewest = call.memo().path("unconfirmed").asInt(Integer.MAX_VALUE);
        Instant begun = unconfirmed < fewest
                ? call.now()
                : Instant.parse(call.memo().path("settlingSince").asText());
        ObjectNode memo = Rollout.JSON
                .createObjectNode()
                .put("unconfirmed", Math.min(unconfirmed, fewest))
                .put("settlingSince", begun.toString());
        Instant end = begun.plus(gate.settle());
        if (call.now().isBefore(end)) {
            return Optional.of(new Wait(
                    memo.put(RolloutAlarms.PLANNED, true),
                    "the undo to settle, until " + end.truncatedTo(ChronoUnit.SECONDS),
                    Comparators.min(Duration.between(call.now(), end), POLL)));
        }
        return compareAfterUndo(baseline, result, Duration.between(end, call.now()))
                .map(pause -> new Wait(memo, RECOVERY, pause));
    }

    /** Returns how long to wait before asking again; empty when it is decided. */
    private Optional<Duration> compareAfterUndo(Snapshot baseline, Verification result, Duration waited) {
        var strict = new HealthGate(gate.settle(), gate.watch(), List.of(), gate.maxLoss());
        // The baseline has what the earlier waves have added or switched on, and their undo takes that away.
        Changes undone = changes(
                poll.rollout().commits().made().stream()
                        .filter(index -> index < poll.rollout().commits().lastForward())
                        .toList(),
                TreeEdits::reverse);
        HealthReader reader =
                store().reader().stateSince(baseline, undone, false).connections(baseline.logins());
        boolean isLate = isLate(waited, recoveryTime(), reader.snapshot());
        Verification back = result.undone(new HealthComparison(baseline, reader.snapshot(), strict, undone));
        if (isLate || back.outcome() == Outcome.RECOVERED) {
            reader.logins(baseline.logins(), Occasion.COMPARISON);
            back = result.undone(new HealthComparison(baseline, reader.snapshot(), strict, undone));
        }
        if (isLate || back.outcome() == Outcome.RECOVERED) {
            store().put(back);
            return Optional.empty();
        }
        // A device may lock an account after failed logins.
        return Optional.of(
                back.stillBroken().getFirst().kind() == Snapshot.Kind.LOGIN ? POLL.multipliedBy(5) : pause(waited));
    }

    void noteUnconfirmedUndo(long transaction, List<String> targets) {
        store().find(transaction)
                .filter(result -> !result.unconfirmedUndo().equals(targets))
                .ifPresent(result -> store().put(result.withUnconfirmedUndo(targets)));
    }

    /** Whether something has stayed broken after the undo of a transaction. */
    boolean hasNotRecovered(long transaction) {
        return store().find(transaction)
                .filter(result -> result.outcome() == Outcome.NOT_RECOVERED)
                .isPresent();
    }

    /** How long things have to work again after the undo has settled. A device that was cut off returns only when its own timer ends. */
    private Duration recoveryTime() {
        Policy policy = poll.policy();
        boolean isCutOff = stored().stream()
                .flatMap(baseline -> baseline.logins().stream())
                .anyMatch(target -> !poll.backends().reaches(new TargetId(target)));
        return policy.readyTimeout()
                .plus(policy.confirmWithin().filter(_ -> isCutOff).orElse(Duration.ZERO));
    }
}
