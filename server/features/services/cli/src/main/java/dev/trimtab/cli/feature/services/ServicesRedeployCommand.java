package dev.trimtab.cli.feature.services;

import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code services redeploy NAME}. It writes the definition as it is. */
@Command(
        name = "redeploy",
        description =
                "Writes the values of a service that an earlier release rendered otherwise. --dry-run shows them.")
final class ServicesRedeployCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "the service")
    private String name = "";

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final ChangeOptions options = new ChangeOptions();

    @Mixin
    private final ChangeOutput output;

    ServicesRedeployCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new ChangeOutput(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ServiceList.read(api).require(name);
            var change = new SystemChange();
            change.add("update", SystemChange.entry("service", name)).put("name", name);
            return output.make(api, change.request(), options);
        }
    }
}
