package dev.trimtab.cli.feature.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code git release TARGET}. */
@Command(
        name = "release",
        description =
                "Lets a target that is not restored be sent to its backends and written back. For administrators only.",
        footer = {"", "They get the target as it is now. If it is still empty, what they have of it is deleted."})
final class ReleaseCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "TARGET", description = "the target")
    private String target = "";

    @Option(
            names = {"-y", "--yes"},
            description = "does not ask at a terminal")
    private boolean yes;

    ReleaseCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
    }

    /** The lines for the member {@code unrestored} of an answer. */
    static List<String> unrestored(JsonNode answer) {
        List<String> lines = new ArrayList<>();
        answer.path("unrestored")
                .forEach(one -> lines.add("  " + Plain.of(one.path("target")) + ": " + Plain.of(one.path("reason"))));
        if (!lines.isEmpty()) {
            lines.addFirst("not restored, and neither sent nor written back until 'trimtab git release TARGET':");
        }
        return lines;
    }

    @Override
    public Integer call() throws IOException {
        if (!yes
                && terminal.isInteractive()
                && !terminal.agrees(
                        "Its backends and its repository lose what " + target + " does not have now. Release it?")) {
            terminal.err().println("trimtab: nothing was changed");
            return ExitCode.REFUSED;
        }
        try (ApiClient api = server.connect()) {
            api.send(new ApiRequest("POST", "/api/v1/targets/" + ApiRequest.encode(target) + "/release"));
        }
        terminal.out().println("released " + target);
        return ExitCode.OK;
    }
}
