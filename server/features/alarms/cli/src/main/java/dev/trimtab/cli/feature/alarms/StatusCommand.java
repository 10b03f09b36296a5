package dev.trimtab.cli.feature.alarms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code status}: what the portal's first page shows. */
@Command(
        name = "status",
        description = "Shows the alarms, what waits for you, and the rollouts under way.",
        footer = {"", "It ends with 0 if no alarm needs somebody, with 4 if one does, and with 3 if that is not known."
        })
final class StatusCommand implements Callable<Integer> {
    private static final Set<String> UNDER_WAY = Set.of("running", "paused", "catching-up", "going-back", "failed");

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "only the alarms and rollouts of this target")
    private String target = "";

    @Option(
            names = "--fail-on",
            paramLabel = "SEVERITY",
            description = "the least severity that makes it end with 4: ${COMPLETION-CANDIDATES}; any without it")
    private Severity least = Severity.indeterminate;

    /** As they are typed. */
    enum Severity {
        indeterminate,
        warning,
        minor,
        major,
        critical
    }

    StatusCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ObjectNode status = (ObjectNode) api.send(ApiRequest.get(AlarmsCommand.URL)
                            .query("target", target)
                            .query("limit", "50"))
                    .body();
            Set<String> groups = api.send(ApiRequest.get("/api/v1/me"))
                    .body()
                    .path("groups")
                    .valueStream()
                    .map(JsonNode::asText)
                    .collect(Collectors.toSet());
            add(
                    status,
                    "changeRequests",
                    api.send(ApiRequest.get("/api/v1/change-requests")).body(),
                    one -> one.path("mayDecide").asBoolean()
                            && one.path("status").asText().equals("waiting"));
            add(
                    status,
                    "commits",
                    api.send(ApiRequest.get("/api/v1/pending-commits")).body(),
                    one -> one.path("may-decide").asBoolean());
            add(
                    status,
                    "instances",
                    api.send(ApiRequest.get("/api/v1/workflow-instances")
                                    .query("status", "running")
                                    .query("limit", "1000"))
                            .body(),
                    one -> groups.contains(one.at("/waiting/group").asText()));
            add(
                    status,
                    "rollouts",
                    api.send(ApiRequest.get("/api/v1/rollouts").query("limit", "1000"))
                            .body(),
                    one -> UNDER_WAY.contains(one.path("status").asText())
                            && (target.isEmpty() || one.path("target").asText().equals(target)));
            output.print(status, () -> lines(status));
            if (AlarmText.count(status, least.name()) > 0) {
                return ExitCode.DIFFERENT;
            }
            return status.path("fresh").asBoolean() ? ExitCode.OK : ExitCode.NO_VERDICT;
        }
    }

    private static void add(ObjectNode status, String list, JsonNode answer, Predicate<JsonNode> wanted) {
        answer.path(list).valueStream().filter(wanted).forEach(status.putArray(list)::add);
    }

    private static List<String> lines(JsonNode status) {
        List<String> waiting = new ArrayList<>();
        status.path("changeRequests")
                .forEach(one -> waiting.add("a change by " + Plain.of(one.path("author")) + ": trimtab requests show "
                        + Plain.of(one.path("id"))));
        status.path("commits")
                .forEach(one -> waiting.add("a commit by " + Plain.of(one.path("principal")) + " is undone at "
                        + ChangeText.deadline(one) + ": trimtab pending confirm " + Plain.of(one.path("id"))));
        status.path("instances")
                .forEach(one -> waiting.add(Plain.of(one.at("/waiting/question")) + ": trimtab workflows show "
                        + Plain.of(one.path("id"))));
        List<String> lines = new ArrayList<>(List.of(headline(status, waiting.isEmpty())));
        lines.addAll(AlarmText.lines(status));
        section(lines, "Waiting for you", waiting);
        section(
                lines,
                "Rollouts",
                status.path("rollouts")
                        .valueStream()
                        .map(one -> Plain.of(one.path("deployment")) + " " + Plain.of(one.path("version")) + " in "
                                + Plain.of(one.path("target")) + ": " + Plain.of(one.path("status")) + ", wave "
                                + Plain.of(one.path("wave")))
                        .toList());
        return lines;
    }

    private static String headline(JsonNode status, boolean nothingWaits) {
        String counts = AlarmText.counts(status);
        if (!counts.isEmpty()) {
            return "Alarms: " + counts;
        }
        if (!status.path("fresh").asBoolean()) {
            return "It is not known whether all is well.";
        }
        return nothingWaits ? "All is well." : "No alarms.";
    }

    private static void section(List<String> lines, String title, List<String> items) {
        if (!items.isEmpty()) {
            lines.addAll(List.of("", title));
            items.forEach(item -> lines.add("  " + item));
        }
    }
}
