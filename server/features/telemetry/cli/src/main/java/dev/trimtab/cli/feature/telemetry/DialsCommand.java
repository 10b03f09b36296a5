package dev.trimtab.cli.feature.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code dials --target T [PATH]}. */
@Command(name = "dials", description = "Shows a target's measurements with their age, beside their settings.")
final class DialsCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    /** Not required of the parser, which would ask for it before a verb. */
    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "whose dials; required")
    private String target = "";

    @Parameters(index = "0", arity = "0..1", paramLabel = "PATH", description = "only those at and below this node")
    private @Nullable ConfigPath path;

    @Mixin
    private final OutputOptions output;

    DialsCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        if (target.isEmpty()) {
            throw new WrongInputException("name a target: dials -t TARGET");
        }
        try (ApiClient api = server.connect()) {
            JsonNode document = api.send(ApiRequest.get(ResourceUrls.target(target) + "/dials")
                            .query("path", path == null ? "/" : path.text()))
                    .body();
            output.print(document, () -> lines(document));
            return ExitCode.OK;
        }
    }

    private static List<String> lines(JsonNode document) {
        var table = new Table(List.of("path", "value", "setting", "units", "age", "status"));
        document.path("dials")
                .forEach(dial -> table.row(List.of(
                        Plain.of(dial.path("path")),
                        Plain.of(dial.path("value")),
                        Plain.of(dial.at("/setting/value")),
                        Plain.of(dial.path("units")),
                        dial.has("age") ? dial.path("age").asLong() + " s" : "",
                        dial.has("value") || !dial.path("status").asText().equals("ok")
                                ? Plain.of(dial.path("status"))
                                : "no data")));
        List<String> lines = new ArrayList<>(table.lines());
        if (document.path("more").asBoolean()) {
            lines.add("there are more; name a PATH");
        }
        return lines;
    }
}
