package dev.trimtab.feature.telemetry;

import dev.trimtab.api.instruments.Instruments;
import dev.trimtab.api.metrics.Metrics;
import dev.trimtab.api.metrics.Samples;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.controller.Supervisor;
import dev.trimtab.core.southbound.backend.ApplyObserver;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.Targets;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.feature.loops.Loops;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.workflow.runtime.Login;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;

/** Loops, dials, log levels and the metrics of one set of services. It begins and ends with them. */
public final class Telemetry implements AutoCloseable {
    private final Instruments instruments;
    private final Loops loops;
    private final Dials dials;
    private final Deque<Runnable> endings = new ArrayDeque<>();

    /** The services that it observes and guards. */
    public record Services(
            RecordStore store,
            Targets targets,
            Models models,
            Authorizer authorizer,
            TransactionService transactions,
            ChangeSets changeSets,
            Workflows workflows,
            Supervisor supervisor,
            Login.Source logins,
            InstantSource clock) {}

    /** The guard rails are in force on return. The transaction service has to be started. */
    public Telemetry(Instruments instruments, Services services) {
        this.instruments = instruments;
        Targets targets = services.targets();
        TransactionService transactions = services.transactions();
        loops = new Loops(services.store(), targets, services.authorizer(), services.changeSets(), services.clock());
        loops.guard(transactions);
        services.workflows().refuseLoops(loops::isLoop);
        dials = new Dials(targets, services.logins(), services.clock());
        transactions.addCheck(dials.check(services.models()));
        Metrics metrics = instruments.metrics();
        transactions.observe((stages, transaction, failure) -> {
            instruments.tracing().answered(stages, transaction, failure != null);
            metrics.answered(stages, transaction, failure);
        });
        endings.push(dials::close);
        endings.push(new LogLevels(targets)::close);
        endings.push(services.supervisor().start(dials.reader())::close);
        endings.push(services.supervisor().start(loops.cleaner())::close);
        endings.push(metrics.add(new BackendMetrics(targets)));
        endings.push(metrics.add(new ServiceMetrics(transactions, services.supervisor(), services.workflows(), loops)));
        endings.push(metrics.add(this::dialMetrics));
        metrics.leads(true);
        endings.push(() -> metrics.leads(false));
    }

    private void dialMetrics(Samples samples) {
        Samples.Family up = samples.gauge("dial_up", "1 if Prometheus has answered the dial's last query", "dial");
        dials.statuses().forEach((dial, status) -> up.add(status == Dials.Status.OK ? 1 : 0, dial));
    }

    /** Times and traces the changes that are sent to backends. */
    public ApplyObserver applyObserver() {
        return (backend, transactions) -> {
            ApplyObserver.Attempt traced = instruments.tracing().applying(backend, transactions);
            long start = System.nanoTime();
            return outcome -> {
                traced.end(outcome);
                instruments.metrics().applied(outcome, System.nanoTime() - start);
            };
        };
    }

    public Instruments instruments() {
        return instruments;
    }

    public Loops loops() {
        return loops;
    }

    public Dials dials() {
        return dials;
    }

    @Override
    public void close() {
        while (!endings.isEmpty()) {
            endings.pop().run();
        }
    }
}
