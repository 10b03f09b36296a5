package dev.trimtab.feature.rollouts;

import com.google.common.hash.HashFunction;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.Router;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.changes.DeferredChanges;
import dev.trimtab.contract.rollouts.RolloutsApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.feature.rollouts.health.HealthReport;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.timeline.StagedChanges;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.Workflows;
import java.net.URL;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Brings a bundle's version to clusters, and a change or a service's template to targets, wave by wave. See ADR 123. */
public final class RolloutsFeature implements Feature {
    /** Of the definition of {@code rolling-change} 1.0.0, which made its waves itself. */
    private static final String FIRST_ROLLING_CHANGE =
            "8223fd95d48e53d161781f8093ba4c2553f2ca3062738a03e0af16690eefd878";

    private static final Duration RECHECK = Duration.ofSeconds(10);
    private static final Duration CLEAN_UP = Duration.ofMinutes(1);

    private final Subjects subjects;
    private final Orders orders;
    private final Workflows workflows;
    private final Ownership ownership;
    private final Rollouts all;
    private final Schedules schedules;
    private final DeferredRollouts deferred;
    private final RolloutAlarms own;
    private final LossAlarms losses;
    private final List<AlarmSource> alarms;

    public RolloutsFeature(
            Kernel kernel,
            Backends backends,
            Workflows workflows,
            Ownership ownership,
            FeaturePorts features,
            Supplier<HashFunction> keyed) {
        this.workflows = workflows;
        this.ownership = ownership;
        subjects = new Subjects(kernel, backends, features);
        workflows
                .unfinished()
                .forEach(open -> subjects.orders
                        .find(open.id())
                        .ifPresent(order -> subjects.supersessions.watch(open.id(), order)));
        orders = new Orders(kernel, subjects);
        all = new Rollouts(kernel, workflows, ownership, subjects);
        schedules = new Schedules(kernel, workflows, all, orders, subjects);
        deferred = new DeferredRollouts(all, orders, new HealthChecks(kernel, subjects), schedules, keyed);
        own = new RolloutAlarms(workflows, kernel.targets(), subjects.verifications, kernel.clock());
        losses = new LossAlarms(kernel, backends);
        alarms = List.of(new ReleaseAlarms(kernel.targets()), new OpenValueAlarms(kernel.targets()), own, losses);
    }

    @Override
    public String name() {
        return "rollouts";
    }

    @Override
    public void workflows(Library library) {
        new PlanSteps(ownership, subjects, orders).addTo(library);
        RolloutSteps.addTo(library, subjects, schedules);
        library.add(new RolloutGuard(orders.kernel().reads()));
        library.add(file("rollout.yaml"));
        library.add(file("change-rollout.yaml"));
        library.add(file("undo-rollout.yaml"));
        library.succeed(FIRST_ROLLING_CHANGE, file("rolling-change.yaml"));
    }

    private static URL file(String name) {
        return Objects.requireNonNull(RolloutsFeature.class.getResource(name));
    }

    @Override
    public List<AdmissionCheck> checks() {
        return List.of(subjects.supersessions, new ObservedMembers(subjects.supersessions::watched));
    }

    @Override
    public List<String> settings() {
        return List.of("rollouts");
    }

    @Override
    public List<Controller> controllers() {
        return List.of(
                Periodic.onLeader(
                        "rollout-cleanup",
                        CLEAN_UP,
                        () -> subjects.cleanUp(workflows.everyInstance().toList())),
                Periodic.onLeader(
                        "rollout-recovery", RECHECK, () -> own.unrecovered().forEach(subjects.verifications::recheck)));
    }

    @Override
    public Optional<UnfinishedWork> unfinishedWork() {
        return Optional.of(new OpenRollouts(all));
    }

    @Override
    public List<TargetId> troubled(Principal principal) {
        return losses.losing();
    }

    @Override
    public List<AlarmSource> alarms() {
        return alarms;
    }

    @Override
    public Optional<StagedChanges> stagedChanges() {
        return Optional.of(new HistoryNotes(
                workflows, subjects.verifications, orders.kernel().reads()));
    }

    @Override
    public Optional<DeferredChanges> deferredChanges() {
        return Optional.of(deferred);
    }

    @Override
    public void routes(RestApi api) {
        Router routes = api.routes();
        var times = new ScheduleResource(schedules, api);
        var rollouts = new RolloutResource(
                all,
                orders,
                new Undos(orders.kernel(), workflows, all, subjects),
                deferred.checks(),
                times,
                deferred,
                api);
        routes.answer(RolloutsApi.GET_VERIFICATION, rollouts::verification);
        routes.answer(RolloutsApi.LIST_LOSSES, call -> {
            TargetId target = ModelRequest.target(call.param("target"));
            return HealthReport.losses(
                    orders.kernel().reads().read(call.principal(), Action.READ, target), losses.at(target));
        });
        routes.answer(RolloutsApi.LIST_ROLLOUTS, rollouts::list);
        routes.answer(RolloutsApi.START_ROLLOUT, rollouts::start);
        routes.answer(RolloutsApi.START_CHANGE_ROLLOUT, rollouts::startChange);
        routes.answer(RolloutsApi.START_TEMPLATE_ROLLOUT, rollouts::startTemplate);
        routes.answer(RolloutsApi.PREVIEW_CHANGE_ROLLOUT, rollouts::previewChange);
        routes.answer(RolloutsApi.GET_ROLLOUT, rollouts::get);
        routes.answer(RolloutsApi.MOVE_ROLLOUT, rollouts::move);
        routes.answer(RolloutsApi.PREVIEW_SCHEDULED_ROLLOUT, times::preview);
        routes.answer(RolloutsApi.PAUSE_ROLLOUT, rollouts::pause);
        routes.answer(RolloutsApi.RESUME_ROLLOUT, rollouts::resume);
        routes.answer(RolloutsApi.ABORT_ROLLOUT, rollouts::abort);
        routes.answer(RolloutsApi.UNDO_ROLLOUT, rollouts::undo);
        routes.answer(RolloutsApi.PREVIEW_ROLLOUT_UNDO, rollouts::previewUndo);
    }

    @Override
    public void metrics(Samples samples) {
        List<Progress.Status> open = workflows.unfinished().stream()
                .filter(Progress::isRollout)
                .map(one -> new Progress(one).status())
                .toList();
        Samples.Family rollouts = samples.gauge("rollouts", "Rollouts that have not ended", "status");
        for (Progress.Status status : EnumSet.range(Progress.Status.SCHEDULED, Progress.Status.FAILED)) {
            rollouts.add(Collections.frequency(open, status), Samples.word(status));
        }
    }
}
