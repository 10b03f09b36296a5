package dev.trimtab.cli.account;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users add NAME}. */
@Command(
        name = "add",
        description = "Adds one. The server chooses the password of a new user, and it is printed this once.")
final class AccountAddCommand implements Callable<Integer> {
    private final AccountKind kind;

    @Mixin
    private final ServerOptions server;

    @Parameters(paramLabel = "NAME", description = "its name")
    private String name = "";

    @Mixin
    private final AccountOptions account = new AccountOptions();

    @Option(
            names = "--inherit-bindings",
            description = "it gets the bindings that a recovery has restored for its name")
    private boolean inheritBindings;

    @Mixin
    private final OutputOptions output;

    AccountAddCommand(Terminal terminal, AccountKind kind) {
        this.kind = kind;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            var body = account.addTo(Json.object().put("name", name));
            if (inheritBindings) {
                body.put("inheritBindings", true);
            }
            JsonNode added =
                    api.send(new ApiRequest("POST", kind.url()).body(body)).body();
            output.print(added, () -> lines(added));
            return ExitCode.OK;
        }
    }

    private List<String> lines(JsonNode added) {
        return kind == AccountKind.USER
                ? UserPasswordCommand.lines(added)
                : List.of("added service account " + Plain.of(added.path("name"))
                        + "; now give it a token: trimtab service-accounts token " + Plain.of(added.path("name"))
                        + " TOKEN-NAME");
    }
}
