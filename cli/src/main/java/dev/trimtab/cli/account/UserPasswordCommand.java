package dev.trimtab.cli.account;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users password NAME}. */
@Command(
        name = "password",
        description =
                "Gives a user another password. Without a file the server chooses one, and it is printed this once.")
final class UserPasswordCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Parameters(paramLabel = "NAME", description = "whom")
    private String name = "";

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "a file whose first line is the password; - is standard input")
    private @Nullable Path file;

    @Mixin
    private final OutputOptions output;

    UserPasswordCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        ObjectNode body = Json.object();
        if (file != null) {
            body.put("password", terminal.text(file).lines().findFirst().orElse(""));
        }
        try (ApiClient api = server.connect()) {
            JsonNode changed = api.send(
                            AccountKind.USER.request("PUT", name, "password").body(body))
                    .body();
            output.print(changed, () -> lines(changed));
            return ExitCode.OK;
        }
    }

    /** What the person who asked has to pass on. */
    static List<String> lines(JsonNode user) {
        return List.of("user " + Plain.of(user.path("name")) + " has "
                + (user.has("password")
                        ? "the password " + Plain.of(user.path("password")) + " ; it is shown this once"
                        : "the password from the file"));
    }
}
