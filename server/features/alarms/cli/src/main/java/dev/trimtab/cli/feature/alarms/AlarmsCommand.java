package dev.trimtab.cli.feature.alarms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ApprovalOption;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.Seconds;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.grammar.ShowCommand;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.net.URL;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code alarms}, and what is done with one. */
@Command(name = "alarms", description = "Lists the alarms; acknowledges, closes and shelves one.")
final class AlarmsCommand implements Callable<Integer> {
    static final String URL = "/api/v1/alarms";

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "only those of this target")
    private String target = "";

    @Option(names = "--shelved", description = "the shelved ones")
    private boolean shelved;

    @Option(names = "--limit", paramLabel = "N", description = "how many at most, up to 1000; 200 without it")
    private int limit = 200;

    private AlarmsCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    static CommandLine of(Terminal terminal) {
        return new CommandLine(new AlarmsCommand(terminal))
                .addSubcommand(ShowCommand.of(
                        terminal,
                        (api, id) -> List.of(api.send(ApiRequest.get(URL + "/" + ApiRequest.encode(id)))
                                .body()),
                        "alarm",
                        "ALARM"))
                .addSubcommand(new Ack(terminal))
                .addSubcommand(new Close(terminal))
                .addSubcommand(new Reopen(terminal))
                .addSubcommand(new Shelve(terminal))
                .addSubcommand(new Unshelve(terminal));
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode list = api.send(ApiRequest.get(URL)
                            .query("target", target)
                            .query("shelved", String.valueOf(shelved))
                            .query("limit", String.valueOf(limit)))
                    .body();
            List<String> lines = AlarmText.lines(list);
            String counts = AlarmText.counts(list);
            output.print(
                    list,
                    () -> lines.isEmpty()
                            ? List.of((shelved ? "no shelved alarms" : "no alarms")
                                    + (counts.isEmpty() ? "" : "; " + counts))
                            : lines);
            return ExitCode.OK;
        }
    }

    /** Calls a YANG action of one alarm. */
    private abstract static class OfOne implements Callable<Integer> {
        @Mixin
        private final ServerOptions server;

        @Parameters(index = "0", paramLabel = "ALARM", description = "its id, as the list shows it")
        private String id = "";

        @Mixin
        private final ApprovalOption approval = new ApprovalOption();

        private final Terminal terminal;
        private final String action;
        private final String done;

        OfOne(Terminal terminal, String action, String done) {
            this.server = new ServerOptions(terminal);
            this.terminal = terminal;
            this.action = action;
            this.done = done;
        }

        abstract ObjectNode input();

        @Override
        public Integer call() throws IOException {
            try (ApiClient api = server.connect()) {
                JsonNode alarm = api.send(ApiRequest.get(URL + "/" + ApiRequest.encode(id)))
                        .body();
                boolean isShelved = alarm.has("shelf") || alarm.has("shelvedUntil");
                if (isShelved != action.equals("unshelve")) {
                    throw new WrongInputException(
                            "the alarm " + id + (isShelved ? " is shelved; unshelve it first" : " is not shelved"));
                }
                api.send(approval.addTo(
                        new ApiRequest("POST", alarm.path("url").asText() + "/" + action).body(input())));
                terminal.out().println("the alarm " + id + " is " + done);
                return ExitCode.OK;
            }
        }
    }

    private abstract static class Noted extends OfOne {
        @Option(names = "--comment", paramLabel = "TEXT", description = "why; up to 1,024 characters")
        private String comment = "";

        Noted(Terminal terminal, String action, String done) {
            super(terminal, action, done);
        }

        ObjectNode note() {
            return Json.object().put("text", comment);
        }
    }

    private abstract static class OfState extends Noted {
        private final String state;

        OfState(Terminal terminal, String state, String done) {
            super(terminal, "set-operator-state", done);
            this.state = state;
        }

        @Override
        ObjectNode input() {
            return note().put("state", state);
        }
    }

    @Command(name = "ack", description = "Says that you are working on it. It still counts.")
    private static final class Ack extends OfState {
        Ack(Terminal terminal) {
            super(terminal, "ack", "acknowledged");
        }
    }

    @Command(
            name = "close",
            description = "Says that nothing more is to be done. It counts again if it gets worse or comes back.")
    private static final class Close extends OfState {
        Close(Terminal terminal) {
            super(terminal, "closed", "closed");
        }
    }

    @Command(name = "reopen", description = "Takes back ack or close.")
    private static final class Reopen extends OfState {
        Reopen(Terminal terminal) {
            super(terminal, "none", "open");
        }
    }

    @Command(name = "shelve", description = "Hides it for a time.")
    private static final class Shelve extends Noted {
        @Option(
                names = "--for",
                required = true,
                paramLabel = "TIME",
                converter = Seconds.class,
                description = "such as 30m, 8h or 7d, up to 30d; rounded up to minutes")
        private long seconds;

        Shelve(Terminal terminal) {
            super(terminal, "shelve", "shelved");
        }

        @Override
        ObjectNode input() {
            return note().put("minutes", Math.ceilDiv(seconds, 60));
        }
    }

    @Command(name = "unshelve", description = "Brings it back from the shelf.")
    private static final class Unshelve extends OfOne {
        Unshelve(Terminal terminal) {
            super(terminal, "unshelve", "unshelved");
        }

        @Override
        ObjectNode input() {
            return Json.object();
        }
    }
}
