package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A rollout as people see it: its instance, and how its members are now. */
public final class Progress {
    /** This member is in the context once the members have confirmed that. Somebody may skip the steps that go back. */
    static final String WENT_BACK = "wentBack";

    /** This member of the context says whether a member has not confirmed what the rollout has sent. */
    static final String HAS_UNREACHED = "hasUnreached";

    /** This member of the input is true if the rollout has a {@link Schedule}. */
    static final String HAS_SCHEDULE = "hasSchedule";

    private final Instance instance;
    private final @Nullable Rollout rollout;
    private final JsonNode memo;

    public enum Status {
        /** It has a start time, and its first wave has not begun. */
        SCHEDULED,
        RUNNING,
        PAUSED,
        CATCHING_UP,
        GOING_BACK,
        /** A step could not be done or undone; somebody has to decide. */
        FAILED,
        COMPLETED,
        ROLLED_BACK,
        /** Ended without going back: by somebody, or because too many failed to catch up. */
        ABORTED
    }

    public enum WaveStatus {
        PENDING,
        DEPLOYING,
        SOAKING,
        GATE,
        DONE,
        /** The rollout stopped in this wave. */
        STOPPED,
        ROLLED_BACK
    }

    public enum Standing {
        PENDING,
        UPDATING,
        READY,
        /** The member has the version and is not healthy, but has not been counted as failed. */
        UNHEALTHY,
        FAILED,
        HELD,
        ABSENT,
        ROLLED_BACK,
        /** Somebody else has changed its version since, or it has left the deployment. */
        REPLACED
    }

    /** A member in its wave; {@code live} is null unless it is a cluster that can be read. */
    public record Row(
            String name,
            Standing standing,
            String message,
            @Nullable Cluster live) {}

    public record Wave(String name, WaveStatus status, List<Row> clusters) {}

    /** Long lists of members are cut. */
    public Progress(Instance instance) {
        this(instance, UnaryOperator.identity());
    }

    Progress(Instance instance, UnaryOperator<JsonNode> whole) {
        this.instance = instance;
        this.rollout = Rollout.of(whole.apply(instance.state().context())).orElse(null);
        this.memo = whole.apply(memo(instance));
    }

    static JsonNode memo(Instance instance) {
        State.Pending pending = instance.state().pending();
        return pending != null && pending.effect() instanceof Effect.Call call
                ? call.memo()
                : MissingNode.getInstance();
    }

    /** Whether an instance is a rollout. One of {@code rolling-change} is from its plan on. */
    static boolean isRollout(Instance instance) {
        return instance.workflow().equals(Rollouts.WORKFLOW)
                || instance.workflow().equals(Rollouts.OF_CHANGES)
                || instance.workflow().equals(Rollouts.OF_UNDOS)
                || instance.state().context().has("wavesStored");
    }

    static boolean hasSchedule(Instance instance) {
        return instance.state().input().path(HAS_SCHEDULE).asBoolean();
    }

    /** Whether it has a start time, and has neither begun its first wave nor been stopped. It may be paused. */
    boolean waitsForSchedule() {
        State state = instance.state();
        return isBeforeScheduledStart()
                && state.status() == State.Status.RUNNING
                && !state.undoing()
                && (state.pending() == null || !state.pending().made());
    }

    private boolean isBeforeScheduledStart() {
        return hasSchedule(instance) && (rollout == null || rollout.position().wave() == 0);
    }

    /** Why a scheduled rollout does not start. */
    Optional<String> obstacle() {
        return Optional.ofNullable(memo.path(StartGate.OBSTACLE).textValue()).filter(_ -> waitsForSchedule());
    }

    /** Leaves out an obstacle that was found before the rollout was moved to this start time. */
    Optional<String> obstacleOf(Instant start) {
        return obstacle().filter(_ -> memo.path(StartGate.OBSTRUCTED_START).asLong() == start.toEpochMilli());
    }

    /** What the rollout of a bundle was asked for. */
    Rollouts.Request request() {
        return new Rollouts.Request(
                requested("target"),
                requested("deployment"),
                requested("version"),
                instance.state().input().path("downgrade").asBoolean());
    }

    boolean isOfBundle() {
        return instance.workflow().equals(Rollouts.WORKFLOW);
    }

    /** The id of the rollout that it undoes; empty for none. */
    String undoes() {
        return instance.state().input().path("undoes").asText();
    }

    /** A bundle's undo is a rollout of the earlier version instead. */
    private boolean undoesTransactions() {
        return instance.workflow().equals(Rollouts.OF_UNDOS);
    }

    private boolean takesBack() {
        return instance.state().undoing() || undoesTransactions();
    }

    /** What is rolled out. */
    String title() {
        return (requested("deployment") + " " + requested("version")).strip();
    }

    public Instance instance() {
        return instance;
    }

    /** Returns empty until the rollout's plan is made. */
    public Optional<Rollout> rollout() {
        return Optional.ofNullable(rollout);
    }

    /** A member of the request: target, deployment or version. */
    public String requested(String name) {
        return (isOfBundle() || rollout == null
                        ? instance.state().input()
                        : instance.state().context())
                .path(name)
                .asText();
    }

    /** When the soak time of the present wave ends; empty unless it has begun. */
    Optional<Instant> soakEnd() {
        return Optional.ofNullable(memo.path("soakEnds").textValue()).map(Instant::parse);
    }

    boolean isCancelled() {
        Problem problem = instance.state().problem();
        return problem != null && problem.status() == Problem.CANCELLED;
    }

    boolean hasUnconfirmedUndo() {
        Problem problem = instance.state().problem();
        return takesBack() && problem != null && problem.status() == RolloutSteps.UNCONFIRMED_UNDO;
    }

    boolean isFinished() {
        return rollout != null && rollout.position().isFinished();
    }

    public Status status() {
        if (undoesTransactions() && instance.state().status().isEnd()) {
            return isFinished() ? Status.COMPLETED : Status.ABORTED;
        }
        return switch (instance.state().status()) {
            case RUNNING -> {
                if (instance.pause() != null) {
                    yield Status.PAUSED;
                }
                if (instance.state().undoing()) {
                    yield Status.GOING_BACK;
                }
                if (waitsForSchedule()) {
                    yield Status.SCHEDULED;
                }
                yield isFinished() ? Status.CATCHING_UP : Status.RUNNING;
            }
            case FAILED -> Status.FAILED;
            case COMPLETED ->
                !isOfBundle() && rollout != null && rollout.problem() != null ? Status.ABORTED : Status.COMPLETED;
            case COMPENSATED -> {
                if (isBeforeScheduledStart() && isCancelled()) {
                    yield Status.ABORTED;
                }
                yield rollout == null || rollout.position().wave() == 0 || hasGoneBack()
                        ? Status.ROLLED_BACK
                        : Status.ABORTED;
            }
            case CANCELLED -> isFinished() ? Status.COMPLETED : Status.ABORTED;
        };
    }

    /** Why it has stopped or goes back, and who was not reached. */
    public Optional<String> message() {
        Optional<String> problem = Optional.ofNullable(instance.state().problem())
                .filter(_ -> !hasOvercomeFailure())
                .map(Problem::toString)
                .or(() -> rollout().map(Rollout::problem))
                .or(() -> rollout()
                        .filter(one -> !isOfBundle() && !one.members().failed().isEmpty())
                        .map(one -> "failed within the budget: "
                                + HealthCheck.names(one.members().failed().keySet())));
        return Stream.concat(problem.stream(), rollout().filter(_ -> !isOfBundle()).map(Rollout::note).stream())
                .reduce((first, second) -> first + "; " + second);
    }

    /** Whether a member has not confirmed what the rollout has sent. An instance of release 0.8.0 has stored that only in its note. */
    boolean hasUnreachedMembers() {
        JsonNode context = instance.state().context();
        return context.has(HAS_UNREACHED)
                ? context.path(HAS_UNREACHED).asBoolean()
                : context.path("note").asText().contains(RolloutSteps.NOT_REACHED);
    }

    /** The workflow of bundles keeps no {@link #WENT_BACK}, so its last step tells whether somebody has skipped the wait. */
    private boolean hasGoneBack() {
        State state = instance.state();
        return isOfBundle()
                ? state.status() == State.Status.COMPENSATED
                        && (state.steps().isEmpty() || state.steps().getLast().result() != State.Result.SKIPPED)
                : state.context().has(WENT_BACK);
    }

    /** Whether the rollout has gone back after a step failed on the way. The instance keeps the problem of that step. */
    private boolean hasOvercomeFailure() {
        Set<String> done = new HashSet<>();
        for (State.Step step : instance.state().steps().reversed()) {
            if (step.result() == State.Result.FAILED) {
                return done.contains(step.task()) && !isCancelled() && hasGoneBack();
            }
            done.add(step.task());
        }
        return false;
    }

    /** @param subject null if it cannot be read */
    List<Wave> waves(@Nullable Subject subject, Predicate<String> isShown) {
        if (rollout == null) {
            return List.of();
        }
        Map<String, String> failed = new HashMap<>(rollout.members().failed());
        failed.putAll(HealthCheck.failed(memo));
        List<Wave> waves = new ArrayList<>();
        for (Rollout.Wave wave : rollout.position().waves()) {
            WaveStatus status = status(rollout, waves.size() + 1);
            List<Row> members = new ArrayList<>();
            for (String name : wave.clusters().stream().filter(isShown).toList()) {
                Member live = subject == null ? null : subject.member(name).orElse(null);
                String failure = failed.get(name);
                members.add(
                        failure == null
                                ? member(name, standing(rollout, status, name, live), live)
                                : new Row(
                                        name,
                                        Standing.FAILED,
                                        withPresentReason(failure, live),
                                        live == null ? null : live.cluster()));
            }
            waves.add(new Wave(wave.name(), status, members));
        }
        return waves;
    }

    /** A member that the rollback has not mended may need something else by now, such as the deletion of a pod. */
    private String withPresentReason(String failure, @Nullable Member live) {
        return live == null || !instance.state().undoing() || live.isReady() || failure.contains(live.reason())
                ? failure
                : (failure.isEmpty() ? "" : failure + "; now: ") + live.reason();
    }

    private WaveStatus status(Rollout rollout, int wave) {
        State state = instance.state();
        if (wave > rollout.position().wave()) {
            return WaveStatus.PENDING;
        }
        if (rollout.position().isFinished()) {
            return WaveStatus.DONE;
        }
        if (wave < rollout.position().wave()) {
            if (!state.undoing()) {
                return WaveStatus.DONE;
            }
            return status() == Status.FAILED || status() == Status.ABORTED
                    ? WaveStatus.STOPPED
                    : WaveStatus.ROLLED_BACK;
        }
        if (state.undoing() || state.status() != State.Status.RUNNING) {
            return WaveStatus.STOPPED;
        }
        if (rollout.position().stage() == Rollout.Stage.DEPLOYING) {
            return memo.has("soakEnds") ? WaveStatus.SOAKING : WaveStatus.DEPLOYING;
        }
        State.Pending pending = state.pending();
        return pending != null
                        && pending.effect() instanceof Effect.Call call
                        && call.function().startsWith("rollout.")
                ? WaveStatus.DONE
                : WaveStatus.GATE;
    }

    private Standing standing(Rollout rollout, WaveStatus wave, String name, @Nullable Member live) {
        Rollout.Skip skipped = rollout.members().skipped().get(name);
        if (wave == WaveStatus.PENDING) {
            return live == null
                    ? Standing.PENDING
                    : live.skip().map(Progress::standing).orElse(Standing.PENDING);
        }
        if (live != null && live.hasChange() && status() != Status.ROLLED_BACK) {
            return switch (live.health()) {
                case UNKNOWN ->
                    live.isOffline()
                                    && instance.ended() == null
                                    && !rollout.members().absent().contains(name)
                            ? Standing.UNHEALTHY
                            : Standing.ABSENT;
                case READY, PROGRESSING -> live.isReady() ? Standing.READY : Standing.UPDATING;
                case DRIFTED, UNHEALTHY, FAILED -> Standing.UNHEALTHY;
            };
        }
        if (skipped != null) {
            return standing(live == null ? skipped : live.skip().orElse(skipped));
        }
        if (takesBack() && live != null && live.mayRunChange() && !live.hasChange()) {
            return switch (live.health()) {
                case UNKNOWN -> Standing.ABSENT;
                case FAILED -> Standing.UNHEALTHY;
                case READY, PROGRESSING, DRIFTED, UNHEALTHY -> Standing.UPDATING;
            };
        }
        if (!takesBack()) {
            return Standing.REPLACED;
        }
        boolean isDown = live != null && !live.isReady() && !live.isAbsent() && status() == Status.FAILED;
        return isDown ? Standing.UNHEALTHY : Standing.ROLLED_BACK;
    }

    private static Standing standing(Rollout.Skip skip) {
        return skip == Rollout.Skip.HELD ? Standing.HELD : Standing.ABSENT;
    }

    private static Row member(String name, Standing standing, @Nullable Member live) {
        String message = live == null ? "" : standing == Standing.HELD ? live.holdText() : live.reason();
        return new Row(name, standing, message, live == null ? null : live.cluster());
    }
}
