package dev.trimtab.cli.config;

import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code set --target T PATH VALUE}. */
@Command(
        name = "set",
        description = "Writes a value.",
        footer = {
            "",
            "Example: trimtab set --target acme '/traffic-class[traffic-class-id=gold]' '{\"qci\": 4, \"arp\": 2}'",
            "A VALUE that begins with a hyphen comes after --, and a member that is null is deleted."
        })
public final class SetCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Mixin
    private final ValueArguments value;

    @Mixin
    private final ChangeOptions options = new ChangeOptions();

    @Mixin
    private final ChangeOutput output;

    public SetCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        value = new ValueArguments(terminal);
        output = new ChangeOutput(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            return output.make(api, value.request(api, target.name()), options);
        }
    }
}
