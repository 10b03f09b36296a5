package dev.trimtab.cli.feature.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.common.ChangePrinter;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.config.SavedPlan;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code plan DIR}. */
@Command(
        name = "plan",
        description =
                "Shows what it would change to make the configuration that of the files in a folder, as export writes them.",
        footer = {
            "",
            "Only targets that have files are compared. 'apply --plan FILE' makes a plan that was saved with --out."
        })
final class PlanCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    @Parameters(index = "0", paramLabel = "DIR", description = "the folder")
    private Path folder = Path.of("");

    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "only this target; may be repeated")
    private List<String> targets = List.of();

    @Option(names = "--prune", description = "what the files lack is removed")
    private boolean prune;

    @Option(names = "--out", paramLabel = "FILE", description = "saves the plan; its secrets stay sealed")
    private @Nullable Path out;

    @Option(names = "--exit-code", description = "ends with " + ExitCode.DIFFERENT + " if there is a difference")
    private boolean exitCode;

    PlanCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        FolderListing listing = FolderListing.of(folder, targets);
        Set<String> listed = listing.targets();
        for (String target : targets) {
            if (!listed.contains(target)) {
                throw new WrongInputException(folder + " has no files of target " + target);
            }
        }
        if (listed.isEmpty()) {
            throw new WrongInputException(
                    folder + " has no files of a target: expected a folder for each, as export writes them");
        }
        ObjectNode body = listing.body().put("prune", prune);
        JsonNode plan;
        try (ApiClient api = server.connect()) {
            plan = api.send(new ApiRequest("POST", "/api/v1/plans").body(body).longerBy(SavedPlan.LARGE))
                    .body();
        }
        if (out != null) {
            Files.writeString(out, SavedPlan.text(body, plan));
        }
        output.print(plan, () -> lines(plan));
        return exitCode && plan.path("changed").asBoolean() ? ExitCode.DIFFERENT : ExitCode.OK;
    }

    private List<String> lines(JsonNode plan) {
        List<String> lines = new ArrayList<>(new ChangePrinter(terminal.ansi()).wouldChange(plan));
        if (!plan.path("unseen").isEmpty()) {
            lines.add("it may also change values that you may not read, at or below:");
            plan.path("unseen").forEach(place -> lines.add(line(place)));
        }
        addPlaces(plan, "uncompared", "not compared, because you may neither see nor change them:", lines);
        addPlaces(plan, "kept", "not in the files, and removed only with --prune, unless a service shares it:", lines);
        return lines;
    }

    private static void addPlaces(JsonNode plan, String name, String heading, List<String> lines) {
        int count = plan.path(name + "Count").asInt();
        if (count > 0) {
            lines.add(heading);
            plan.path(name).forEach(place -> lines.add(line(place)));
        }
        if (count > plan.path(name).size()) {
            lines.add("  and " + (count - plan.path(name).size()) + " more");
        }
    }

    private static String line(JsonNode place) {
        return "  " + Plain.of(place.path("target")) + ": " + Plain.of(place.path("path"));
    }
}
