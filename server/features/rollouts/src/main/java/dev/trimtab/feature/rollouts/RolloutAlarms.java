package dev.trimtab.feature.rollouts;

import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.feature.rollouts.health.HealthGate;
import dev.trimtab.feature.rollouts.health.Verification;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Rollouts that do not get on by themselves, or that have gone back. */
record RolloutAlarms(Workflows workflows, Targets targets, Verifications verifications, InstantSource clock)
        implements AlarmSource {
    private static final AlarmType STALLED = new AlarmType(
            "rollout-stalled",
            "Fix what the rollout waits for, and resume it, or abort it. If the rollout is already rolling back, you can abort it only by keeping its changes.");
    private static final AlarmType NOT_STARTED = new AlarmType(
            "rollout-not-started",
            "Review the rollout's present difference. Then give it a start time again, or abort it.");
    private static final AlarmType WENT_BACK = new AlarmType(
            "rollout-went-back",
            "Fix the cause and start the rollout again, or close this alarm. The alarm clears after a week.");

    private static final AlarmType NOT_RECOVERED = new AlarmType(
            "not-recovered",
            "This worked before a change, and undoing the change did not bring it back. Repair it, or close this alarm. The alarm clears after a week.");
    static final Set<String> NAMES =
            Set.of(STALLED.name(), NOT_STARTED.name(), WENT_BACK.name(), NOT_RECOVERED.name(), LossAlarms.LOST.name());
    private static final int BROKEN_MAX = 20;

    /** In the memo of a step that waits for a hold, a window or the soak time. */
    static final String PLANNED = "isPlanned";

    private static final Duration STALLED_AFTER = Duration.ofHours(1);
    private static final Duration REMEMBERED = Duration.ofDays(7);

    /** Such an alarm holds up no rollout, or it would be its own cause. */
    static boolean isAboutRollouts(String type) {
        return type.equals(STALLED.name()) || type.equals(NOT_STARTED.name()) || type.equals(WENT_BACK.name());
    }

    @Override
    public String name() {
        return "rollouts";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(STALLED, NOT_STARTED, WENT_BACK, NOT_RECOVERED);
    }

    @Override
    public void check(Findings findings) {
        Map<String, Instance> newest = new HashMap<>();
        workflows
                .everyInstance()
                .filter(Progress::isRollout)
                .forEach(instance -> newest.merge(
                        key(new Progress(instance)),
                        instance,
                        BinaryOperator.maxBy(Comparator.comparing(Instance::started))));
        newest.values()
                .forEach(instance ->
                        finding(new Progress(instance)).ifPresent(finding -> raise(finding, instance, findings)));
        unrecovered()
                .forEach(result -> result.stillBroken().stream()
                        .filter(one ->
                                targets.settings(new TargetId(one.target())).isPresent())
                        .limit(BROKEN_MAX)
                        .forEach(one -> findings.raise(finding(result, one))));
    }

    /** A rollout that has gone back is over, so closing its alarm clears that. The list remembers the closing for a day. */
    private void raise(Finding finding, Instance instance, Findings findings) {
        Instant ended = instance.ended();
        AlarmId id = finding.id();
        boolean isOver = ended != null
                && id.type().equals(WENT_BACK.name())
                && (findings.closedAt(id).filter(ended::isBefore).isPresent()
                        || (!findings.isRaised(id) && clock.instant().isAfter(ended.plus(Duration.ofDays(1)))));
        if (!isOver) {
            findings.raise(finding);
        }
    }

    /** The results of the last week in which something has not worked since the undo. */
    Stream<Verification> unrecovered() {
        return workflows
                .everyInstance()
                .filter(instance -> Optional.ofNullable(instance.ended())
                        .filter(ended -> clock.instant().isBefore(ended.plus(REMEMBERED)))
                        .isPresent())
                .flatMap(instance -> verifications.unrecovered(instance).stream());
    }

    /** Makes the alarm for a difference. Its readers may not all know the compliance rules. */
    private static Finding finding(Verification result, Verification.Difference broken) {
        String what = switch (broken.kind()) {
            case LOGIN ->
                broken.check().equals(HealthGate.WRITE)
                        ? "The right to write is still denied"
                        : "A new login still fails";
            case FAULTS ->
                broken.source().isEmpty() ? broken.title() + " is still raised" : "A compliance rule is still violated";
            case ENTRIES, ROAMING, PREFIXES, ALARM_LIST ->
                Verification.name(broken) + " was " + broken.before() + ", and is " + broken.afterUndo();
        };
        return new Finding(
                        NOT_RECOVERED.at(
                                Resource.of(new TargetId(broken.target()), Path.parse(broken.path())),
                                Long.toString(result.transaction())),
                        Severity.MAJOR,
                        what + " after the undo of transaction " + result.transaction())
                .mendedAt("/history/" + result.transaction());
    }

    /** Only the newest of those with one key counts. Changes with one title may run at the same time. */
    private static String key(Progress progress) {
        Instance instance = progress.instance();
        if (progress.isOfBundle()) {
            return instance.key();
        }
        return instance.ended() == null ? instance.id() : progress.title();
    }

    private Optional<Finding> finding(Progress progress) {
        Instance instance = progress.instance();
        String why = progress.message().orElse("");
        return switch (progress.status()) {
            case FAILED ->
                Optional.of(finding(progress, STALLED, Severity.MAJOR, "has stopped: " + why)
                        .causing(Set.of(AlarmType.WORKFLOW_FAILED.at(instance.resource(), instance.id()))));
            case ROLLED_BACK ->
                Optional.ofNullable(instance.ended())
                        .filter(ended ->
                                !progress.isCancelled() && clock.instant().isBefore(ended.plus(REMEMBERED)))
                        .filter(_ -> !hasLostItsTarget(progress))
                        .map(_ -> ofLoss(progress)
                                .orElseGet(
                                        () -> finding(progress, WENT_BACK, Severity.MINOR, "has gone back: " + why)));
            case SCHEDULED ->
                progress.obstacle()
                        .map(obstacle -> finding(progress, NOT_STARTED, Severity.MAJOR, "is held back: " + obstacle)
                                .mendedAt(page(progress)));
            case RUNNING, GOING_BACK ->
                unplannedWait(instance)
                        .map(what -> finding(progress, STALLED, Severity.MINOR, "waits for " + what)
                                .after(STALLED_AFTER));
            default -> Optional.empty();
        };
    }

    /** The alarm of a verified change is at what it has broken, so that its text may name that. */
    private Optional<Finding> ofLoss(Progress progress) {
        String id = progress.instance().id();
        return progress.rollout()
                .flatMap(verifications::of)
                .flatMap(result -> result.firstLoss()
                        .filter(lost ->
                                targets.settings(new TargetId(lost.target())).isPresent())
                        .map(lost -> new Finding(
                                        WENT_BACK.at(
                                                Resource.of(new TargetId(lost.target()), Path.parse(lost.path())), id),
                                        Severity.MINOR,
                                        result.story(lost))
                                .mendedAt("/rollouts/" + id)));
    }

    private boolean hasLostItsTarget(Progress progress) {
        return progress.isOfBundle()
                && progress.rollout()
                        .filter(rollout -> targets.settings(
                                        new TargetId(rollout.goal().target()))
                                .isEmpty())
                        .isPresent();
    }

    /** What it waits for, unless that is a person, a hold, a window or the soak time. */
    private static Optional<String> unplannedWait(Instance instance) {
        State.Pending pending = instance.state().pending();
        if (pending == null
                || !(pending.effect() instanceof Effect.Call call)
                || call.memo().path(PLANNED).asBoolean()
                || call.memo().has(Effect.Call.REQUEST)) {
            return Optional.empty();
        }
        // A wait that an earlier release has stored has only its words.
        return Optional.of(call.waitingFor().isEmpty() ? call.function() : call.waitingFor())
                .filter(what -> Stream.of("the soak time", "the next window", "the end of a hold", "the approval")
                        .noneMatch(what::startsWith));
    }

    private static String page(Progress progress) {
        return (progress.isOfBundle() ? "/targets/" + progress.requested("target") : "") + "/rollouts/"
                + progress.instance().id();
    }

    /** The alarm is the deployment's, so that its people see it. It is the rollout's own if there is no deployment. */
    private static Finding finding(Progress progress, AlarmType type, Severity severity, String what) {
        String id = progress.instance().id();
        String text = "The rollout of " + progress.title() + " " + what;
        return progress.rollout()
                .filter(_ -> progress.isOfBundle())
                .map(rollout -> new Finding(
                                type.at(Resource.of(
                                        new TargetId(rollout.goal().target()),
                                        Path.of(Deployment.named(
                                                "deployment", rollout.goal().deployment())))),
                                severity,
                                text)
                        .mendedAt(page(progress)))
                .orElseGet(() -> new Finding(type.at(progress.instance().resource(), id), severity, text)
                        .mendedAt("/workflows/" + id));
    }
}
