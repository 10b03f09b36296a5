package dev.trimtab.feature.rollouts;

import dev.trimtab.changes.How;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.StepFunction.Invocation;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Stores and moves the start times of rollouts. Thread-safe. Source: ADR 235. */
record Schedules(Kernel kernel, Workflows workflows, Rollouts rollouts, Orders orders, Subjects subjects) {
    /** Checks the start time of a request. Returns empty if the rollout is to start at once. */
    Optional<Schedule.Time> time(How.@Nullable Start start) {
        return Optional.ofNullable(start)
                .map(one -> Schedule.Time.of(
                        one.at(), one.withinSeconds(), kernel.clock().instant()));
    }

    /** Stores the schedule of a rollout that is about to start. */
    void store(String id, Schedule.Time time, Order.Author author, Policy policy, CommitResult tried) {
        // The leader of an earlier release would not know the schedule, and would start the rollout at once.
        if (!kernel.store().isUpgraded()) {
            throw Planner.refusal("a change can have a start time when all nodes of the cluster are upgraded");
        }
        requireOpenWindow(policy, time);
        subjects.schedules.put(id, new Schedule(time, author, Schedule.Reviewed.of(tried)), false);
    }

    private static void requireOpenWindow(Policy policy, Schedule.Time time) {
        policy.closedUntil(time.start()).filter(time.latest()::isBefore).ifPresent(opening -> {
            throw Planner.refusal("the windows of its policy are closed from " + time.start() + " to " + time.latest()
                    + "; the next window opens at " + opening);
        });
    }

    /** Returns empty for a rollout without a start time. */
    Optional<Schedule> of(Instance instance) {
        return Progress.hasSchedule(instance)
                ? Optional.of(subjects.schedules
                        .find(instance.id())
                        .orElseThrow(() -> Planner.refusal("the start time of the rollout is not stored; abort it")))
                : Optional.empty();
    }

    /** Makes a dry run of all waves together, with the rights of {@code principal}. */
    CommitResult tryOut(Principal principal, Progress progress) {
        return progress.isOfBundle()
                ? rollouts.validate(principal, progress.request())
                : orders.tryOut(principal, subjects.order(progress.instance().id()));
    }

    /** Makes the dry run as the rollout will before its first wave. */
    Schedule.Reviewed present(Schedule schedule, Progress progress) {
        return Schedule.Reviewed.of(tryOut(schedule.author().principal(), progress));
    }

    /** Returns the gate before the first wave; empty for a rollout without a start time. */
    Optional<StartGate> gate(Invocation call, Subject subject) {
        return workflows
                .anyInstance(call.instance())
                .flatMap(instance -> of(instance)
                        .map(schedule -> new StartGate(
                                schedule, call, subject, () -> present(schedule, new Progress(instance)))));
    }

    /**
     * Gives a rollout that has not started another time.
     *
     * @param withinSeconds null keeps the present tolerance
     * @param wasShown null if the reviewed difference stays; otherwise it tests whether the caller has seen the present one
     */
    Progress move(
            Principal principal,
            String id,
            Instant start,
            @Nullable Long withinSeconds,
            @Nullable Predicate<Schedule.Reviewed> wasShown,
            Consent consent) {
        rollouts.require(principal, id);
        return new Progress(workflows.steering().amend(principal, id, consent, instance -> {
            var progress = new Progress(instance);
            Schedule earlier = requireWaiting(progress);
            var time = Schedule.Time.of(
                    start,
                    withinSeconds == null ? earlier.time().withinSeconds() : withinSeconds,
                    kernel.clock().instant());
            rollouts.subject(principal, progress).ifPresent(subject -> requireOpenWindow(subject.policy(), time));
            Schedule.Reviewed reviewed =
                    wasShown == null ? earlier.reviewed() : accept(principal, progress, earlier, wasShown, consent);
            subjects.schedules.put(id, new Schedule(time, earlier.author(), reviewed), false);
        }));
    }

    Schedule requireWaiting(Progress progress) {
        return of(progress.instance())
                .filter(_ -> progress.waitsForSchedule())
                .orElseThrow(() ->
                        Planner.refusal("the rollout " + progress.instance().id()
                                + (Progress.hasSchedule(progress.instance())
                                        ? " has started or ended, so its start time is over"
                                        : " has no start time")));
    }

    private Schedule.Reviewed accept(
            Principal principal,
            Progress progress,
            Schedule earlier,
            Predicate<Schedule.Reviewed> wasShown,
            Consent consent) {
        kernel.transactions()
                .requireConsent(principal, consent, tryOut(principal, progress).effects());
        Schedule.Reviewed present = present(earlier, progress);
        if (!wasShown.test(present)) {
            throw Planner.refusal("the difference has changed again since you saw it. Review the difference again");
        }
        if (!progress.isOfBundle()) {
            subjects.renew(progress.instance().id());
        }
        return present;
    }
}
