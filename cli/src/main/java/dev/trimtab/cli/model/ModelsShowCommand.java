package dev.trimtab.cli.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.text.Outline;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code models show MODEL [VERSION]}. */
@Command(name = "show", description = "Shows one model: its modules, and how its code is.")
final class ModelsShowCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "MODEL", description = "the model's name")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "VERSION", description = "such as 2.1.0; default the newest")
    private String version = "";

    @Mixin
    private final OutputOptions output;

    ModelsShowCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            String url = ResourceUrls.model(name, version.isEmpty() ? newest(api) : version);
            JsonNode document = api.send(ApiRequest.get(url)).body();
            output.print(document, () -> Outline.lines(document));
            return ExitCode.OK;
        }
    }

    private String newest(ApiClient api) {
        return Names.MODEL_VERSIONS.read(api, "", name).stream()
                .max(Comparator.comparing(ModelsShowCommand::numbers, Arrays::compare))
                .orElseThrow(() -> new WrongInputException("there is no model '" + name + "'"));
    }

    private static int[] numbers(String version) {
        return Arrays.stream(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
    }
}
