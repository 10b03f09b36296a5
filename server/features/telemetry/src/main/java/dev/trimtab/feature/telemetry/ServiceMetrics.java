package dev.trimtab.feature.telemetry;

import dev.trimtab.core.runtime.controller.ControllerStatus;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What the services of the leader are doing: transactions, controllers and workflows. */
record ServiceMetrics(TransactionService transactions, Supervisor supervisor, Workflows workflows)
        implements Consumer<Samples> {
    @Override
    public void accept(Samples samples) {
        samples.gauge("last_transaction", "Index of the newest transaction").add(transactions.shown());
        controllers(samples);
        workflows(samples);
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
    }
}
