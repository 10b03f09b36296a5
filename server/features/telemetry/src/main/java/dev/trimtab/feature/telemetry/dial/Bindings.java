package dev.trimtab.feature.telemetry.dial;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.instruments.metrics.Prometheus;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code /system/telemetry}.
 *
 * @param source null if no Prometheus is configured
 */
record Bindings(@Nullable Source source, List<Dial> dials, List<Scrape> scrapes) {
    /** Prometheus; {@code credentials} is the name of their folder, or empty. */
    record Source(String url, String credentials, Duration interval, Duration timeout) {}

    /** Null if no Prometheus is configured. */
    Prometheus.@Nullable Server server() {
        return source == null ? null : new Prometheus.Server(source.url(), source.credentials(), source.timeout());
    }

    /** Something to scrape; {@code port} is 0 for that of the leaf's value. */
    record Scrape(LabelledLeaf leaf, int port, String metricsPath) {}

    static SystemSection<Bindings> section(Targets targets) {
        return new SystemSection<>(targets.require(TargetId.SYSTEM).model(), "telemetry", Bindings::parse);
    }

    private static Bindings parse(JsonNode json) {
        JsonNode prometheus = json.path("prometheus");
        return new Bindings(
                prometheus.isMissingNode()
                        ? null
                        : new Source(
                                prometheus.path("url").asText().replaceFirst("/+$", ""),
                                prometheus.path("credentials").asText(),
                                Duration.ofSeconds(prometheus.path("interval").asLong()),
                                Duration.ofSeconds(prometheus.path("timeout").asLong())),
                json.path("dial")
                        .valueStream()
                        .map(Dial::parse)
                        .sorted(Comparator.comparing(Dial::name))
                        .toList(),
                json.path("scrape")
                        .valueStream()
                        .map(scrape -> new Scrape(
                                LabelledLeaf.parse(scrape),
                                scrape.path("port").asInt(),
                                scrape.path("metrics-path").asText()))
                        .toList());
    }
}
