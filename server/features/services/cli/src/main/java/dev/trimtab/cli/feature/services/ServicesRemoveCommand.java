package dev.trimtab.cli.feature.services;

import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.ResourceUrls;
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

/** {@code services remove NAME}. */
@Command(
        name = "remove",
        description =
                "Removes a service that has no instances. Its model, and the targets and bindings of its offers, stay.")
final class ServicesRemoveCommand implements Callable<Integer> {
    @Parameters(paramLabel = "NAME", description = "the service")
    private String name = "";

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final ChangeOptions options = new ChangeOptions();

    @Mixin
    private final ChangeOutput output;

    ServicesRemoveCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new ChangeOutput(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ServiceList.read(api).require(name);
            return output.make(
                    api,
                    ResourceUrls.data("DELETE", "system", new ConfigPath(SystemChange.entry("service", name))),
                    options);
        }
    }
}
