package dev.trimtab.cli.feature.sims;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Outline;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sims}, and what is done with them. */
@Command(
        name = "sims",
        description = "Lists a site's SIM cards, imports a vendor's file, and erases the keys of retired cards.")
final class SimsCommand implements Callable<Integer> {

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final SiteOptions site = new SiteOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CARD",
            description = "the identifier or the IMSI of one card")
    private String card = "";

    @Mixin
    private final OutputOptions output;

    private SimsCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    static CommandLine of(Terminal terminal) {
        return new CommandLine(new SimsCommand(terminal))
                .addSubcommand(new SimsImportCommand(terminal))
                .addSubcommand(new SimsEraseCommand(terminal));
    }

    @Override
    public Integer call() throws IOException {
        ApiRequest request =
                ResourceUrls.data("GET", site.target(), site.path("sim-card")).query("content", "all");
        try (ApiClient api = server.connect()) {
            JsonNode cards = api.send(request.query("sort", "sim-id")).body();
            if (card.isEmpty()) {
                output.print(cards, () -> cards.isEmpty() ? List.of("the site has no SIM cards") : lines(cards));
                return ExitCode.OK;
            }
            JsonNode one = cards.valueStream()
                    .filter(each -> each.path("sim-id").asText().equals(card)
                            || each.path("imsi").asText().equals(card))
                    .findFirst()
                    .orElseThrow(() -> new WrongInputException("site " + site.name() + " has no card " + card));
            output.print(one, () -> Outline.lines(one));
            return ExitCode.OK;
        }
    }

    private static List<String> lines(JsonNode cards) {
        var table = new Table(List.of("card", "imsi", "iccid", "status", "keys", "name"));
        cards.forEach(card -> table.row(List.of(
                Plain.of(card.path("sim-id")),
                Plain.of(card.path("imsi")),
                Plain.of(card.path("iccid")),
                Plain.safe(card.path("status").asText("active"))
                        + (card.path("enable").asBoolean(true) ? "" : ", disabled"),
                card.path("keys").has("k") ? "yes" : "no",
                Plain.of(card.path("display-name")))));
        return table.lines();
    }
}
