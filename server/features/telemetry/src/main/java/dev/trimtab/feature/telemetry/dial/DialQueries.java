package dev.trimtab.feature.telemetry.dial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.instruments.metrics.Prometheus;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends a dial's query to the Prometheus of a site, or for null to the server's. A site gets no login. Thread-safe. */
record DialQueries(Prometheus prometheus, SiteAccess access) {
    /** The reading that follows {@code last}. */
    Reading read(Reading last, Dial dial, Bindings bindings, @Nullable SitePrometheus site, Instant now) {
        try {
            return last.read(
                    dial, labelled(prometheus.query(server(bindings, site), dial.queryForAll(site)), dial, site), now);
        } catch (Prometheus.QueryException e) {
            return last.failed(
                    e.isOfQuery() ? Dials.Status.FAILED : Dials.Status.UNAVAILABLE,
                    String.valueOf(e.getMessage()),
                    now);
        }
    }

    /** The times of a range query. */
    record Range(Instant start, Instant end, Duration step) {}

    /** The pairs of time and value of these instances. */
    Stream<JsonNode> history(
            Dial dial,
            Bindings bindings,
            @Nullable SitePrometheus site,
            Set<Map<String, String>> instances,
            Range range)
            throws Prometheus.QueryException {
        Map<String, String> common = new TreeMap<>(instances.iterator().next());
        instances.forEach(labels -> common.entrySet().retainAll(labels.entrySet()));
        String query = dial.leaf().members() == null ? dial.queryFor(common, site) : dial.queryForAny(instances, site);
        JsonNode result = prometheus.range(server(bindings, site), query, range.start(), range.end(), range.step());
        return labelled(result, dial, site)
                .valueStream()
                .filter(series -> instances.contains(dial.identify(series)))
                .flatMap(series -> series.path("values").valueStream());
    }

    Prometheus.@Nullable Server server(Bindings bindings, @Nullable SitePrometheus site)
            throws Prometheus.QueryException {
        if (site == null) {
            return bindings.server();
        }
        URI address = site.address()
                .orElseThrow(() -> new Prometheus.QueryException(
                        false,
                        "the site's Prometheus needs an HTTP or HTTPS URL without a login, query or fragment",
                        null));
        Optional<String> refusal = access.refusal(site.target(), address);
        if (refusal.isPresent()) {
            throw new Prometheus.QueryException(false, refusal.get(), null);
        }
        return new Prometheus.Server(address.toString(), "", bindings.timeout());
    }

    /** Adds the target's label to a site's series that lack it. */
    private static JsonNode labelled(JsonNode result, Dial dial, @Nullable SitePrometheus site) {
        for (JsonNode series : result) {
            if (site != null && !dial.leaf().isShared() && series.path("metric") instanceof ObjectNode labels) {
                labels.putIfAbsent(
                        dial.leaf().targetLabel(), new TextNode(site.target().value()));
            }
        }
        return result;
    }
}
