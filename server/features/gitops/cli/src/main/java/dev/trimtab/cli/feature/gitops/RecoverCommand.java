package dev.trimtab.cli.feature.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.config.SavedPlan;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code recover URL}. */
@Command(
        name = "recover",
        description =
                "Restores a whole deployment into an empty server, from a Git repository and all others that it names. For administrators only.")
final class RecoverCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Parameters(index = "0", paramLabel = "URL", description = "the repository, as the server reaches it")
    private String url = "";

    @Option(names = "--branch", paramLabel = "NAME", description = "main when left out")
    private String branch = "main";

    @Option(names = "--folder", paramLabel = "PATH", description = "the folder in the repository")
    private String folder = "";

    @Option(
            names = "--credentials",
            paramLabel = "NAME",
            description = "a folder in the server's folder of credentials")
    private String credentials = "";

    @Option(
            names = "--sealing-key",
            paramLabel = "FILE",
            description = "as 'git key --save' wrote it; needed if there are secrets")
    private @Nullable Path key;

    @Option(
            names = "--inherit-bindings",
            description = "accounts that the server has already get the restored bindings that name them")
    private boolean inheritBindings;

    @Option(
            names = "--allocate-again",
            description = "service instances get new values for the allocated leaves that their files lack")
    private boolean allocatesAgain;

    RecoverCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        ObjectNode body = Json.object()
                .put("url", url)
                .put("branch", branch)
                .put("folder", folder)
                .put("credentials", credentials);
        if (inheritBindings) {
            body.put("inheritBindings", true);
        }
        if (allocatesAgain) {
            body.put("allocateAgain", true);
        }
        if (key != null) {
            body.put("sealingKey", terminal.text(key));
        }
        try (ApiClient api = server.connect()) {
            JsonNode result = api.send(new ApiRequest("POST", "/api/v1/recovery")
                            .body(body)
                            .longerBy(SavedPlan.LARGE))
                    .body();
            output.print(result, () -> lines(result));
            return ExitCode.OK;
        }
    }

    private static List<String> lines(JsonNode result) {
        String targets = result.path("targets").valueStream().map(Plain::of).collect(Collectors.joining(", "));
        List<String> lines = new ArrayList<>(List.of(
                targets.isEmpty()
                        ? "nothing to restore"
                        : "transaction " + result.path("transaction") + " restored " + targets + " from commit "
                                + Plain.of(result.path("commit"))));
        result.path("rollouts").forEach(rollout -> lines.add(Plain.of(rollout)));
        lines.addAll(ReleaseCommand.unrestored(result));
        if (!result.path("notInGit").isEmpty()) {
            lines.add("not in Git, so it does not come back:");
            result.path("notInGit").forEach(sentence -> lines.add("  " + Plain.of(sentence)));
        }
        return lines;
    }
}
