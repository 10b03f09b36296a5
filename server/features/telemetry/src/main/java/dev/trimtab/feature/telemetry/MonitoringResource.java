package dev.trimtab.feature.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.contract.telemetry.ProxyCallerDto;
import dev.trimtab.contract.telemetry.ScrapeGroupDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.metrics.Metrics;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;

/** What Prometheus, and a proxy in front of it, ask the server. */
record MonitoringResource(Kernel kernel, Instruments instruments, Dials dials) {
    /** nginx has 4 KiB for all headers of an answer. */
    private static final int ENTERPRISES_CHARS_MAX = 3000;

    /** {@code GET /metrics}. Its labels name targets, workflows, loops and dials. */
    void metrics(Call<?> call) {
        Principal principal = call.principal();
        PolicyDecision reader = kernel.authorizer().decide(principal, Action.READ, TargetId.SYSTEM);
        if (!reader.allows(Path.parse("/system/targets"))) {
            throw new Failure.Denied(principal.subject()
                            + " may not read the metrics; they need the right to read /system/targets")
                    .asException();
        }
        call.ctx()
                .header("Cache-Control", "no-store")
                .contentType(Metrics.CONTENT_TYPE)
                .result(instruments.metrics().scrape());
    }

    /** {@code GET /api/v1/service-discovery}, in the form of Prometheus' {@code http_sd_configs}. */
    List<ScrapeGroupDto> discovery(Call<?> call) {
        return kernel.reads().all(call.principal(), Action.READ).stream()
                .flatMap(target -> dials.scrapeTargets(target).stream())
                .map(scraped -> new ScrapeGroupDto(List.of(scraped.address()), scraped.labels()))
                .toList();
    }

    /**
     * {@code GET /api/v1/proxy-auth}, for nginx's {@code auth_request}. An empty list is refused, since a proxy may take it for no
     * restriction.
     */
    ProxyCallerDto proxyAuth(Call<?> call) {
        Principal principal = call.principal();
        String wanted = call.query().text("enterprise", "");
        List<String> enterprises = new ArrayList<>();
        for (VisibleTarget target : kernel.reads().all(principal, Action.READ)) {
            TargetId id = target.view().snapshot().target();
            if (!id.equals(TargetId.SYSTEM)
                    && (wanted.isEmpty() || id.value().equals(wanted))
                    && dials.areVisible(target, kernel.authorizer().decide(principal, Action.READ, id))) {
                enterprises.add(id.value());
            }
        }
        String header = String.join(",", enterprises);
        if (header.isEmpty() || header.length() > ENTERPRISES_CHARS_MAX) {
            throw new Failure.Denied(principal.subject()
                            + (header.isEmpty()
                                    ? " may not see the measurements of any such enterprise"
                                    : " may see more enterprises than a header holds; name one with ?enterprise="))
                    .asException();
        }
        call.ctx()
                .header(
                        "X-Trimtab-User",
                        URLEncoder.encode(principal.subject(), UTF_8).replace("%40", "@"))
                .header("X-Trimtab-Enterprises", header);
        return new ProxyCallerDto(principal.subject(), enterprises);
    }
}
