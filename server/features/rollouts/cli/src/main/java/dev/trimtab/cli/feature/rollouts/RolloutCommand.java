package dev.trimtab.cli.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rollouts}, and what is done with rollouts. */
@Command(name = "rollouts", description = "Lists rollouts; starts one, and shows and steers it.")
final class RolloutCommand implements Callable<Integer> {
    static final String URL = "/api/v1/rollouts";

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "only those of this target")
    private String target = "";

    private RolloutCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    static CommandLine of(Terminal terminal) {
        return new CommandLine(new RolloutCommand(terminal))
                .addSubcommand(new RolloutStartCommand(terminal))
                .addSubcommand(new RolloutActions.Status(terminal))
                .addSubcommand(new RolloutActions.Pause(terminal))
                .addSubcommand(new RolloutActions.Resume(terminal))
                .addSubcommand(new RolloutActions.Abort(terminal));
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ApiRequest request = ApiRequest.get(URL);
            JsonNode document = api.send(target.isEmpty() ? request : request.query("target", target))
                    .body();
            output.print(document, () -> RolloutText.table(document.path("rollouts")));
            return ExitCode.OK;
        }
    }
}
