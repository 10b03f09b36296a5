package dev.trimtab.cli.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Outline;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.RefusedException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code workflows show ID}. */
@Command(
        name = "show",
        description =
                "Shows an instance: what it did, where it stands and what it waits for. Given the name of a workflow, it shows that.")
final class WorkflowsShowCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Parameters(
            index = "0",
            paramLabel = "ID",
            description = "the instance, as 'workflows instances' lists it; or a workflow")
    private String id = "";

    @Mixin
    private final WorkflowWait wait = new WorkflowWait();

    @Mixin
    private final OutputOptions output;

    WorkflowsShowCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    static String url(String id) {
        return "/api/v1/workflow-instances/" + URLEncoder.encode(id, StandardCharsets.UTF_8);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode found;
            try {
                found = api.send(ApiRequest.get(url(id))).body();
            } catch (RefusedException noInstance) {
                return showWorkflow(api, noInstance);
            }
            JsonNode instance = wait.until(found, api);
            output.print(instance, () -> details(instance));
            return wait.exitCode(instance);
        }
    }

    private int showWorkflow(ApiClient api, RefusedException noInstance) {
        if (noInstance.problem().status() != HttpURLConnection.HTTP_NOT_FOUND) {
            throw noInstance;
        }
        try {
            JsonNode workflow = api.send(ApiRequest.get("/api/v1/workflows/" + ApiRequest.encode(id)))
                    .body();
            output.print(workflow, () -> Outline.lines(workflow));
            return ExitCode.OK;
        } catch (RefusedException _) {
            throw noInstance;
        }
    }

    static List<String> details(JsonNode instance) {
        List<String> lines = new ArrayList<>();
        lines.add("instance " + Plain.of(instance.path("id")) + " of " + Plain.of(instance.path("workflow")) + " "
                + Plain.of(instance.path("version")));
        lines.add("status   " + Plain.of(instance.path("status")));
        lines.add("started  " + Plain.time(instance.path("started")) + " by " + Plain.of(instance.path("by")));
        for (String part : List.of("input", "output")) {
            if (!instance.path(part).isMissingNode()) {
                lines.add("%-8s ".formatted(part) + Plain.of(instance.path(part)));
            }
        }
        JsonNode waiting = instance.path("waiting");
        if (waiting.isObject()) {
            lines.add("waits    for " + Plain.of(waiting.path("for")) + " since " + Plain.time(waiting.path("since"))
                    + (waiting.has("until") ? " until " + Plain.time(waiting.path("until")) : ""));
        }
        if (waiting.has("question")) {
            lines.add("question " + Plain.of(waiting.path("question")));
        }
        if (instance.has("error")) {
            String detail = Plain.of(instance.at("/error/detail"));
            lines.add("error    " + Plain.of(instance.at("/error/title")) + (detail.isEmpty() ? "" : ": " + detail));
        }
        var table = new Table(List.of("step", "task", "ended", "took", "result", "transaction", "note"));
        for (JsonNode step : instance.path("steps")) {
            table.row(List.of(
                    Plain.of(step.path("number")),
                    task(Plain.of(step.path("task"))),
                    Plain.time(step.path("ended")),
                    duration(step),
                    Plain.of(step.path("result")),
                    Plain.of(step.path("transaction")),
                    Plain.of(step.path("note"))));
        }
        if (!instance.path("steps").isEmpty()) {
            lines.addAll(table.lines());
        }
        return lines;
    }

    private static String duration(JsonNode step) {
        Instant began = Instant.parse(step.path("began").asText());
        Instant ended = Instant.parse(step.path("ended").asText());
        return String.format(
                Locale.ROOT, "%.2f s", Duration.between(began, ended).toMillis() / 1000.0);
    }

    /** The names of a task and those around it, as the definition has them: {@code create/write} for {@code /do/0/create/try/5/write}. */
    private static String task(String place) {
        return place.replaceAll("/[^/]+/\\d+/", "/")
                .replace("/metadata/", " undone: ")
                .replaceFirst("^/", "");
    }
}
