package dev.trimtab.cli.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.RefusedException;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code credentials list}. */
@Command(name = "list", description = "Lists the stored credentials and the names of their files.")
final class CredentialsListCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    CredentialsListCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode document = read(api);
            output.print(document, () -> lines(document.path("credential")));
            return ExitCode.OK;
        }
    }

    private static JsonNode read(ApiClient api) throws IOException {
        try {
            return api.send(ResourceUrls.data("GET", "system", new ConfigPath("/system/credentials"))
                            .query("content", "all"))
                    .body();
        } catch (RefusedException e) {
            if (e.problem().status() != 404) {
                throw e;
            }
            return JsonNodeFactory.instance.objectNode();
        }
    }

    private static List<String> lines(JsonNode credentials) {
        if (credentials.isEmpty()) {
            return List.of("no credentials are stored, or you may see none");
        }
        var table = new Table(List.of("name", "files", "description"));
        credentials
                .valueStream()
                .sorted(Comparator.comparing(one -> one.path("name").asText()))
                .forEach(one -> table.row(List.of(
                        Plain.of(one.path("name")), files(one.path("state")), Plain.of(one.path("description")))));
        return table.lines();
    }

    private static String files(JsonNode state) {
        return state.path("hidden-by-folder").asBoolean()
                ? "not used: the server has a folder of this name"
                : state.path("file").valueStream().map(Plain::of).sorted().collect(Collectors.joining(" "));
    }
}
