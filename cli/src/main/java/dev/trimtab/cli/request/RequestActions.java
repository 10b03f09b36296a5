package dev.trimtab.cli.request;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ChangePrinter;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands for one request. */
final class RequestActions {
    private RequestActions() {}

    abstract static class OfOne implements Callable<Integer> {
        @Mixin
        private final ServerOptions server;

        @Parameters(index = "0", paramLabel = "REQUEST", description = "its id, as the list shows it")
        private String id = "";

        @Spec
        private CommandSpec spec = CommandSpec.create();

        OfOne(Terminal terminal) {
            server = new ServerOptions(terminal);
        }

        abstract int run(ApiClient api, String url) throws IOException;

        @Override
        public Integer call() throws IOException {
            try (ApiClient api = server.connect()) {
                return run(api, ((RequestsCommand) spec.parent().userObject()).url() + "/" + ApiRequest.encode(id));
            }
        }
    }

    /** One that prints the request with its difference. */
    abstract static class Showing extends OfOne {
        @Mixin
        private final OutputOptions output;

        private final ChangePrinter printer;

        Showing(Terminal terminal) {
            super(terminal);
            output = new OutputOptions(terminal);
            printer = new ChangePrinter(terminal.ansi());
        }

        abstract ApiRequest request(String url);

        @Override
        int run(ApiClient api, String url) {
            JsonNode request = api.send(request(url)).body();
            output.print(request, () -> lines(request));
            return ExitCode.OK;
        }

        private List<String> lines(JsonNode request) {
            List<String> lines = new ArrayList<>();
            lines.add("request   " + Plain.of(request.path("id")) + ", " + Plain.of(request.path("status"))
                    + (request.has("transaction") ? " as transaction " + Plain.of(request.path("transaction")) : ""));
            lines.add(("author    " + Plain.of(request.path("author")) + " " + Plain.time(request.path("created")) + " "
                            + RequestsCommand.subject(request))
                    .strip());
            request.path("comment")
                    .asText()
                    .lines()
                    .skip(1)
                    .filter(line -> !line.isBlank())
                    .forEach(line -> lines.add("          " + Plain.safe(line)));
            for (JsonNode rule : request.path("rules")) {
                lines.add("needs     " + RequestsCommand.joined(rule.path("groups"), " or ") + " (rule "
                        + Plain.of(rule.path("name")) + ")");
            }
            if (request.path("committer").asText().equals("reviewer")) {
                lines.add("needs     a reviewer, who commits it");
            } else if (!request.path("byPerson").asBoolean()) {
                lines.add("needs     two people, since a program has made it");
            }
            if (request.path("call").asBoolean()
                    && request.path("status").asText().equals("approved")) {
                lines.add("next      its author makes the same call again");
            }
            request.path("warnings").forEach(text -> lines.add("warning   " + Plain.of(text)));
            for (JsonNode one : request.path("decisions")) {
                lines.add(((one.path("approves").asBoolean() ? "approved  " : "rejected  ") + Plain.of(one.path("by"))
                                + " " + Plain.time(one.path("time")) + " " + Plain.of(one.path("comment")))
                        .strip());
            }
            lines.addAll(printer.difference(request.path("changes")));
            lines.addAll(printer.effects(request));
            return lines;
        }
    }

    @Command(name = "show", description = "Shows a request with its difference.")
    static final class Show extends Showing {
        Show(Terminal terminal) {
            super(terminal);
        }

        @Override
        ApiRequest request(String url) {
            return ApiRequest.get(url);
        }
    }

    abstract static class Deciding extends Showing {
        @Option(names = "--comment", paramLabel = "TEXT", description = "why; up to 1,000 characters")
        private String comment = "";

        private final String verb;

        Deciding(Terminal terminal, String verb) {
            super(terminal);
            this.verb = verb;
        }

        @Override
        ApiRequest request(String url) {
            return new ApiRequest("POST", url + "/" + verb).body(Json.object().put("comment", comment));
        }
    }

    @Command(name = "approve", description = "Approves somebody else's request.")
    static final class Approve extends Deciding {
        Approve(Terminal terminal) {
            super(terminal, "approve");
        }
    }

    @Command(name = "reject", description = "Rejects somebody else's request.")
    static final class Reject extends Deciding {
        Reject(Terminal terminal) {
            super(terminal, "reject");
        }
    }

    @Command(name = "commit", description = "Makes your change once it is approved, or a proposal that you review.")
    static final class Commit extends OfOne {
        @Mixin
        private final ChangeOptions options = new ChangeOptions();

        @Mixin
        private final ChangeOutput output;

        Commit(Terminal terminal) {
            super(terminal);
            output = new ChangeOutput(terminal);
        }

        @Override
        int run(ApiClient api, String url) throws IOException {
            return output.make(api, new ApiRequest("POST", url + "/commit"), options);
        }
    }

    @Command(name = "withdraw", description = "Removes a request that is not committed.")
    static final class Withdraw extends OfOne {
        private final Terminal terminal;

        Withdraw(Terminal terminal) {
            super(terminal);
            this.terminal = terminal;
        }

        @Override
        int run(ApiClient api, String url) {
            api.send(new ApiRequest("DELETE", url));
            terminal.out().println("the request is withdrawn");
            return ExitCode.OK;
        }
    }
}
