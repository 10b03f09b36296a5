package dev.trimtab.cli.feature.sims;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ApprovalOption;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Lines;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.RefusedException;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.targets.TargetsApi;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sims erase}. */
@Command(
        name = "erase",
        description =
                "Erases the keys of retired or deleted cards for good, also from the history and from later backups.",
        footer = {"", "Example: trimtab sims erase -t acme --site berlin 001010000000101"})
final class SimsEraseCommand implements Callable<Integer> {

    /** Each waits for half a minute. */
    private static final int TRIES = 60;

    private final Terminal terminal;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final SiteOptions site = new SiteOptions();

    @Parameters(paramLabel = "CARD", description = "identifiers or IMSIs; all retired cards of the site when left out")
    private List<String> cards = new ArrayList<>();

    @Option(names = "--dry-run", description = "only says what would be erased")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "does not ask; needed in a script")
    private boolean yes;

    @Mixin
    private final ApprovalOption approval = new ApprovalOption();

    @Mixin
    private final OutputOptions output;

    SimsEraseCommand(Terminal terminal) {
        this.terminal = terminal;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        if (!dryRun && !yes && !terminal.isInteractive()) {
            throw new WrongInputException("no undo brings erased keys back; give --yes, or look first with --dry-run");
        }
        try (ApiClient api = server.connect()) {
            if (!dryRun && !yes) {
                lines(erase(api, false)).forEach(terminal.err()::println);
                if (!terminal.agrees("Erase them for good?")) {
                    terminal.err().println("trimtab: nothing was changed");
                    return ExitCode.REFUSED;
                }
            }
            JsonNode answer = erase(api, !dryRun);
            output.print(answer, () -> lines(answer));
            return ExitCode.OK;
        }
    }

    private JsonNode erase(ApiClient api, boolean isConfirmed) {
        ObjectNode input = Json.object().put("confirm", isConfirmed);
        cards.stream().distinct().forEach(input.putArray("card")::add);
        var call = Call.at(TargetsApi.CALL_ACTION, site.target(), site.path("erase-sim-keys"))
                .body(input);
        for (int tries = 1; ; tries++) {
            try {
                return approval.addTo(call).json(api);
            } catch (RefusedException e) {
                if (e.problem().status() != 504 || tries == TRIES) {
                    throw e;
                }
                terminal.err().println("trimtab: the server is still at it");
            }
        }
    }

    private static List<String> lines(JsonNode answer) {
        String verb = answer.path("erased").asBoolean() ? "erased" : "would erase";
        return new Lines()
                .add(
                        "{} the keys of {}, from {} of the history",
                        verb,
                        count(answer, "card"),
                        count(answer, "transaction"))
                .addEach("  and from {}", answer.path("also"))
                .add("what remains:")
                .addEach("  {}", answer.path("remains"))
                .toList();
    }

    private static String count(JsonNode answer, String thing) {
        long count = answer.path(thing + "s").asLong();
        return count + " " + thing + (count == 1 ? "" : "s");
    }
}
