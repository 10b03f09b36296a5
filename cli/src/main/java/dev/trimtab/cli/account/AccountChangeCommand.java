package dev.trimtab.cli.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users change NAME}. */
@Command(
        name = "change",
        description = "Gives one other groups or another description, disables or enables it. Takes effect at once.")
final class AccountChangeCommand implements Callable<Integer> {
    private final AccountKind kind;

    @Mixin
    private final ServerOptions server;

    @Parameters(paramLabel = "NAME", description = "whom")
    private String name = "";

    @Mixin
    private final AccountOptions account = new AccountOptions();

    @ArgGroup
    private @Nullable State state;

    @Mixin
    private final OutputOptions output;

    private static final class State {
        @Option(names = "--disable", description = "refuses it from now on")
        private boolean disable;

        @Option(names = "--enable", description = "lets it in again")
        @SuppressWarnings("UnusedVariable") // picocli sees to it that one of the two is there
        private boolean enable;
    }

    AccountChangeCommand(Terminal terminal, AccountKind kind) {
        this.kind = kind;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        ObjectNode body = account.addTo(Json.object());
        if (state != null) {
            body.put("disabled", state.disable);
        }
        if (body.isEmpty()) {
            throw new WrongInputException("nothing to change: give --groups, --description, --disable or --enable");
        }
        try (ApiClient api = server.connect()) {
            JsonNode changed = api.send(kind.request("PATCH", name).body(body)).body();
            output.print(changed, () -> List.of("changed " + kind.words() + " " + name));
            return ExitCode.OK;
        }
    }
}
