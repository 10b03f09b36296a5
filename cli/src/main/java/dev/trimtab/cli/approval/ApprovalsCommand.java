package dev.trimtab.cli.approval;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code approvals}, and what is done with one. */
@Command(
        name = "approvals",
        description = "Lists changes that need a second person; approves, rejects and commits them.",
        footer = {"", "To ask for an approval, give --request-approval to the command that makes the change."})
public final class ApprovalsCommand implements Callable<Integer> {
    private static final Set<String> OPEN = Set.of("waiting", "approved");

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Option(names = "--all", description = "also those that have ended")
    private boolean all;

    private ApprovalsCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    public static CommandLine of(Terminal terminal) {
        return new CommandLine(new ApprovalsCommand(terminal))
                .addSubcommand(new ApprovalActions.Show(terminal))
                .addSubcommand(new ApprovalActions.Approve(terminal))
                .addSubcommand(new ApprovalActions.Reject(terminal))
                .addSubcommand(new ApprovalActions.Commit(terminal))
                .addSubcommand(new ApprovalActions.Withdraw(terminal));
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ObjectNode document = Json.object();
            var table = new Table(List.of("request", "status", "author", "targets", "created", "comment"));
            ArrayNode shown = document.putArray("approvals");
            for (JsonNode request :
                    api.send(ApiRequest.get("/api/v1/approvals")).body().path("approvals")) {
                if (all || OPEN.contains(request.path("status").asText())) {
                    shown.add(request);
                    table.row(List.of(
                            Plain.of(request.path("id")),
                            Plain.of(request.path("status")),
                            Plain.of(request.path("author")),
                            joined(request.path("targets"), ", "),
                            Plain.time(request.path("created")),
                            Plain.of(request.path("comment"))));
                }
            }
            output.print(document, table::lines);
            return ExitCode.OK;
        }
    }

    static String joined(JsonNode texts, String between) {
        return texts.valueStream().map(Plain::of).collect(Collectors.joining(between));
    }
}
