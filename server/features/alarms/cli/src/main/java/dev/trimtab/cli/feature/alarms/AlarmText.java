package dev.trimtab.cli.feature.alarms;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The alarm list for people. */
final class AlarmText {
    private static final List<String> SEVERITIES = List.of("critical", "major", "minor", "warning", "indeterminate");
    private static final int BENEATH_MAX = 5;
    private static final String INDENT = " ".repeat(10);

    private AlarmText() {}

    /** How many need somebody, of one severity and those above it. */
    static int count(JsonNode list, String least) {
        return SEVERITIES.subList(0, SEVERITIES.indexOf(least) + 1).stream()
                .mapToInt(word -> list.path("counts").path(word).asInt())
                .sum();
    }

    /** Such as {@code 1 critical, 2 minor, 1 shelved}; empty for none. */
    static String counts(JsonNode list) {
        return list.path("counts")
                .propertyStream()
                .filter(count -> count.getValue().asInt() > 0)
                .map(count -> count.getValue().asInt() + " " + Plain.safe(count.getKey()))
                .collect(Collectors.joining(", "));
    }

    static List<String> lines(JsonNode list) {
        List<String> lines = new ArrayList<>();
        list.path("unchecked").forEach(reason -> lines.add("not fresh: " + Plain.of(reason)));
        for (JsonNode alarm : list.path("alarms")) {
            lines.add("%-9s %s".formatted(Plain.of(alarm.path("severity")), Plain.of(alarm.path("text"))));
            lines.add(INDENT + Plain.of(alarm.path("advice")));
            lines.add(INDENT + id(alarm) + "  " + Plain.of(alarm.path("type")) + "  " + Plain.of(alarm.path("resource"))
                    + "  since " + Plain.time(alarm.path("raised")) + state(alarm));
            alarm.path("beneath")
                    .valueStream()
                    .limit(BENEATH_MAX)
                    .forEach(effect ->
                            lines.add(INDENT + "- " + Plain.of(effect.path("text")) + "  (" + id(effect) + ")"));
            if (alarm.path("beneathTotal").asInt() > BENEATH_MAX) {
                lines.add(INDENT + "- and " + (alarm.path("beneathTotal").asInt() - BENEATH_MAX) + " more");
            }
        }
        int more = list.path("total").asInt() - list.path("alarms").size();
        if (more > 0) {
            lines.add("and " + more + " more; see trimtab alarms --target NAME --limit 1000");
        }
        return lines;
    }

    private static String id(JsonNode alarm) {
        return Plain.of(alarm.path("id"));
    }

    private static String state(JsonNode alarm) {
        String by = alarm.has("operator") ? " by " + Plain.of(alarm.path("operator")) : "";
        String state = switch (alarm.path("operatorState").asText()) {
            case "ack" -> ", acknowledged" + by;
            case "closed" -> ", closed" + by;
            default -> "";
        };
        return state
                + (alarm.has("shelf") ? ", on the shelf " + Plain.of(alarm.path("shelf")) : "")
                + (alarm.has("shelvedUntil") ? ", shelved until " + Plain.time(alarm.path("shelvedUntil")) : "")
                + (alarm.path("note").asText().isEmpty() ? "" : " (" + Plain.of(alarm.path("note")) + ")");
    }
}
