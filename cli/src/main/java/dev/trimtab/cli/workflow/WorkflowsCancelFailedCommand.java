package dev.trimtab.cli.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code workflows cancel-failed NAME}. */
@Command(
        name = "cancel-failed",
        description = "Ends all instances of a workflow that have failed. What they have changed stays; say why.")
final class WorkflowsCancelFailedCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "NAME", description = "name of the workflow")
    private String name = "";

    @Option(
            names = {"-m", "--reason"},
            required = true,
            paramLabel = "TEXT",
            description = "why; the records of the instances keep it")
    private String reason = "";

    @Mixin
    private final OutputOptions output;

    WorkflowsCancelFailedCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        var request = new ApiRequest("POST", WorkflowsStartCommand.url(name) + "/cancel-failed")
                .body(Json.object().put("reason", reason));
        try (ApiClient api = server.connect()) {
            ObjectNode all = Json.object();
            JsonNode some;
            do { // the server ends a limited number at once
                some = api.send(request).body();
                int cancelled =
                        all.path("cancelled").asInt() + some.path("cancelled").asInt();
                all.put("cancelled", cancelled).set("left", some.path("left"));
            } while (some.path("left").asInt() > 0 && some.path("cancelled").asInt() > 0);
            output.print(all, () -> List.of(all.path("cancelled") + " cancelled"));
            return ExitCode.OK;
        }
    }
}
