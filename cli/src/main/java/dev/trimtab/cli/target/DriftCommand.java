package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drift}. */
@Command(name = "drift", description = "Shows where a target's backend differs from the configuration, and settles it.")
public final class DriftCommand implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "TARGET", description = "the target's name")
    private String target = "";

    @ArgGroup
    private final Way way = new Way();

    @Option(
            names = "--request-approval",
            description = "if --adopt needs a second person, asks for that approval; see 'approvals'")
    private boolean requestsApproval;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    /** At most one. */
    private static final class Way {
        @Option(names = "--correct", description = "gives the backend the configuration again")
        private boolean correct;

        @Option(names = "--adopt", description = "makes what the backend has the configuration")
        private boolean adopt;
    }

    public DriftCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        if (requestsApproval && !way.adopt) {
            throw new WrongInputException("--request-approval needs --adopt");
        }
        String url = ResourceUrls.target(target) + "/drift";
        try (ApiClient api = server.connect()) {
            if (way.correct) {
                JsonNode answer =
                        api.send(new ApiRequest("POST", url + "/correct")).body();
                output.print(answer, () -> List.of("the backend of " + target + " gets the configuration again"));
            } else if (way.adopt) {
                var request = new ApiRequest("POST", url + "/adopt");
                JsonNode answer = api.send(requestsApproval ? request.header("Prefer", "request-approval") : request)
                        .body();
                output.print(answer, () -> ChangeText.committed(answer));
            } else {
                JsonNode drift = api.send(ApiRequest.get(url)).body();
                output.print(drift, () -> lines(drift));
                return drift.path("known").asBoolean() ? ExitCode.OK : ExitCode.NO_VERDICT;
            }
            return ExitCode.OK;
        }
    }

    private List<String> lines(JsonNode drift) {
        if (!drift.path("known").asBoolean()) {
            return List.of(
                    "not known now: the backend is being changed, has refused a change, cannot be reached or does not tell what it has; see 'targets "
                            + Plain.safe(target) + "'");
        }
        String when = "compared at " + Plain.time(drift.path("checked"));
        if (drift.path("edits").isEmpty()) {
            return List.of(when + ": no difference");
        }
        var table = new Table(List.of("path", "backend has", "intended"));
        for (JsonNode edit : drift.path("edits")) {
            table.row(
                    List.of(Plain.of(edit.path("path")), Plain.of(edit.path("before")), Plain.of(edit.path("after"))));
        }
        List<String> lines = new ArrayList<>(table.lines());
        lines.add(when + (drift.path("more").asBoolean() ? "; there are more differences" : ""));
        return lines;
    }
}
