package dev.trimtab.cli.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Rollouts as lines of text. */
final class RolloutText {
    /** Of more clusters, only those that need attention are listed. */
    private static final int LISTED_MAX = 30;

    private static final Set<String> UNREMARKABLE = Set.of("ready", "pending", "updating", "rolled-back");

    private RolloutText() {}

    static List<String> table(JsonNode rollouts) {
        var table = new Table(List.of("id", "target", "deployment", "version", "status", "wave", "by", "started"));
        for (JsonNode rollout : rollouts) {
            table.row(List.of(
                    text(rollout, "id"),
                    text(rollout, "target"),
                    text(rollout, "deployment"),
                    text(rollout, "version"),
                    text(rollout, "status"),
                    text(rollout, "wave") + "/" + text(rollout, "waveCount"),
                    text(rollout, "by"),
                    Plain.time(rollout.path("started"))));
        }
        return table.lines();
    }

    static String title(JsonNode rollout) {
        String from = rollout.has("fromVersion") ? " from " + text(rollout, "fromVersion") : "";
        return "rollout " + text(rollout, "id") + ": " + text(rollout, "deployment") + from + " to "
                + text(rollout, "version") + " on " + text(rollout, "target");
    }

    /** One line, which changes when something has happened. */
    static String progress(JsonNode rollout) {
        int wave = rollout.path("wave").asInt();
        if (text(rollout, "status").equals("going-back")) {
            return "going back: " + text(rollout, "message");
        }
        String where = wave == 0
                ? "before the first wave"
                : "wave " + wave + " of " + text(rollout, "waveCount") + ": "
                        + counts(rollout.path("waves").path(wave - 1));
        return where + waiting(rollout).map(waiting -> "; " + waiting).orElse("");
    }

    private static Optional<String> waiting(JsonNode rollout) {
        JsonNode pause = rollout.path("pause");
        JsonNode waiting = rollout.path("waiting");
        if (!pause.isMissingNode()) {
            return Optional.of("paused by " + text(pause, "by") + ": " + text(pause, "reason"));
        }
        if (waiting.has("question")) {
            return Optional.of("waiting for " + text(waiting, "group") + " to approve: trimtab workflows approve "
                    + text(rollout, "id"));
        }
        return waiting.has("for") ? Optional.of("waiting for " + text(waiting, "for")) : Optional.empty();
    }

    private static String counts(JsonNode wave) {
        Map<String, Long> counts = wave.path("clusters")
                .valueStream()
                .collect(Collectors.groupingBy(
                        cluster -> text(cluster, "standing"), TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(one -> one.getValue() + " " + one.getKey())
                .collect(Collectors.joining(", "));
    }

    static List<String> details(JsonNode rollout) {
        List<String> lines = new ArrayList<>(List.of(title(rollout)));
        lines.add(text(rollout, "status") + (rollout.has("message") ? ": " + text(rollout, "message") : ""));
        waiting(rollout).ifPresent(lines::add);
        var waves = new Table(List.of("wave", "status", "clusters"));
        var clusters = new Table(List.of("cluster", "wave", "standing", "wanted", "running", "health", "message"));
        boolean listsAll = rollout.path("waves").findValues("standing").size() <= LISTED_MAX;
        int listed = 0;
        for (JsonNode wave : rollout.path("waves")) {
            waves.row(List.of(text(wave, "name"), text(wave, "status"), counts(wave)));
            for (JsonNode cluster : wave.path("clusters")) {
                if (listsAll || !UNREMARKABLE.contains(text(cluster, "standing"))) {
                    clusters.row(List.of(
                            text(cluster, "name"),
                            text(wave, "name"),
                            text(cluster, "standing"),
                            text(cluster, "wantedVersion"),
                            text(cluster, "runningVersion"),
                            text(cluster, "health"),
                            text(cluster, "message")));
                    listed++;
                }
            }
        }
        if (!rollout.path("waves").isEmpty()) {
            lines.add("");
            lines.addAll(waves.lines());
        }
        if (listed > 0) {
            lines.add("");
            lines.addAll(clusters.lines());
        }
        return lines;
    }

    private static String text(JsonNode node, String name) {
        return Plain.of(node.path(name));
    }
}
