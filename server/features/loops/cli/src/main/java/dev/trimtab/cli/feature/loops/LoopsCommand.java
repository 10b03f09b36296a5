package dev.trimtab.cli.feature.loops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetFilter;
import dev.trimtab.cli.common.Terminal;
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

/** {@code loops}, and what is done with one. */
@Command(
        name = "loops",
        description = "Lists control loops; shows what one did, pauses it, and decides on its proposals.")
final class LoopsCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Mixin
    private final TargetFilter filter = new TargetFilter();

    private LoopsCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    static CommandLine of(Terminal terminal) {
        return new CommandLine(new LoopsCommand(terminal))
                .addSubcommand(new LoopsShowCommand(terminal))
                .addSubcommand(new LoopActions.Pause(terminal))
                .addSubcommand(new LoopActions.Propose(terminal))
                .addSubcommand(new LoopActions.Resume(terminal))
                .addSubcommand(new LoopActions.Release(terminal))
                .addSubcommand(new LoopActions.Commit(terminal))
                .addSubcommand(new LoopActions.Discard(terminal));
    }

    static String url(String loop) {
        return "/api/v1/loops/" + ApiRequest.encode(loop);
    }

    static String joined(JsonNode texts) {
        return texts.valueStream().map(Plain::of).collect(Collectors.joining(", "));
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode document = api.send(ApiRequest.get("/api/v1/loops")).body();
            filter.retain(document.path("loops"), "target");
            var table = new Table(List.of("loop", "mode", "targets", "rules", "proposals", "description"));
            document.path("loops")
                    .forEach(loop -> table.row(List.of(
                            Plain.of(loop.path("name")),
                            Plain.of(loop.path("mode")),
                            joined(loop.path("target")),
                            String.join(", ", loop.path("rule").findValuesAsText("name")),
                            Plain.of(loop.path("waiting")),
                            Plain.of(loop.path("description")))));
            output.print(document, table::lines);
            return ExitCode.OK;
        }
    }
}
