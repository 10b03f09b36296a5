package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** How one target's backends are, and each system behind them, for people. */
final class BackendState {
    private BackendState() {}

    /** @param target as the API has it */
    static List<String> lines(JsonNode target) {
        JsonNode state = target.path("state");
        var facts = new Table(List.of("", ""));
        fact(facts, "target", Plain.of(target.path("name")));
        fact(facts, "model", Plain.of(target.path("model")) + " " + Plain.of(target.path("version")));
        fact(facts, "revision", Plain.of(target.path("revision")));
        fact(facts, "connection", Plain.of(state.path("connection")));
        fact(facts, "sync", sync(state));
        fact(facts, "applied", Plain.of(state.path("applied-revision")));
        fact(facts, "reported", Plain.time(target.path("reported")));
        fact(facts, "reason", Plain.of(state.path("last-error")));
        if (state.path("partly-in-effect").asBoolean()) {
            fact(facts, "not in effect", "see 'accounting " + Plain.of(target.path("name")) + "'");
        }
        int differences = state.path("drift").path("differences").asInt();
        fact(facts, "drift", differences == 0 ? "" : "differences: " + differences);
        state.path("module-difference").forEach(one -> fact(facts, "differs", Plain.of(one)));
        state.path("left-behind").forEach(one -> fact(facts, "left behind", Plain.of(one)));
        for (JsonNode system : state.path("system")) {
            system.path("left-behind")
                    .forEach(one -> fact(facts, "left behind", Plain.of(one) + " at " + Plain.of(system.path("name"))));
        }
        if (!state.path("master-arbitration").asBoolean(true)) {
            fact(facts, "arbitration", "none: the backend would not refuse a server that has been replaced");
        }
        List<String> lines =
                new ArrayList<>(facts.lines().subList(1, facts.lines().size()));
        if (!state.path("backend").isEmpty()) {
            lines.add("");
            lines.addAll(backends(state.path("backend")));
        }
        if (!state.path("system").isEmpty()) {
            lines.add("");
            lines.addAll(systems(state.path("system")));
        }
        return lines;
    }

    static String sync(JsonNode state) {
        return Plain.of(state.path("sync")) + (state.path("partly-in-effect").asBoolean() ? ", partly in effect" : "");
    }

    /** @param remarks as the API's accounting has them */
    static List<String> remarks(List<JsonNode> remarks) {
        var table = new Table(List.of("path", "status", "reason"));
        for (JsonNode remark : remarks) {
            String enforced = remark.has("enforced") ? " Enforced: " + Plain.of(remark.path("enforced")) + "." : "";
            table.row(List.of(
                    Plain.of(remark.path("path")),
                    Plain.of(remark.path("status")),
                    Plain.of(remark.path("reason")) + enforced));
        }
        return table.lines();
    }

    private static void fact(Table facts, String name, String value) {
        if (!value.isEmpty()) {
            facts.row(List.of(name, value));
        }
    }

    private static List<String> backends(JsonNode backends) {
        var table = new Table(List.of("backend", "sync", "applied", "reason"));
        backends.valueStream()
                .sorted(Comparator.comparing(backend -> backend.path("name").asText()))
                .forEach(backend -> table.row(List.of(
                        Plain.of(backend.path("name")),
                        sync(backend),
                        Plain.of(backend.path("applied-revision")),
                        Plain.of(backend.path("last-error")))));
        return table.lines();
    }

    private static List<String> systems(JsonNode systems) {
        var table = new Table(List.of("system", "status", "since", "reason"));
        for (JsonNode system : systems) {
            table.row(List.of(
                    Plain.of(system.path("name")),
                    Plain.of(system.path("status")),
                    Plain.time(system.path("since")),
                    Plain.of(system.path("reason"))));
        }
        return table.lines();
    }
}
