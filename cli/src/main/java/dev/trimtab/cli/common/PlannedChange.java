package dev.trimtab.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** Makes a change of many operations: shows the difference first, asks, and commits just that difference or nothing. */
public final class PlannedChange {
    private final Terminal terminal;
    private final ChangePrinter printer;

    @Mixin
    private final ChangeOptions options = new ChangeOptions();

    @Mixin
    private final ChangeOutput output;

    public PlannedChange(Terminal terminal) {
        this.terminal = terminal;
        printer = new ChangePrinter(terminal.ansi());
        output = new ChangeOutput(terminal);
    }

    /**
     * Makes the change, or not.
     *
     * @param body as {@code POST /api/v1/transactions} takes it
     * @return the exit code
     * @throws dev.trimtab.client.RefusedException also when another change has come since the difference was shown
     */
    public int make(ApiClient api, ObjectNode body) throws IOException {
        ApiRequest request = new ApiRequest("POST", "/api/v1/transactions");
        return make(api, request.body(body), plan -> request.body(basedOn(plan, body)));
    }

    /**
     * Commits a change set, or not.
     *
     * @param changeSet its path
     */
    public int commit(ApiClient api, String changeSet) throws IOException {
        ApiRequest request = new ApiRequest("POST", changeSet + "/commit");
        return make(api, request, _ -> request);
    }

    /** Makes a change that was planned and looked at before, and asks again only before a destructive effect. */
    public int send(ApiClient api, ApiRequest planned) throws IOException {
        return output.make(api, planned, options);
    }

    /** @param change the request that makes what was planned */
    private int make(ApiClient api, ApiRequest request, Function<JsonNode, ApiRequest> change) throws IOException {
        if (!output.forPeople() && !options.yes() && !options.dryRun()) {
            throw new WrongInputException("a program cannot be asked: give --yes or --dry-run");
        }
        JsonNode plan = api.send(request.query("dry-run", "true")).body();
        if (options.dryRun() || !plan.path("changed").asBoolean()) {
            return output.printPlan(plan);
        }
        if (output.forPeople()) {
            printer.plan(plan).forEach(terminal.out()::println);
        }
        if (!options.yes() && !output.agrees()) {
            return ExitCode.REFUSED;
        }
        return output.print(api.send(options.apply(change.apply(plan))), options);
    }

    /** The plan's revisions are those that the change would lead to. */
    private static ObjectNode basedOn(JsonNode plan, ObjectNode body) {
        ObjectNode based = body.deepCopy();
        ObjectNode revisions = based.withObject("/revisions");
        for (JsonNode target : plan.path("targets")) {
            revisions.put(
                    target.path("target").asText(),
                    target.path("previous-revision")
                            .asLong(target.path("revision").asLong() - 1));
        }
        return based;
    }
}
