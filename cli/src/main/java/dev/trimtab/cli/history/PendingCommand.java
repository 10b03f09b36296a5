package dev.trimtab.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.Seconds;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetFilter;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.ShowCommand;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pending}, and what is done with a commit that waits for confirmation. */
@Command(
        name = "pending",
        description = "Lists the commits that wait for confirmation; confirms, cancels or extends one.")
public final class PendingCommand implements Callable<Integer> {
    private static final String URL = "/api/v1/pending-commits";

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Mixin
    private final TargetFilter filter = new TargetFilter();

    private PendingCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    public static CommandLine of(Terminal terminal) {
        return new CommandLine(new PendingCommand(terminal))
                .addSubcommand(ShowCommand.of(terminal, Names.PENDING_COMMITS, "pending commit", "ID"))
                .addSubcommand(new Confirm(terminal))
                .addSubcommand(new Cancel(terminal))
                .addSubcommand(new Extend(terminal));
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode document = api.send(ApiRequest.get(URL)).body();
            filter.retain(document.path("commits"), "targets");
            var table = new Table(List.of("id", "transaction", "by", "undone at", "locks", "problem"));
            document.path("commits")
                    .forEach(commit -> table.row(List.of(
                            Plain.of(commit.path("id")),
                            Plain.of(commit.path("transaction")),
                            Plain.of(commit.path("principal")),
                            ChangeText.deadline(commit),
                            commit.path("locks").asBoolean(true)
                                    ? commit.path("targets")
                                            .valueStream()
                                            .map(Plain::of)
                                            .collect(Collectors.joining(", "))
                                    : "nothing",
                            Plain.of(commit.path("problem")))));
            output.print(
                    document,
                    () -> document.path("commits").isEmpty()
                            ? List.of("no commit waits for confirmation")
                            : table.lines());
            return ExitCode.OK;
        }
    }

    private abstract static class Decision implements Callable<Integer> {
        @Mixin
        private final ServerOptions server;

        @Mixin
        private final OutputOptions output;

        @Parameters(index = "0", paramLabel = "ID", description = "of the commit")
        private String id = "";

        @Option(
                names = {"-t", "--target"},
                paramLabel = "TARGET",
                description = "one of its targets, if several commits have this id")
        private String target = "";

        private final String action;

        Decision(Terminal terminal, String action) {
            this.server = new ServerOptions(terminal);
            this.output = new OutputOptions(terminal);
            this.action = action;
        }

        ApiRequest complete(ApiRequest request) {
            return request;
        }

        abstract String outcome(JsonNode answer);

        @Override
        public Integer call() throws IOException {
            var request = new ApiRequest("POST", URL + "/" + ApiRequest.encode(id) + "/" + action);
            try (ApiClient api = server.connect()) {
                JsonNode answer = api.send(complete(target.isEmpty() ? request : request.query("target", target)))
                        .body();
                output.print(answer, () -> List.of("commit " + id + " " + outcome(answer)));
                return ExitCode.OK;
            }
        }
    }

    @Command(name = "confirm", description = "Keeps the change, and unlocks its targets.")
    private static final class Confirm extends Decision {
        Confirm(Terminal terminal) {
            super(terminal, "confirm");
        }

        @Override
        String outcome(JsonNode answer) {
            return "is confirmed";
        }
    }

    @Command(name = "cancel", description = "Undoes the change now, and unlocks its targets.")
    private static final class Cancel extends Decision {
        Cancel(Terminal terminal) {
            super(terminal, "cancel");
        }

        @Override
        String outcome(JsonNode answer) {
            return answer.has("transaction")
                    ? "is undone by transaction " + Plain.of(answer.path("transaction"))
                    : "is cancelled; it had changed nothing";
        }
    }

    @Command(name = "extend", description = "Sets the deadline anew.")
    private static final class Extend extends Decision {
        @Option(
                names = "--confirm-within",
                required = true,
                paramLabel = "TIME",
                converter = Seconds.class,
                description = "from now, such as 90s, 10m or 2h")
        private long seconds;

        Extend(Terminal terminal) {
            super(terminal, "extend");
        }

        @Override
        ApiRequest complete(ApiRequest request) {
            return request.query("confirm-within", Long.toString(seconds));
        }

        @Override
        String outcome(JsonNode answer) {
            return "waits until " + ChangeText.deadline(answer);
        }
    }
}
