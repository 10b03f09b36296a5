package dev.trimtab.feature.telemetry;

import dev.trimtab.api.feature.Feature;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.RestApi;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.metrics.Samples;
import java.util.List;

/** Dials, timelines, and the metrics of one set of services. */
public final class TelemetryFeature implements Feature {
    private final Platform platform;
    private final Dials dials;

    public TelemetryFeature(Platform platform) {
        this.platform = platform;
        dials = new Dials(platform.targets(), platform.logins(), platform.clock());

        Instruments instruments = platform.instruments();
        platform.transactions().observe((stages, transaction, failure) -> {
            instruments.tracing().answered(stages, transaction, failure != null);
            instruments.metrics().answered(stages, transaction, failure);
        });
        instruments.metrics().leads(true);
    }

    @Override
    public List<AdmissionCheck> checks() {
        return List.of(dials.check(platform.models()));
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
        ResourceRoutes routes = api.routes();
        SessionResource session = api.session();
        var monitoring = new MonitoringResource(platform, dials);
        routes.get("/metrics", session.guarded(AuditEvent.Action.READ, monitoring::metrics));
        routes.get("/api/v1/service-discovery", session.known(monitoring::discovery));
        routes.get("/api/v1/proxy-auth", session.guarded(AuditEvent.Action.READ, monitoring::proxyAuth));
        routes.get("/api/v1/transactions/{index}/timeline", session.known(new TimelineResource(platform)::get));
        var resource = new DialResource(platform.reads(), dials);
        routes.get("/api/v1/targets/{target}/dials", session.known(resource::list));
        routes.get("/api/v1/targets/{target}/dials/history", session.known(resource::history));
        routes.post(
                "/api/v1/dials/{name}/preview", session.administers(new DialPreviewResource(platform, dials)::post));
    }

    @Override
    public void metrics(Samples samples) {

        new MemoryMetrics(platform).accept(samples);
        new BackendMetrics(platform.targets(), platform.past()).accept(samples);
        new ServiceMetrics(platform.transactions(), platform.supervisor(), platform.workflows()).accept(samples);
        Samples.Family up = samples.gauge("dial_up", "1 if Prometheus has answered the dial's last query", "dial");
        dials.statuses().forEach((dial, status) -> up.add(status == Dials.Status.OK ? 1 : 0, dial));
    }

    @Override
    public void close() {
        platform.instruments().metrics().leads(false);

        dials.close();
    }
}
