package dev.trimtab.cli.account;

import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code service-accounts revoke ACCOUNT NAME}. */
@Command(name = "revoke", description = "Makes a token worthless at once.")
final class TokenRevokeCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "ACCOUNT", description = "whose")
    private String account = "";

    @Parameters(index = "1", paramLabel = "NAME", description = "the token's name")
    private String name = "";

    @Mixin
    private final OutputOptions output;

    TokenRevokeCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            api.send(AccountKind.SERVICE.request("DELETE", account, "tokens", name));
            output.print(
                    Json.object().put("account", account).put("name", name),
                    () -> List.of("revoked token " + name + " of " + account));
            return ExitCode.OK;
        }
    }
}
