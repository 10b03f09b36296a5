package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ChangePrinter;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code diff --target T PATH VALUE}. */
@Command(
        name = "diff",
        description = "Shows what a set would change, and every rule it would break; nothing is changed.",
        footer = {"", "Of a delete, 'trimtab delete --dry-run' shows the same. NO_COLOR=1 leaves the colours out."})
public final class DiffCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Mixin
    private final ValueArguments value;

    @Mixin
    private final OutputOptions output;

    private final ChangePrinter printer;

    public DiffCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        value = new ValueArguments(terminal);
        output = new OutputOptions(terminal);
        printer = new ChangePrinter(terminal.ansi());
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ApiRequest request = value.request(api, target.name()).query("dry-run", "true");
            JsonNode change = api.send(request).body();
            output.print(change, () -> printer.wouldChange(change));
            return ExitCode.OK;
        }
    }
}
