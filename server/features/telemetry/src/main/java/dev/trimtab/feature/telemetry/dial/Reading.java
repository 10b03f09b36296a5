package dev.trimtab.feature.telemetry.dial;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.instruments.metrics.Prometheus;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What Prometheus said of one dial.
 *
 * @param since when it got this status
 * @param problem empty if there is none
 * @param samples by the labels of their instances; unless the status is OK, those of the last reading that was
 * @param ambiguous the instances for which the query gave several series; they have no sample
 * @param time when the samples were asked for
 */
record Reading(
        Dials.Status status,
        Instant since,
        String problem,
        Map<Map<String, String>, Double> samples,
        Set<Map<String, String>> ambiguous,
        Instant time) {
    private static final int SERIES_MAX = 100_000;

    private static final String UNREAD = "it has not been read yet";

    boolean isUnread() {
        return problem.equals(UNREAD);
    }

    static Reading none(Instant now) {
        return new Reading(Dials.Status.UNAVAILABLE, now, UNREAD, Map.of(), Set.of(), now);
    }

    /** The one that follows this, if there is no result. */
    Reading failed(Dials.Status next, String why, Instant now) {
        return new Reading(next, next == status ? since : now, why, samples, ambiguous, time);
    }

    /** The one that follows this, if no instance needs the query. */
    Reading skipped(Instant now) {
        return new Reading(Dials.Status.OK, status == Dials.Status.OK ? since : now, "", Map.of(), Set.of(), now);
    }

    /** The same, with the site in its problem. */
    Reading naming(SitePrometheus site) {
        return new Reading(status, since, site.target() + ", " + site + ": " + problem, samples, ambiguous, time);
    }

    /** The status of one instance: what one enterprise's series get wrong is no failure of the others. */
    Dials.Status status(Set<Map<String, String>> series) {
        return status == Dials.Status.OK && isAmbiguous(series) ? Dials.Status.FAILED : status;
    }

    boolean isAmbiguous(Set<Map<String, String>> series) {
        return series.stream().anyMatch(ambiguous::contains);
    }

    /** The value of an instance with these series; null if none has a sample, or one is ambiguous. */
    @Nullable Double sum(Set<Map<String, String>> series) {
        return isAmbiguous(series)
                ? null
                : series.stream()
                        .flatMap(labels -> Stream.ofNullable(samples.get(labels)))
                        .reduce(Double::sum)
                        .orElse(null);
    }

    /** The one that follows this, if the query has this result. */
    Reading read(Dial dial, JsonNode result, Instant now) throws Prometheus.QueryException {
        if (!result.isEmpty()
                && result.valueStream().allMatch(series -> dial.identify(series).containsValue(""))) {
            throw unfit("no series of the query has all of the labels "
                    + dial.leaf().labelNames());
        }
        Map<Map<String, String>, Double> read = new HashMap<>();
        Set<Map<String, String>> twice = new HashSet<>();
        for (JsonNode series : result) {
            Map<String, String> labels = dial.identify(series);
            OptionalDouble sample = number(series.path("value"));
            if (sample.isPresent() && !labels.containsValue("") && read.put(labels, sample.getAsDouble()) != null) {
                twice.add(labels);
            }
        }
        if (read.size() > SERIES_MAX) {
            throw unfit("the query gives more than " + SERIES_MAX + " series");
        }
        read.keySet().removeAll(twice);
        String example = twice.stream()
                .map(labels -> new TreeMap<>(labels).toString())
                .min(Comparator.naturalOrder())
                .map(labels -> "the query gives several series for " + twice.size() + " of the instances, such as "
                        + labels + "; aggregate by " + dial.leaf().labelNames())
                .orElse("");
        return new Reading(Dials.Status.OK, status == Dials.Status.OK ? since : now, example, read, twice, now);
    }

    private static Prometheus.QueryException unfit(String message) {
        return new Prometheus.QueryException(true, message, null);
    }

    /** The value of Prometheus' pair of time and value; empty for NaN and infinity. */
    static OptionalDouble number(JsonNode pair) {
        double value = pair.path(1).asDouble(Double.NaN);
        return Double.isFinite(value) ? OptionalDouble.of(value) : OptionalDouble.empty();
    }
}
