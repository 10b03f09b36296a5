package dev.trimtab.cli.model;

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
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code models list}. */
@Command(name = "list", description = "Lists the models that the server has loaded.")
final class ModelsListCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    ModelsListCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode document = api.send(ApiRequest.get("/api/v1/models")).body();
            output.print(
                    document,
                    () -> Stream.concat(
                                    table(document.path("models")).stream(),
                                    document.path("loading")
                                            .valueStream()
                                            .map(name -> name.asText() + " is still being loaded"))
                            .toList());
            return ExitCode.OK;
        }
    }

    private static List<String> table(JsonNode models) {
        var table = new Table(List.of("name", "version", "origin", "plugin", "title"));
        for (JsonNode model : models) {
            table.row(List.of(
                    Plain.of(model.path("name")),
                    Plain.of(model.path("version")),
                    Plain.of(model.at("/state/origin")),
                    Plain.of(model.at("/state/plugin")),
                    Plain.of(model.path("title"))));
        }
        return table.lines();
    }
}
