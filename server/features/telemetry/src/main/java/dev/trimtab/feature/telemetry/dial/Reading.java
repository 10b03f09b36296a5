package dev.trimtab.feature.telemetry.dial;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * What Prometheus said of one dial.
 *
 * @param since when it got this status
 * @param problem empty if there is none
 * @param samples by the labels of their instances; unless the status is OK, those of the last reading that was
 * @param time when the samples were asked for
 */
record Reading(
        Dials.Status status, Instant since, String problem, Map<Map<String, String>, Double> samples, Instant time) {
    private static final int SERIES_MAX = 100_000;

    static Reading none(Instant now) {
        return new Reading(Dials.Status.UNAVAILABLE, now, "it has not been read yet", Map.of(), now);
    }

    /** The one that follows this. */
    Reading next(Dial dial, Bindings.@Nullable Source source, Prometheus prometheus, Instant now) {
        try {
            Map<Map<String, String>, Double> read = samples(dial, prometheus.query(source, dial.queryForAll()));
            return new Reading(Dials.Status.OK, status == Dials.Status.OK ? since : now, "", read, now);
        } catch (Prometheus.QueryException e) {
            Dials.Status next = e.isOfQuery() ? Dials.Status.FAILED : Dials.Status.UNAVAILABLE;
            return new Reading(next, next == status ? since : now, String.valueOf(e.getMessage()), samples, time);
        }
    }

    private static Map<Map<String, String>, Double> samples(Dial dial, JsonNode result)
            throws Prometheus.QueryException {
        if (result.size() > SERIES_MAX) {
            throw unfit("the query gives more than " + SERIES_MAX + " series");
        }
        if (!result.isEmpty()
                && result.valueStream().allMatch(series -> dial.identify(series).containsValue(""))) {
            throw unfit("no series of the query has all of the labels "
                    + dial.leaf().labelNames());
        }
        Map<Map<String, String>, Double> samples = new HashMap<>();
        for (JsonNode series : result) {
            Map<String, String> labels = dial.identify(series);
            OptionalDouble sample = number(series.path("value"));
            if (sample.isPresent() && !labels.containsValue("") && samples.put(labels, sample.getAsDouble()) != null) {
                throw unfit("the query gives several series for one instance; aggregate by "
                        + dial.leaf().labelNames());
            }
        }
        return samples;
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
