package dev.trimtab.cli.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetFilter;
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

/** {@code requests} and {@code approvals}, and what is done with one. */
public abstract class RequestsCommand implements Callable<Integer> {
    private static final Set<String> OPEN = Set.of("waiting", "approved");

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Mixin
    private final TargetFilter filter = new TargetFilter();

    @Option(names = "--all", description = "also those that have ended")
    private boolean all;

    private final String url;
    private final String member;

    @Command(
            name = "requests",
            description = "Lists changes that wait for reviewers; approves, rejects and commits them.",
            footer = {"", "A loop's proposal needs no approval: its reviewer commits or rejects it."})
    private static final class All extends RequestsCommand {
        All(Terminal terminal) {
            super(terminal, "/api/v1/change-requests", "changeRequests");
        }
    }

    @Command(
            name = "approvals",
            description = "Lists changes that need a second person; approves, rejects and commits them.",
            footer = {"", "To ask for an approval, give --request-approval to the command that makes the change."})
    private static final class Approvals extends RequestsCommand {
        Approvals(Terminal terminal) {
            super(terminal, "/api/v1/approvals", "approvals");
        }
    }

    private RequestsCommand(Terminal terminal, String url, String member) {
        this.url = url;
        this.member = member;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    public static CommandLine requests(Terminal terminal) {
        return of(new All(terminal), terminal);
    }

    public static CommandLine approvals(Terminal terminal) {
        return of(new Approvals(terminal), terminal);
    }

    String url() {
        return url;
    }

    private static CommandLine of(RequestsCommand list, Terminal terminal) {
        return new CommandLine(list)
                .addSubcommand(new RequestActions.Show(terminal))
                .addSubcommand(new RequestActions.Approve(terminal))
                .addSubcommand(new RequestActions.Reject(terminal))
                .addSubcommand(new RequestActions.Commit(terminal))
                .addSubcommand(new RequestActions.Withdraw(terminal));
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ObjectNode document = Json.object();
            var table = new Table(List.of("request", "status", "author", "targets", "created", "comment"));
            ArrayNode shown = document.putArray(member);
            JsonNode requests = api.send(ApiRequest.get(url)).body().path(member);
            filter.retain(requests, "targets");
            for (JsonNode request : requests) {
                if (all || OPEN.contains(request.path("status").asText())) {
                    shown.add(request);
                    table.row(List.of(
                            Plain.of(request.path("id")),
                            Plain.of(request.path("status")),
                            Plain.of(request.path("author")),
                            joined(request.path("targets"), ", "),
                            Plain.time(request.path("created")),
                            RequestsCommand.subject(request)));
                }
            }
            output.print(document, table::lines);
            return ExitCode.OK;
        }
    }

    /** The first line of a request's comment, which may be the message of a commit. */
    static String subject(JsonNode request) {
        return Plain.safe(request.path("comment").asText().lines().findFirst().orElse(""));
    }

    static String joined(JsonNode texts, String between) {
        return texts.valueStream().map(Plain::of).collect(Collectors.joining(between));
    }
}
