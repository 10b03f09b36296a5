package dev.trimtab.cli.feature.loops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ChangePrinter;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code loops show NAME}. */
@Command(name = "show", description = "Shows a loop: its rules, what it changed, what was refused, and what waits.")
final class LoopsShowCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "LOOP", description = "the name of its service account")
    private String name = "";

    @Mixin
    private final OutputOptions output;

    private final ChangePrinter printer;

    LoopsShowCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
        printer = new ChangePrinter(terminal.ansi());
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode loop = api.send(ApiRequest.get(LoopsCommand.url(name))).body();
            output.print(loop, () -> lines(loop));
            return ExitCode.OK;
        }
    }

    private List<String> lines(JsonNode loop) {
        List<String> lines = new ArrayList<>();
        lines.add("loop     " + Plain.of(loop.path("name")) + ", " + Plain.of(loop.path("mode")) + ", on "
                + LoopsCommand.joined(loop.path("target")));
        loop.path("rule").forEach(rule -> lines.add("rule     " + entry(rule)));
        loop.path("stop").forEach(stop -> lines.add("stop     " + entry(stop)));
        loop.path("holds")
                .forEach(hold ->
                        lines.add("held     " + Plain.of(hold.path("target")) + " " + Plain.of(hold.path("path"))
                                + " by " + Plain.of(hold.path("by")) + " until " + Plain.time(hold.path("until"))));
        loop.path("refusals")
                .forEach(refusal -> lines.add("refused  " + Plain.time(refusal.path("time")) + " "
                        + (refusal.path("rule").asText().isEmpty()
                                ? ""
                                : "rule " + Plain.of(refusal.path("rule")) + ": ")
                        + Plain.of(refusal.path("detail"))));
        for (JsonNode proposal : loop.path("proposals")) {
            lines.add("proposal " + Plain.of(proposal.path("id")) + " " + Plain.time(proposal.path("created")) + " "
                    + Plain.of(proposal.path("title")));
            proposal.path("changes")
                    .forEach(change ->
                            lines.add("  " + Plain.of(change.path("target")) + " " + Plain.of(change.path("path"))
                                    + ": " + value(change.path("before")) + " -> " + value(change.path("value"))));
        }
        for (JsonNode change : loop.path("changes")) {
            lines.add("changed  " + Plain.time(change.path("time")) + " transaction "
                    + Plain.of(change.path("transaction")) + " " + Plain.of(change.path("comment")));
            printer.difference(change.path("targets")).forEach(line -> lines.add("  " + line));
        }
        return lines;
    }

    private static String value(JsonNode value) {
        return value.isMissingNode() ? "(not set)" : Plain.of(value);
    }

    private static String entry(JsonNode entry) {
        return entry.propertyStream()
                .filter(member -> !Set.of("name", "path").contains(member.getKey()))
                .map(member -> ", " + member.getKey() + " "
                        + Plain.of(member.getValue()).replaceFirst("^(-?\\d+)\\.0$", "$1"))
                .collect(
                        Collectors.joining("", Plain.of(entry.path("name")) + ": " + Plain.of(entry.path("path")), ""));
    }
}
