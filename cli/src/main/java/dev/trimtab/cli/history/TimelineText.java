package dev.trimtab.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import java.util.List;
import java.util.Locale;

/** The stages of a transaction as a table with bars. */
final class TimelineText {
    private static final int BAR = 30;

    private TimelineText() {}

    static List<String> lines(JsonNode timeline) {
        if (timeline.path("stages").isEmpty()) {
            return List.of(
                    "no timeline: the server keeps timelines only for its newest transactions, and loses them at a restart");
        }
        double total = timeline.path("stages")
                .valueStream()
                .mapToDouble(stage -> stage.path("start-ms").asDouble()
                        + stage.path("duration-ms").asDouble())
                .reduce(0.001, Math::max);
        var table = new Table(List.of("stage", "start", "took", "", "outcome", "where"));
        for (JsonNode stage : timeline.path("stages")) {
            double start = Math.max(0, stage.path("start-ms").asDouble());
            double took = stage.path("duration-ms").asDouble();
            table.row(
                    stage.path("stage"),
                    String.format(Locale.ROOT, "%8.2f ms", start),
                    String.format(Locale.ROOT, "%8.2f ms", took),
                    " ".repeat((int) (BAR * start / total)) + "#".repeat(Math.max(1, (int) (BAR * took / total))),
                    stage.path("outcome"),
                    stage.has("detail") ? stage.path("detail") : backend(stage));
        }
        return table.and().addPresent("trace {}", timeline.path("trace")).toList();
    }

    private static String backend(JsonNode stage) {
        String name = stage.path("backend").asText("default");
        return Plain.of(stage.path("target")) + (name.equals("default") ? "" : "/" + name);
    }
}
