package dev.trimtab.cli.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code workflows retry ID} and the like. */
@Command
final class WorkflowsDecideCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "ID", description = "the instance; 'workflows instances' lists them")
    private String id = "";

    @Option(
            names = {"-m", "--reason"},
            paramLabel = "TEXT",
            description = "why; the record of the instance keeps it")
    private String reason = "";

    @Mixin
    private final OutputOptions output;

    private final WorkflowDecision decision;

    WorkflowsDecideCommand(Terminal terminal, WorkflowDecision decision) {
        this.server = new ServerOptions(terminal);
        this.output = new OutputOptions(terminal);
        this.decision = decision;
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            var request = new ApiRequest("POST", WorkflowsShowCommand.url(id) + "/" + decision.resource());
            JsonNode instance = api.send(request.body(decision.body(reason))).body();
            output.print(instance, () -> WorkflowsShowCommand.details(instance));
            return ExitCode.OK;
        }
    }
}
