package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.client.Schemas;
import dev.trimtab.cli.common.ApprovalOption;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.InputFile;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.TargetOption;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Outline;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.cli.value.ModelNode;
import dev.trimtab.cli.value.TypedValues;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.document.DocumentReader;
import dev.trimtab.document.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code call --target T PATH INPUT}. */
@Command(
        name = "call",
        description = "Calls a YANG action or RPC, or lists those of a node.",
        footer = {
            "",
            "Example: trimtab call --target plant '/pump[name=a]/start' '{\"speed\": 7}'",
            "Give an input that has secrets with --file."
        })
public final class CallCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final TargetOption target = new TargetOption();

    @Parameters(index = "0", paramLabel = "PATH", description = "of the node, and then the name of the action")
    private ConfigPath path = ConfigPath.ROOT;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "INPUT",
            description = "the members of the input, as a JSON object")
    private @Nullable String input;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "reads the input as JSON or YAML from a file, or from standard input when it is -")
    private @Nullable Path file;

    @Option(names = "--list", description = "calls nothing, and lists the actions of the node at PATH")
    private boolean list;

    @Mixin
    private final ApprovalOption approval = new ApprovalOption();

    @Mixin
    private final OutputOptions output;

    public CallCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        if (Stream.of(input != null, file != null, list).filter(given -> given).count() > 1) {
            throw new WrongInputException("give only one of INPUT, --file and --list");
        }
        try (ApiClient api = server.connect()) {
            String url = ResourceUrls.target(target.name()) + "/actions";
            if (list) {
                JsonNode actions =
                        api.send(ApiRequest.get(url).query("path", path.text())).body();
                output.print(actions, () -> lines(actions));
            } else {
                ApiRequest request =
                        new ApiRequest("POST", url).query("path", path.text()).body(input(api));
                JsonNode answer = api.send(approval.addTo(request)).body();
                output.print(answer, () -> answer.isEmpty() ? List.of("done") : Outline.lines(answer));
            }
            return ExitCode.OK;
        }
    }

    private JsonNode input(ApiClient api) throws IOException {
        String text = Objects.requireNonNullElse(input, "{}");
        Node given = file == null
                ? InputFile.naming("INPUT", () -> DocumentReader.DEFAULT.json(text))
                : terminal.file(file).document();
        return TypedValues.of(
                given, ModelNode.input(() -> Schemas.of(api, target.name()), path), TypedValues.Nulls.DROP);
    }

    private static List<String> lines(JsonNode list) {
        var table = new Table(List.of("action", "input", "you may call it"));
        for (JsonNode action : list.path("actions")) {
            String members = action.at("/input/properties")
                    .propertyStream()
                    .map(Map.Entry::getKey)
                    .collect(Collectors.joining(", "));
            String may = action.path("may-call").asBoolean() ? "yes" : "no";
            table.row(List.of(
                    Plain.of(action.path("name")),
                    Plain.safe(members),
                    action.path("implemented").asBoolean() ? may : "not implemented"));
        }
        return table.lines();
    }
}
