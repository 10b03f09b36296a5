package dev.trimtab.cli.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.Pages;
import dev.trimtab.cli.common.ChangePrinter;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code transactions [[show] N]}. */
@Command(
        name = "transactions",
        description =
                "Lists what was changed, the newest first; with a number, shows one transaction with all its edits.")
public final class TransactionsCommand implements Callable<Integer> {
    /** The server looks at 5,000 transactions for a page, so a search ends after some 100,000. */
    private static final int SHORT_PAGES_MAX = 20;

    @Mixin
    private final ServerOptions server;

    @Parameters(index = "0", arity = "0..1", paramLabel = "N", description = "the transaction to show")
    private String asked = "";

    @Option(names = "--timeline", description = "with N: how long each stage took, up to the backends")
    private boolean timeline;

    @Option(names = "--limit", paramLabel = "COUNT", defaultValue = "20", description = "how many at most; default 20")
    private int limit;

    @Option(names = "--before", paramLabel = "N", description = "only those before this transaction")
    private String before = "";

    @Option(
            names = {"-t", "--target"},
            paramLabel = "TARGET",
            description = "only those that changed this target")
    private String target = "";

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "only those that changed something there; needs a target")
    private @Nullable ConfigPath path;

    @Option(names = "--by", paramLabel = "USER", description = "only those of this user")
    private String principal = "";

    @Option(names = "--comment", paramLabel = "TEXT", description = "only those with this text in their comment")
    private String comment = "";

    @Option(names = "--since", paramLabel = "TIME", description = "only later ones; such as 2026-11-21T10:00:00Z")
    private String since = "";

    @Option(names = "--until", paramLabel = "TIME", description = "only earlier ones")
    private String until = "";

    @Mixin
    private final OutputOptions output;

    private final ChangePrinter printer;

    public TransactionsCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
        printer = new ChangePrinter(terminal.ansi());
    }

    @Override
    public Integer call() throws IOException {

        if (!asked.matches("\\d+") && (timeline || !asked.isEmpty())) {
            throw new WrongInputException("name one transaction by its number: transactions show N");
        }
        try (ApiClient api = server.connect()) {
            if (!asked.isEmpty()) {
                String url = "/api/v1/transactions/" + asked;
                JsonNode one = api.send(ApiRequest.get(timeline ? url + "/timeline" : url))
                        .body();
                output.print(one, () -> timeline ? TimelineText.lines(one) : details(one));
            } else {
                JsonNode list = new Pages(api, "/api/v1/transactions", "transactions")
                        .newest(limit, filters(), before, SHORT_PAGES_MAX);
                output.print(list, () -> table(list));
            }
            return ExitCode.OK;
        }
    }

    private Map<String, String> filters() {
        return Map.of(
                "target",
                target,
                "path",
                path == null ? "" : path.text(),
                "principal",
                principal,
                "comment",
                comment,
                "since",
                since,
                "until",
                until);
    }

    private List<String> table(JsonNode list) {
        var table = new Table(List.of("index", "time", "who", "targets", "backends", "comment"));
        for (JsonNode each : list.path("transactions")) {
            table.row(List.of(
                    Plain.of(each.path("transaction")),
                    Plain.time(each.path("time")),
                    Plain.of(each.path("principal")),
                    String.join(", ", each.path("targets").findValuesAsText("target")),
                    ChangeText.backends(each),
                    Plain.of(each.path("comment"))));
        }
        List<String> lines = new ArrayList<>(table.lines());
        JsonNode oldest = list.path("oldest");
        if (!oldest.isMissingNode()) {
            lines.add("older transactions are deleted: the history begins with transaction "
                    + Plain.of(oldest.path("transaction")) + " at " + Plain.time(oldest.path("time")));
        } else if (list.has("next") && list.path("transactions").size() < limit) {
            lines.add("older transactions were not searched; go on with --before " + Plain.of(list.path("next")));
        }
        return lines;
    }

    private List<String> details(JsonNode one) {
        List<String> lines = new ArrayList<>();
        lines.add("transaction " + Plain.of(one.path("transaction")));
        lines.add("time        " + Plain.time(one.path("time")));
        lines.add("who         " + Plain.of(one.path("principal")));
        String comment = Plain.of(one.path("comment"));
        if (!comment.isEmpty()) {
            lines.add("comment     " + comment);
        }
        if (one.has("undone-by")) {
            lines.add("backends    " + ChangeText.backends(one));
        }
        lines.addAll(printer.difference(one.path("targets")));
        return lines;
    }
}
