package dev.trimtab.cli.account;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code service-accounts token ACCOUNT NAME}. */
@Command(
        name = "token",
        description = "Makes a token and prints it, this once and nothing else.",
        footer = {
            "",
            "Example: trimtab service-accounts token ci pipeline --days 30 > token; trimtab targets --token-file token"
        })
final class TokenCreateCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "ACCOUNT", description = "whose")
    private String account = "";

    @Parameters(index = "1", paramLabel = "NAME", description = "tells the token from the account's others")
    private String name = "";

    @Option(
            names = "--days",
            paramLabel = "DAYS",
            defaultValue = "90",
            description = "how long it is good, at most 3650")
    private int days = 90;

    @Mixin
    private final OutputOptions output;

    TokenCreateCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            var body = Json.object().put("name", name).put("days", days);
            JsonNode issued = api.send(AccountKind.SERVICE
                            .request("POST", account, "tokens")
                            .body(body))
                    .body();
            output.print(issued, () -> List.of(Plain.of(issued.path("token"))));
            return ExitCode.OK;
        }
    }
}
