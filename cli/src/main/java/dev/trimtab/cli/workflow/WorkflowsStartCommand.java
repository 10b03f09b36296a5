package dev.trimtab.cli.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code workflows start NAME}. */
@Command(name = "start", description = "Starts a workflow, or shows the transactions that it would make.")
final class WorkflowsStartCommand implements Callable<Integer> {
    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", paramLabel = "NAME", description = "name of the workflow")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "INPUT", description = "JSON, such as '{\"site\": \"rome\"}'")
    private @Nullable String input;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "reads the input as JSON or YAML from a file, or from standard input when it is -")
    private @Nullable Path file;

    @Option(
            names = "--dry-run",
            description = "only shows the transactions that it would make; ends with 0 only if it would be completed")
    private boolean dryRun;

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            description = "the key of an earlier try: if that one has started an instance, no second one is started")
    private String idempotencyKey = "";

    @Mixin
    private final WorkflowWait wait = new WorkflowWait();

    @Mixin
    private final OutputOptions output;

    private final Terminal terminal;

    WorkflowsStartCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        var request = new ApiRequest("POST", url(name) + "/instances").body(input());
        try (ApiClient api = server.connect()) {
            if (dryRun) {
                JsonNode plan = api.send(request.query("dry-run", "true")).body();
                output.print(plan, () -> plan(plan));
                return WorkflowWait.verdict(plan);
            }
            String key = idempotencyKey.isEmpty() ? UUID.randomUUID().toString() : idempotencyKey;
            JsonNode instance =
                    wait.until(api.send(request.header("Idempotency-Key", key)).body(), api);
            output.print(instance, () -> WorkflowsShowCommand.details(instance));
            return wait.exitCode(instance);
        }
    }

    static String url(String name) {
        if (!name.matches("[a-z0-9-]+")) {
            throw new WrongInputException("'" + name + "' is no name of a workflow");
        }
        return "/api/v1/workflows/" + name;
    }

    private JsonNode input() throws IOException {
        if (input != null && file != null) {
            throw new WrongInputException("give one of INPUT and --file");
        }
        if (file != null) {
            return terminal.file(file).document().json();
        }
        return input == null ? JsonNodeFactory.instance.objectNode() : Json.value(input);
    }

    private static List<String> plan(JsonNode plan) {
        List<String> lines = new ArrayList<>();
        for (JsonNode assumed : plan.path("assumed")) {
            lines.add("if " + Plain.of(assumed));
        }
        int number = 0;
        for (JsonNode transaction : plan.path("transactions")) {
            number++;
            lines.add("transaction " + number + ": " + Plain.of(transaction.path("comment")));
            for (JsonNode operation : transaction.path("operations")) {
                lines.add("  " + Plain.of(operation.path("operation")) + " " + Plain.of(operation.path("target")) + " "
                        + Plain.of(operation.path("path")) + " " + Plain.of(operation.path("value")));
            }
        }
        ChangeText.effects(plan).forEach(line -> lines.add(line.text()));
        lines.add("it would be " + Plain.of(plan.path("status"))
                + (plan.has("error") ? ": " + Plain.of(plan.at("/error/detail")) : ""));
        return lines;
    }
}
