package dev.trimtab.feature.rollouts;

import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.Router;
import dev.trimtab.contract.rollouts.RolloutsApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Rolls a version out to clusters of the model {@code lifecycle}, wave by wave. */
public final class RolloutsFeature implements Feature {
    private final Workflows workflows;
    private final Ownership ownership;
    private final Rollouts all;
    private final List<AlarmSource> alarms;

    public RolloutsFeature(Kernel kernel, Workflows workflows, Ownership ownership) {
        this.workflows = workflows;
        this.ownership = ownership;
        all = new Rollouts(workflows, kernel.reads(), kernel.transactions(), ownership, kernel.clock());
        alarms = List.of(new ReleaseAlarms(kernel.targets()), new RolloutAlarms(workflows, kernel.clock()));
    }

    @Override
    public String name() {
        return "rollouts";
    }

    @Override
    public void workflows(Library library) {
        RolloutSteps.addTo(library, ownership);
        library.add(Objects.requireNonNull(RolloutsFeature.class.getResource("rollout.yaml")));
    }

    @Override
    public Optional<UnfinishedWork> unfinishedWork() {
        return Optional.of(new OpenRollouts(all));
    }

    @Override
    public List<AlarmSource> alarms() {
        return alarms;
    }

    @Override
    public void routes(RestApi api) {
        Router routes = api.routes();
        var rollouts = new RolloutResource(all);
        routes.answer(RolloutsApi.LIST_ROLLOUTS, rollouts::list);
        routes.answer(RolloutsApi.START_ROLLOUT, rollouts::start);
        routes.answer(RolloutsApi.GET_ROLLOUT, rollouts::get);
        routes.answer(RolloutsApi.PAUSE_ROLLOUT, rollouts::pause);
        routes.answer(RolloutsApi.RESUME_ROLLOUT, rollouts::resume);
        routes.answer(RolloutsApi.ABORT_ROLLOUT, rollouts::abort);
    }

    @Override
    public void metrics(Samples samples) {
        List<Progress.Status> open = workflows.unfinished().stream()
                .filter(one -> one.workflow().equals(Rollouts.WORKFLOW))
                .map(one -> new Progress(one).status())
                .toList();
        Samples.Family rollouts = samples.gauge("rollouts", "Rollouts that have not ended", "status");
        for (Progress.Status status : EnumSet.range(Progress.Status.RUNNING, Progress.Status.FAILED)) {
            rollouts.add(Collections.frequency(open, status), Samples.word(status));
        }
    }
}
