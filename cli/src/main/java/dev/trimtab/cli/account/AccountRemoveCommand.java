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

/** {@code users remove NAME}. */
@Command(name = "remove", description = "Removes one; its logins and tokens end at once.")
final class AccountRemoveCommand implements Callable<Integer> {
    private final AccountKind kind;

    @Mixin
    private final ServerOptions server;

    @Parameters(paramLabel = "NAME", description = "whom")
    private String name = "";

    @Mixin
    private final OutputOptions output;

    AccountRemoveCommand(Terminal terminal, AccountKind kind) {
        this.kind = kind;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            api.send(kind.request("DELETE", name));
            output.print(Json.object().put("name", name), () -> List.of("removed " + kind.words() + " " + name));
            return ExitCode.OK;
        }
    }
}
