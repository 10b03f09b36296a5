package dev.trimtab.feature.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.contract.telemetry.DeviceUsageDto;
import dev.trimtab.contract.telemetry.UsageDayDto;
import dev.trimtab.contract.telemetry.UsageDto;
import dev.trimtab.instruments.metrics.Prometheus;
import dev.trimtab.instruments.metrics.Prometheus.QueryException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a month of the usage exporter's series. The month's totals are the exporter's present values. The days come from the history of
 * Prometheus, and so end with its retention.
 */
record UsageReport(Prometheus prometheus, Prometheus.@Nullable Server server, String core, List<Card> cards) {
    private static final String NOT_MEASURED = "not-measured";
    private static final String SILENT =
            "The usage exporter does not answer Prometheus now, or its --core has changed. Its totals return with it.";

    /** The exporter serves a day's final total for all of the next day, so a few samples a day find it. */
    private static final Duration STEP = Duration.ofHours(6);

    /**
     * The totals belong to the IMSI, which has only digits.
     *
     * @param device empty if no device has the card
     */
    record Card(String imsi, String name, String device) {}

    static UsageDto notMeasured(String reason) {
        return new UsageDto(NOT_MEASURED, List.of(), List.of()).withReason(reason);
    }

    UsageDto of(boolean isLastMonth, Instant now, int limit) throws QueryException {
        String period = isLastMonth ? "period=\"last-month\"" : "period=\"this-month\"";
        JsonNode months = prometheus.query(server, "max by (date, zone) (" + missed(period) + ")");
        if (months.isEmpty()) {
            boolean isSilent = !prometheus
                    .query(
                            server,
                            "last_over_time(" + missed("period=\"this-month\"") + "[62d]) unless on (core) "
                                    + missed("period=\"this-month\""))
                    .isEmpty();
            return notMeasured(
                    isSilent
                            ? SILENT
                            : "Prometheus has no totals of that month from a usage exporter with --core " + core + ".");
        }
        if (months.size() > 1) {
            return notMeasured("The usage exporters of this core differ in their time zone or month.");
        }
        try {
            YearMonth month = YearMonth.parse(months.at("/0/metric/date").asText());
            ZoneId zone = ZoneId.of(months.at("/0/metric/zone").asText());
            boolean hasAll = !lacksExporter(month, period);
            Map<String, Long> totals = totals(period);
            Set<String> imsis = new HashSet<>(); // two devices may name one card
            List<DeviceUsageDto> distinct =
                    rows(cards.stream().filter(card -> imsis.add(card.imsi())).toList(), totals);
            return new UsageDto(
                            measured(hasAll && number(months.at("/0/value")) == 0),
                            days(month, zone, now, hasAll),
                            rows(cards, totals).stream().limit(limit).toList())
                    .withMonth(month.toString())
                    .withTimeZone(zone.getId())
                    .withUplink(
                            distinct.stream().mapToLong(DeviceUsageDto::uplink).sum())
                    .withDownlink(distinct.stream()
                            .mapToLong(DeviceUsageDto::downlink)
                            .sum());
        } catch (DateTimeException e) {
            throw new QueryException(true, "the series have no valid date and zone", e);
        }
    }

    /** Whether one of several user planes has reported for this month, and does so no more. */
    private boolean lacksExporter(YearMonth month, String period) throws QueryException {
        String query = "last_over_time(%s[62d]) unless ignoring (period) %s"
                .formatted(missed("period=\"this-month\",date=\"" + month + "\""), missed(period));
        return !prometheus.query(server, query).isEmpty();
    }

    private Map<String, Long> totals(String period) throws QueryException {
        Map<String, Long> bytes = new HashMap<>();
        for (JsonNode series : prometheus.query(server, "sum by (imsi, direction) (" + bytes(period) + ")")) {
            bytes.put(label(series, "imsi") + label(series, "direction"), number(series.path("value")));
        }
        return bytes;
    }

    /** A card without series has had no session while the exporter measured. */
    private static List<DeviceUsageDto> rows(List<Card> cards, Map<String, Long> bytes) {
        return cards.stream()
                .map(card -> new DeviceUsageDto(
                        card.device(),
                        card.name(),
                        bytes.getOrDefault(card.imsi() + "uplink", 0L),
                        bytes.getOrDefault(card.imsi() + "downlink", 0L)))
                .sorted(Comparator.comparingLong(one -> -one.uplink() - one.downlink()))
                .toList();
    }

    /** The newest sample of a day, and whether the day is complete in it. */
    private record Sample(long time, boolean isComplete) {}

    private List<UsageDayDto> days(YearMonth month, ZoneId zone, Instant now, boolean hasAll) throws QueryException {
        LocalDate today = LocalDate.ofInstant(now, zone);
        if (today.isBefore(month.atDay(1)) || today.isAfter(month.plusMonths(2).atDay(1))) {
            throw new QueryException(true, "the exporter's clock is wrong", null);
        }
        Instant first = month.atDay(1).atStartOfDay(zone).toInstant();
        Instant start = now.minus(STEP.multipliedBy(Duration.between(first, now).dividedBy(STEP)));
        String days = "period=~\"today|yesterday\",date=~\"" + month + "-..\"";
        Map<String, Sample> newest = new HashMap<>();
        for (JsonNode series :
                prometheus.range(server, "max by (date, period) (" + missed(days) + ")", start, now, STEP)) {
            for (JsonNode pair : series.path("values")) {
                long time = pair.path(0).asLong();
                boolean isFinal = label(series, "period").equals("yesterday") || time == now.getEpochSecond();
                newest.merge(
                        label(series, "date"),
                        new Sample(time, hasAll && isFinal && number(pair) == 0),
                        (one, other) -> one.time > other.time ? one : other);
            }
        }
        Map<String, Long> bytes = new HashMap<>();
        for (JsonNode series :
                prometheus.range(server, "sum by (date, direction) (" + bytes(days) + ")", start, now, STEP)) {
            series.path("values")
                    .forEach(pair ->
                            bytes.merge(label(series, "date") + label(series, "direction"), number(pair), Math::max));
        }
        return month.atDay(1)
                .datesUntil(month.plusMonths(1).atDay(1))
                .filter(day -> !day.isAfter(today))
                .map(day -> day(day.toString(), newest.get(day.toString()), bytes))
                .toList();
    }

    private static UsageDayDto day(String date, @Nullable Sample sample, Map<String, Long> bytes) {
        return sample == null
                ? new UsageDayDto(date, NOT_MEASURED)
                : new UsageDayDto(date, measured(sample.isComplete))
                        .withUplink(bytes.getOrDefault(date + "uplink", 0L))
                        .withDownlink(bytes.getOrDefault(date + "downlink", 0L));
    }

    private static String measured(boolean isComplete) {
        return isComplete ? "fully" : "partly";
    }

    /** JSON's escapes are PromQL's too. */
    private String missed(String matchers) {
        return "trimtab_usage_missed_seconds{core=" + new TextNode(core) + "," + matchers + "}";
    }

    private String bytes(String matchers) {
        return "trimtab_usage_bytes{core=" + new TextNode(core) + "," + matchers + ",imsi=~\""
                + cards.stream().map(Card::imsi).distinct().sorted().collect(Collectors.joining("|")) + "\"}";
    }

    private static String label(JsonNode series, String name) {
        return series.path("metric").path(name).asText();
    }

    private static long number(JsonNode pair) {
        return Math.round(pair.path(1).asDouble());
    }
}
