package dev.trimtab.feature.telemetry;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.Router;
import dev.trimtab.contract.telemetry.TelemetryApi;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.transaction.CommitObserver;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.feature.telemetry.dial.SiteAccess;
import dev.trimtab.feature.telemetry.link.Links;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.metrics.Prometheus;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.List;

/** Dials, links to logs, timelines, and the metrics of one set of services. */
public final class TelemetryFeature implements Feature {
    private final Kernel kernel;
    private final Instruments instruments;
    private final History history;
    private final ChangeSets changeSets;
    private final RequestMemory memory;
    private final PastService past;
    private final Supervisor supervisor;
    private final Workflows workflows;
    private final Dials dials;
    private final Links links;

    public TelemetryFeature(
            Kernel kernel,
            Prometheus prometheus,
            SiteAccess sites,
            Instruments instruments,
            History history,
            ChangeSets changeSets,
            RequestMemory memory,
            PastService past,
            Supervisor supervisor,
            Workflows workflows) {
        this.kernel = kernel;
        this.instruments = instruments;
        this.history = history;
        this.changeSets = changeSets;
        this.memory = memory;
        this.past = past;
        this.supervisor = supervisor;
        this.workflows = workflows;
        dials = new Dials(kernel.targets(), prometheus, sites, kernel.clock());

        links = new Links(kernel.targets());
        instruments.metrics().leads(true);
    }

    @Override
    public String name() {
        return "telemetry";
    }

    @Override
    public List<String> settings() {
        return List.of("telemetry");
    }

    @Override
    public List<AdmissionCheck> checks() {
        return List.of(dials.check(kernel.models()), links.check(kernel.models()));
    }

    @Override
    public List<CommitObserver> commitObservers() {
        return List.of(instruments.tracing()::command, () -> instruments.metrics()::answered);
    }

    @Override
    public List<Controller> controllers() {
        return List.of(dials.reader());
    }

    @Override
    public List<AlarmSource> alarms() {
        return List.of(dials.alarms());
    }

    @Override
    public void routes(RestApi api) {
        Router routes = api.routes();
        var monitoring = new MonitoringResource(kernel, instruments, dials);
        routes.handle(TelemetryApi.GET_METRICS, monitoring::metrics);
        routes.answer(TelemetryApi.DISCOVER_SERVICES, monitoring::discovery);
        routes.answer(TelemetryApi.AUTHORIZE_FOR_PROXY, monitoring::proxyAuth);
        routes.answer(TelemetryApi.GET_TIMELINE, new TimelineResource(kernel, history, instruments)::get);
        var resource = new DialResource(kernel.reads(), dials);
        routes.answer(TelemetryApi.LIST_DIALS, resource::list);
        routes.answer(TelemetryApi.GET_DIAL_HISTORY, resource::history);
        routes.answer(TelemetryApi.GET_USAGE, new UsageResource(kernel, dials)::get);
        routes.answer(TelemetryApi.PREVIEW_DIAL, new DialPreviewResource(kernel, changeSets, dials)::post);
        var linkResource = new LinkResource(kernel, history, links);
        routes.answer(TelemetryApi.LIST_LINKS, linkResource::ofNode);
        routes.answer(TelemetryApi.LIST_TRANSACTION_LINKS, linkResource::ofTransaction);
    }

    @Override
    public void metrics(Samples samples) {

        new MemoryMetrics(kernel, memory).accept(samples);
        new BackendMetrics(kernel.targets(), past).accept(samples);
        new ServiceMetrics(kernel.transactions(), supervisor, workflows).accept(samples);
        Samples.Family up = samples.gauge("dial_up", "1 if Prometheus has answered the dial's last query", "dial");
        dials.statuses().forEach((dial, status) -> up.add(status == Dials.Status.OK ? 1 : 0, dial));
    }

    @Override
    public void close() {
        instruments.metrics().leads(false);

        dials.close();
    }
}
