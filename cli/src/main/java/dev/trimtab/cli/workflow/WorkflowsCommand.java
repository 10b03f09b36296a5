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
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code workflows}, and what is done with them. */
@Command(
        name = "workflows",
        description = "Lists the workflows that can be started; starts one, and shows and steers what runs.")
public final class WorkflowsCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    private WorkflowsCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    public static CommandLine of(Terminal terminal) {
        var all = new CommandLine(new WorkflowsCommand(terminal))
                .addSubcommand(new WorkflowsStartCommand(terminal))
                .addSubcommand(new WorkflowsInstancesCommand(terminal))
                .addSubcommand(new WorkflowsShowCommand(terminal))
                .addSubcommand(new WorkflowsCancelFailedCommand(terminal));
        for (WorkflowDecision decision : WorkflowDecision.values()) {
            var command = new CommandLine(new WorkflowsDecideCommand(terminal, decision));
            command.getCommandSpec().usageMessage().description(decision.description());
            all.addSubcommand(decision.name(), command);
        }
        return all;
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode document = api.send(ApiRequest.get("/api/v1/workflows")).body();
            output.print(document, () -> table(document.path("workflows")));
            return ExitCode.OK;
        }
    }

    private static List<String> table(JsonNode workflows) {
        var table = new Table(List.of("name", "version", "enabled", "started by", "title"));
        for (JsonNode workflow : workflows) {
            String triggers = Plain.of(workflow.path("triggers"));
            table.row(List.of(
                    Plain.of(workflow.path("name")),
                    Plain.of(workflow.path("version")),
                    Plain.of(workflow.path("enabled")),
                    triggers.isEmpty() ? "request" : triggers,
                    Plain.of(workflow.path("title"))));
        }
        List<String> lines = new ArrayList<>(table.lines());
        for (JsonNode workflow : workflows) {
            for (JsonNode warning : workflow.path("warnings")) {
                lines.add("warning: " + Plain.of(workflow.path("name")) + " " + Plain.of(workflow.path("version"))
                        + ", " + Plain.of(warning));
            }
        }
        return lines;
    }
}
