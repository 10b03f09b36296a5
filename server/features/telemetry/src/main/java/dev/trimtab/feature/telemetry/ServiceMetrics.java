package dev.trimtab.feature.telemetry;

import dev.trimtab.api.metrics.Samples;
import dev.trimtab.core.controller.ControllerStatus;
import dev.trimtab.core.controller.Supervisor;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.feature.loops.Loop;
import dev.trimtab.feature.loops.Loops;
import dev.trimtab.feature.rollouts.Progress;
import dev.trimtab.feature.rollouts.Rollouts;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What the services of the leader are doing: transactions, controllers, workflows, rollouts and loops. */
public record ServiceMetrics(TransactionService transactions, Supervisor supervisor, Workflows workflows, Loops loops)
        implements Consumer<Samples> {
    @Override
    public void accept(Samples samples) {
        samples.gauge("last_transaction", "Index of the newest transaction").add(transactions.shown());
        controllers(samples);
        workflows(samples);
        loops(samples);
    }

    private void controllers(Samples samples) {
        Samples.Family count = samples.gauge("controllers", "Controllers that run", "controller");
        Samples.Family unhealthy =
                samples.gauge("controllers_unhealthy", "Controllers that have a problem", "controller");
        Samples.Family failures = samples.counter("controller_failures", "Failures of controllers", "controller");
        for (ControllerStatus status : supervisor.status()) {
            count.add(status.count(), status.name());
            unhealthy.add(status.problems().size(), status.name());
            failures.add(status.failures(), status.name());
        }
    }

    private void workflows(Samples samples) {
        List<Instance> unfinished = workflows.unfinished();
        Samples.Family instances = samples.gauge(
                "workflow_instances", "Instances that run, or have failed and wait", "workflow", "status");
        unfinished.stream()
                .collect(Collectors.groupingBy(
                        one -> List.of(one.workflow(), Samples.word(one.state().status())), Collectors.counting()))
                .forEach((labels, count) -> instances.add(count, labels.getFirst(), labels.getLast()));
        List<Progress.Status> open = unfinished.stream()
                .filter(one -> one.workflow().equals(Rollouts.WORKFLOW))
                .map(one -> new Progress(one).status())
                .toList();
        Samples.Family rollouts = samples.gauge("rollouts", "Rollouts that have not ended", "status");
        for (Progress.Status status : EnumSet.range(Progress.Status.RUNNING, Progress.Status.FAILED)) {
            rollouts.add(Collections.frequency(open, status), Samples.word(status));
        }
    }

    private void loops(Samples samples) {
        Samples.Family mode = samples.gauge("loop_mode", "1 for the mode of each loop", "loop", "mode");
        Samples.Family proposals = samples.gauge("loop_proposals", "Proposals that wait for a reviewer", "loop");
        Samples.Family refusals =
                samples.counter("loop_refusals", "Changes that guard rails have refused", "loop", "reason");
        for (Loop loop : loops.all()) {
            mode.add(1, loop.name(), Samples.word(loop.mode()));
            proposals.add(loops.waiting(loop), loop.name());
            loops.refusals().counts(loop.name()).forEach((reason, count) -> refusals.add(count, loop.name(), reason));
        }
    }
}
