package dev.trimtab.cli.account;

import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.client.Session;
import dev.trimtab.cli.client.SessionFile;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.contract.identity.IdentityApi;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code logout}. */
@Command(
        name = "logout",
        description = "Ends the last login on its server, and deletes the saved token.",
        footer = {"", "If the server does not answer, the token is kept, so that you can try again."})
public final class LogoutCommand implements Callable<Integer> {
    private final Terminal terminal;

    private final OutputOptions output;

    public LogoutCommand(Terminal terminal) {
        this.terminal = terminal;
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        var file = new SessionFile(terminal.sessionFile());
        Optional<Session> last = file.load().filter(session -> !session.token().isEmpty());
        if (last.isEmpty()) {
            output.print(Json.object(), () -> List.of("nobody is logged in"));
            return ExitCode.OK;
        }
        Session session = last.get();
        try (var api = new ApiClient(session.server(), session.token(), session.tls())) {
            Call.of(IdentityApi.LOGOUT).json(api);
        }
        file.save(new Session(session.server(), session.user(), "", "", session.tls()));
        output.print(
                Json.object().put("server", session.server().toString()).put("user", session.user()),
                () -> List.of("logged out at " + session.server()));
        return ExitCode.OK;
    }
}
