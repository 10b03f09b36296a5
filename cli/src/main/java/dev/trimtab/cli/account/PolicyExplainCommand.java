package dev.trimtab.cli.account;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code policy explain -t TARGET PATH}. */
@Command(
        name = "explain",
        description = "Shows what somebody may do at a place, and which rule of which role says so.",
        footer = {
            "",
            "Without --user it is about you. For others you need the right to administer or to audit the server.",
            "Example: trimtab policy explain -t acme /site --user olga"
        })
final class PolicyExplainCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Option(
            names = {"-t", "--target"},
            required = true,
            paramLabel = "TARGET",
            description = "on which target")
    private String target = "";

    @Parameters(arity = "0..1", paramLabel = "PATH", description = "where; without it the whole target")
    private ConfigPath path = ConfigPath.ROOT;

    @Option(names = "--user", paramLabel = "NAME", description = "a user or service account of the server")
    private @Nullable String user;

    @Option(
            names = "--groups",
            paramLabel = "GROUP,...",
            description = "somebody with these groups, such as a user of an identity provider")
    private @Nullable String groups;

    @Mixin
    private final OutputOptions output;

    PolicyExplainCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        ApiRequest request =
                ApiRequest.get("/api/v1/rights").query("target", target).query("path", path.text());
        request = user == null ? request : request.query("user", user);
        request = groups == null ? request : request.query("groups", groups);
        try (ApiClient api = server.connect()) {
            JsonNode document = api.send(request).body();
            output.print(document, () -> table(document.path("rights")));
            return ExitCode.OK;
        }
    }

    private static List<String> table(JsonNode rights) {
        var table = new Table(List.of("action", "allowed", "role", "through", "rule"));
        for (JsonNode right : rights) {
            List<String> head = List.of(Plain.of(right.path("action")), allowed(right));
            if (right.path("reasons").isEmpty()) {
                table.row(row(head, "", "", "no role allows it"));
            }
            for (JsonNode reason : right.path("reasons")) {
                for (JsonNode rule : reason.path("rules")) {
                    table.row(row(
                            head,
                            Plain.of(reason.path("role")),
                            Plain.of(reason.path("through")),
                            Plain.of(rule.path("effect")) + " " + Plain.of(rule.path("path"))));
                    head = List.of("", "");
                }
            }
        }
        return table.lines();
    }

    private static String allowed(JsonNode right) {
        return switch (right.path("access").asText()) {
            case "all" -> "yes";
            case "some" -> "in part";
            default -> "no";
        };
    }

    private static List<String> row(List<String> head, String... rest) {
        List<String> row = new ArrayList<>(head);
        row.addAll(List.of(rest));
        return row;
    }
}
