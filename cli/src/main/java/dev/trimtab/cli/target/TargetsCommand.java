package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.client.TargetList;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code targets}. */
@Command(
        name = "targets",
        description =
                "Lists what can be configured, and how its backend stands to its configuration. One target is shown"
                        + " with the systems behind its adapter.")
public final class TargetsCommand implements Callable<Integer> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "TARGET", description = "the target to show")
    private String target = "";

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    public TargetsCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            if (!target.isEmpty()) {
                JsonNode one =
                        api.send(ApiRequest.get(ResourceUrls.target(target))).body();
                output.print(one, () -> BackendState.lines(one));
                return ExitCode.OK;
            }
            JsonNode document = new TargetList(api).all();
            output.print(
                    document,
                    () -> Stream.concat(
                                    table(document.path("targets")).stream(),
                                    document.path("loading")
                                            .valueStream()
                                            .map(name -> name.asText() + " waits for its model to be loaded"))
                            .toList());
            return ExitCode.OK;
        }
    }

    private static List<String> table(JsonNode targets) {
        var table = new Table(List.of("name", "model", "version", "connection", "sync", "intended", "applied"));
        for (JsonNode target : targets) {
            JsonNode state = target.path("state");
            table.row(List.of(
                    Plain.of(target.path("name")),
                    Plain.of(target.path("model")),
                    Plain.of(target.path("version")),
                    Plain.of(state.path("connection")),
                    BackendState.sync(state),
                    Plain.of(target.path("revision")),
                    Plain.of(state.path("applied-revision"))));
        }
        return table.lines();
    }
}
