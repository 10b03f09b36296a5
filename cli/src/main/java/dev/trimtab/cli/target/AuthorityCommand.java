package dev.trimtab.cli.target;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code authority [PATH]}. */
@Command(name = "authority", description = "Shows who owns each value, and why. Overrides Git and services for a time.")
public final class AuthorityCommand implements Callable<Integer> {
    private static final Map<String, Integer> SECONDS = Map.of("s", 1, "m", 60, "h", 3600, "d", 86_400);

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(index = "0", arity = "0..1", paramLabel = "PATH", description = "all of the target when left out")
    private ConfigPath path = ConfigPath.ROOT;

    @Option(
            names = "--override",
            paramLabel = "TIME",
            description =
                    "lets what Git or a service owns there be written for so long, such as 30m or 2h; then their values come back")
    private String override = "";

    @Option(
            names = {"-m", "--reason"},
            paramLabel = "TEXT",
            description = "why it is overridden")
    private String reason = "";

    @Option(names = "--end-override", description = "ends the override of this path now")
    private boolean end;

    public AuthorityCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        if (override.isEmpty() != reason.isEmpty() || (end && !override.isEmpty())) {
            throw new WrongInputException("--override and --reason go together, and not with --end-override");
        }
        String url = "/api/v1/targets/" + ApiRequest.encode(target.name());
        try (ApiClient api = server.connect()) {
            if (end) {
                api.send(new ApiRequest("DELETE", url + "/overrides").query("path", path.text()));
                output.print(Json.object(), () -> List.of("the override has ended; the owners' values come back"));
            } else if (!override.isEmpty()) {
                JsonNode made = api.send(new ApiRequest("POST", url + "/overrides")
                                .body(Json.object()
                                        .put("path", path.text())
                                        .put("reason", reason)
                                        .put("seconds", seconds())))
                        .body();
                output.print(made, () -> List.of(override(made)));
            } else {
                JsonNode authority = api.send(ApiRequest.get(url + "/authority").query("path", path.text()))
                        .body();
                output.print(authority, () -> lines(authority));
            }
            return ExitCode.OK;
        }
    }

    private long seconds() {
        if (!override.matches("\\d{1,4}[smhd]")) {
            throw new WrongInputException("'" + override + "' is no time such as 90s, 30m, 2h or 1d");
        }
        int last = override.length() - 1;
        return Long.parseLong(override.substring(0, last)) * SECONDS.getOrDefault(override.substring(last), 1);
    }

    private static List<String> lines(JsonNode authority) {
        var table = new Table(List.of("path", "value", "owner", "file", "why"));
        authority
                .path("values")
                .forEach(value -> table.row(List.of(
                        Plain.of(value.path("path")),
                        Plain.of(value.path("value")),
                        Plain.of(value.path("owner")) + (value.has("overriddenUntil") ? " (overridden)" : ""),
                        Plain.safe(value.path("file").asText()),
                        why(value))));
        List<String> lines = new ArrayList<>(authority.path("values").isEmpty() ? List.of("no values") : table.lines());
        if (authority.path("more").asBoolean()) {
            lines.add("there are more values; name a longer path");
        }
        authority.path("overrides").forEach(one -> lines.add(override(one)));
        return lines;
    }

    private static String why(JsonNode value) {
        return Plain.safe(String.join("; ", value.path("owners").findValuesAsText("why")))
                + (value.path("moreOwners").asBoolean() ? "; and more" : "");
    }

    private static String override(JsonNode one) {
        return Plain.of(one.path("path")) + " is overridden until " + Plain.time(one.path("until")) + " by "
                + Plain.of(one.path("by")) + ": " + Plain.of(one.path("reason"));
    }
}
