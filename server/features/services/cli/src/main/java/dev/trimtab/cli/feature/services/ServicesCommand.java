package dev.trimtab.cli.feature.services;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.grammar.ShowCommand;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code services}, and what is done with one. */
@Command(
        name = "services",
        description = "Lists services; adds, offers and tests one, and shows how its instances stand.")
final class ServicesCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    private ServicesCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    static CommandLine of(Terminal terminal) {
        return new CommandLine(new ServicesCommand(terminal))
                .addSubcommand(ShowCommand.of(terminal, ServiceCommands.SERVICES, "service", "NAME"))
                .addSubcommand(new ServicesAddCommand(terminal))
                .addSubcommand(new ServicesRemoveCommand(terminal))
                .addSubcommand(new ServicesRedeployCommand(terminal))
                .addSubcommand(new ServicesOfferCommand(terminal))
                .addSubcommand(new ServicesInstancesCommand(terminal))
                .addSubcommand(new InstanceAction.Adopt(terminal))
                .addSubcommand(new InstanceAction.Suspend(terminal))
                .addSubcommand(new InstanceAction.Resume(terminal))
                .addSubcommand(new InstanceAction.Detach(terminal))
                .addSubcommand(new ServicesTestCommand());
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ServiceList services = ServiceList.read(api);
            var table = new Table(List.of("service", "title", "model", "targets", "instances", "problem"));
            services.all()
                    .forEach(service -> table.row(List.of(
                            Plain.of(service.path("name")),
                            Plain.of(service.path("title")),
                            Plain.of(service.path("model")) + " " + Plain.of(service.path("version")),
                            Plain.safe(String.join(", ", ServiceList.targets(service))),
                            String.valueOf(service.findValues("instances").stream()
                                    .mapToLong(JsonNode::asLong)
                                    .sum()),
                            Plain.of(service.path("problem")))));
            output.print(services.document(), table::lines);
            return ExitCode.OK;
        }
    }
}
