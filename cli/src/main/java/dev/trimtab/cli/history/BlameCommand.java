package dev.trimtab.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code blame --target T [PATH]}. */
@Command(name = "blame", description = "Shows for every leaf of a target who set it last, when, and why.")
public final class BlameCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(index = "0", arity = "0..1", defaultValue = "/", paramLabel = "PATH", description = "all when left out")
    private ConfigPath path = ConfigPath.ROOT;

    @Mixin
    private final OutputOptions output;

    public BlameCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            var request = ApiRequest.get(ResourceUrls.target(target.name()) + "/blame");
            JsonNode blame = api.send(request.query("path", path.text())).body();
            output.print(blame, () -> table(blame));
            return ExitCode.OK;
        }
    }

    private static List<String> table(JsonNode blame) {
        Map<Long, JsonNode> transactions = new HashMap<>();
        blame.path("transactions")
                .forEach(each -> transactions.put(each.path("transaction").asLong(), each));
        String older = "before " + Plain.time(blame.path("before"));
        var table = new Table(List.of("leaf", "value", "index", "time", "who", "comment"));
        for (JsonNode leaf : blame.path("leaves")) {
            JsonNode by = transactions.getOrDefault(leaf.path("transaction").asLong(), MissingNode.getInstance());
            table.row(List.of(
                    Plain.of(leaf.path("path")),
                    Plain.of(leaf.path("value")),
                    Plain.of(leaf.path("transaction")),
                    by.isMissingNode() ? older : Plain.time(by.path("time")),
                    Plain.of(by.path("principal")) + (leaf.path("service").asBoolean() ? ", through a service" : ""),
                    Plain.of(by.path("comment"))));
        }
        return table.lines();
    }
}
