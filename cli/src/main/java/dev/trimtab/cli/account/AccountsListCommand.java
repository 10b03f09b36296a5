package dev.trimtab.cli.account;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code users list}. */
@Command(name = "list", description = "Lists them with their groups.")
final class AccountsListCommand implements Callable<Integer> {
    private final AccountKind kind;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    AccountsListCommand(Terminal terminal, AccountKind kind) {
        this.kind = kind;
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode document = api.send(ApiRequest.get(kind.url())).body();
            output.print(document, () -> table(document.elements().next()));
            return ExitCode.OK;
        }
    }

    private List<String> table(JsonNode accounts) {
        List<String> heads = new ArrayList<>(List.of("name", "groups", "state", "description"));
        if (kind == AccountKind.SERVICE) {
            heads.add("tokens");
        }
        var table = new Table(heads);
        for (JsonNode account : accounts) {
            List<String> row = new ArrayList<>(List.of(
                    Plain.of(account.path("name")),
                    joined(account.path("groups"), ""),
                    account.path("disabled").asBoolean() ? "disabled" : "",
                    Plain.of(account.path("description"))));
            if (kind == AccountKind.SERVICE) {
                row.add(joined(account.path("tokens"), "name"));
            }
            table.row(row);
        }
        return table.lines();
    }

    /** @param member of each entry that is shown; empty for the entry itself */
    private static String joined(JsonNode list, String member) {
        return StreamSupport.stream(list.spliterator(), false)
                .map(entry -> Plain.of(member.isEmpty() ? entry : entry.path(member)))
                .collect(Collectors.joining(", "));
    }
}
