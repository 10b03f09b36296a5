package dev.trimtab.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ChangePrinter;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code compare --target T FROM [TO]}. */
@Command(
        name = "compare",
        description = "Shows what changed between two revisions of a target.",
        footer = {"", "'trimtab transactions --target T' shows when a target changed, and why."})
public final class CompareCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(index = "0", paramLabel = "FROM", description = "a revision of the target")
    private long from;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TO",
            description = "another one; the present one when left out")
    private @Nullable Long to;

    @Mixin
    private final OutputOptions output;

    private final ChangePrinter printer;

    public CompareCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
        printer = new ChangePrinter(terminal.ansi());
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            ApiRequest request = ApiRequest.get(ResourceUrls.target(target.name()) + "/diff")
                    .query("from", String.valueOf(from))
                    .aboutThePast();
            JsonNode difference = api.send(to == null ? request : request.query("to", String.valueOf(to)))
                    .body();
            output.print(difference, () -> lines(difference));
            return ExitCode.OK;
        }
    }

    private List<String> lines(JsonNode difference) {
        List<String> lines = new ArrayList<>();
        lines.add(Plain.of(difference.path("target")) + ": revision " + side(difference.path("from")) + " to "
                + side(difference.path("to")));
        lines.addAll(printer.edits(difference.path("edits")));
        return lines;
    }

    private static String side(JsonNode side) {
        return Plain.of(side.path("revision")) + " (" + Plain.of(side.path("model")) + " "
                + Plain.of(side.path("version")) + ")";
    }
}
