package dev.trimtab.cli.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code workflows instances}. */
@Command(name = "instances", description = "Lists what runs and what has run, the newest first.")
final class WorkflowsInstancesCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Option(
            names = {"-w", "--workflow"},
            paramLabel = "NAME",
            description = "only those of this workflow")
    private String workflow = "";

    @Option(
            names = "--status",
            paramLabel = "STATUS",
            description = "only those that are running, failed, completed, cancelled or compensated")
    private String status = "";

    @Option(
            names = "--limit",
            paramLabel = "COUNT",
            defaultValue = "100",
            description = "how many at most, up to 1000; default 100")
    private int limit;

    @Mixin
    private final OutputOptions output;

    WorkflowsInstancesCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ApiRequest request = ApiRequest.get("/api/v1/workflow-instances").query("limit", String.valueOf(limit));
            request = workflow.isEmpty() ? request : request.query("workflow", workflow);
            request = status.isEmpty() ? request : request.query("status", status);
            JsonNode document = api.send(request).body();
            output.print(document, () -> table(document));
            return ExitCode.OK;
        }
    }

    private static List<String> table(JsonNode document) {
        JsonNode instances = document.path("instances");
        var table = new Table(List.of("id", "workflow", "about", "status", "started", "by", "waits for"));
        for (JsonNode instance : instances) {
            table.row(List.of(
                    Plain.of(instance.path("id")),
                    Plain.of(instance.path("workflow")),
                    Plain.of(instance.path("key")),
                    Plain.of(instance.path("status")),
                    Plain.time(instance.path("started")),
                    Plain.of(instance.path("by")),
                    Plain.of(instance.at("/waiting/for"))));
        }
        List<String> lines = new ArrayList<>(table.lines());
        int more = document.path("total").asInt() - instances.size();
        if (more > 0) {
            lines.add(more + " more; --limit shows up to 1000");
        }
        return lines;
    }
}
