package dev.trimtab.feature.telemetry;

import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.http.RestServices;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.core.audit.AuditEvent;
import dev.trimtab.feature.loops.LoopResource;

/** The routes of this package. */
public final class TelemetryRoutes {
    private TelemetryRoutes() {}

    public static void add(
            ResourceRoutes routes, SessionResource session, RestServices services, TransactionJson json) {
        var monitoring = new MonitoringResource(services);
        routes.get("/metrics", session.guarded(AuditEvent.Action.READ, monitoring::metrics));
        routes.get("/api/v1/service-discovery", session.known(monitoring::discovery));
        routes.get("/api/v1/proxy-auth", session.guarded(AuditEvent.Action.READ, monitoring::proxyAuth));
        routes.get("/api/v1/transactions/{index}/timeline", session.known(new TimelineResource(services)::get));
        var dials = new DialResource(services.reads(), services.telemetry().dials());
        routes.get("/api/v1/targets/{target}/dials", session.known(dials::list));
        routes.get("/api/v1/targets/{target}/dials/history", session.known(dials::history));
        var loops = new LoopResource(services.telemetry().loops(), services.history(), json);
        routes.get("/api/v1/loops", session.known(loops::list));
        routes.get("/api/v1/loops/{name}", session.known(loops::get));
        routes.post("/api/v1/loops/{name}/release", session.administers(loops::release));
    }
}
