package dev.trimtab.cli.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rollout start DEPLOYMENT VERSION}. */
@Command(
        name = "start",
        description = "Rolls a version out over the clusters of a deployment, and shows the progress until it ends.")
final class RolloutStartCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(index = "0", paramLabel = "DEPLOYMENT", description = "name of the deployment")
    private String deployment = "";

    @Parameters(index = "1", paramLabel = "VERSION", description = "a version of its bundle")
    private String version = "";

    @Option(names = "--downgrade", description = "allows a version that is lower than the present one")
    private boolean downgrade;

    @Option(names = "--detach", description = "returns at once; the rollout runs in the server either way")
    private boolean detach;

    @Mixin
    private final OutputOptions output;

    RolloutStartCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        ObjectNode body = Json.object()
                .put("target", target.name())
                .put("deployment", deployment)
                .put("version", version)
                .put("downgrade", downgrade);
        var request = new ApiRequest("POST", RolloutCommand.URL)
                .body(body)
                .header("Idempotency-Key", UUID.randomUUID().toString());
        try (ApiClient api = server.connect()) {
            JsonNode rollout = api.send(request).body();
            if (detach) {
                output.print(rollout, () -> RolloutText.details(rollout));
                return ExitCode.OK;
            }
            return new RolloutFollower(api, output).follow(rollout);
        }
    }
}
