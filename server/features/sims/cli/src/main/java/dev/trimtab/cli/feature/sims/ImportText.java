package dev.trimtab.cli.feature.sims;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The summary of an import, for people. */
final class ImportText {

    private static final int ROWS_MAX = 20;

    private static final List<Map.Entry<String, String>> OUTCOMES = List.of(
            Map.entry("new", "new"),
            Map.entry("changed", "changed"),
            Map.entry("unchanged", "unchanged"),
            Map.entry("hidden", "with keys that you may not compare"),
            Map.entry("retired", "retired and left as they are"));

    private ImportText() {}

    static List<String> lines(JsonNode summary, boolean withRows) {
        JsonNode cards = summary.path("cards");
        long all = cards.valueStream().mapToLong(JsonNode::asLong).sum();
        List<String> lines = new ArrayList<>(withRows ? rows(summary.path("rows"), all) : List.of());
        String outcomes = OUTCOMES.stream()
                .filter(outcome -> cards.path(outcome.getKey()).asLong() > 0)
                .map(outcome -> cards.path(outcome.getKey()).asLong() + " " + outcome.getValue())
                .collect(Collectors.joining(", "));
        lines.add("cards: " + outcomes + "; " + summary.path("with-keys").asLong() + " of " + all + " come with keys");
        if (summary.path("new-devices").asLong() + summary.path("new-members").asLong() > 0) {
            lines.add("devices: " + summary.path("new-devices").asLong() + " new, "
                    + summary.path("new-members").asLong() + " put into the group");
        }
        if (!summary.path("dropped").isEmpty()) {
            lines.add("not stored: " + joined(summary.path("dropped")));
        }
        summary.path("notes").forEach(note -> lines.add("note: " + Plain.of(note)));
        return lines;
    }

    private static List<String> rows(JsonNode rows, long all) {
        var table = new Table(List.of("line", "card", "imsi", "iccid", "secrets", "outcome"));
        rows.valueStream()
                .limit(ROWS_MAX)
                .forEach(row -> table.row(List.of(
                        Plain.of(row.path("line")),
                        Plain.of(row.path("sim-id")),
                        Plain.of(row.path("imsi")),
                        Plain.of(row.path("iccid")),
                        joined(row.path("secrets")),
                        Plain.of(row.path("outcome"))
                                + (row.path("changes").isEmpty() ? "" : ": " + joined(row.path("changes"))))));
        List<String> lines = new ArrayList<>(table.lines());
        if (all > ROWS_MAX) {
            lines.add("and " + (all - ROWS_MAX) + " more");
        }
        return lines;
    }

    private static String joined(JsonNode texts) {
        return texts.valueStream().map(Plain::of).collect(Collectors.joining(", "));
    }
}
