package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.Schemas;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.SchemaText;
import dev.trimtab.client.ApiClient;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code explain --target T [PATH]}. */
@Command(
        name = "explain",
        description = "Says what a node is for, what it takes, and which rules hold for it.",
        footer = {
            "",
            "Example: trimtab explain --target acme /site/slice",
            "'trimtab pick' lists the values that a leaf may get now."
        })
public final class ExplainCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "/",
            paramLabel = "PATH",
            description = "such as /site/slice, with keys or without; the top when left out")
    private ConfigPath path = ConfigPath.ROOT;

    @Mixin
    private final OutputOptions output;

    public ExplainCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode schema = Schemas.of(api, target.name()).at(path);
            output.print(schema, () -> SchemaText.lines(schema));
            return ExitCode.OK;
        }
    }
}
