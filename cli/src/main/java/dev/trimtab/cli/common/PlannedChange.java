package dev.trimtab.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.client.Answer;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.reviews.ReviewsApi;
import dev.trimtab.contract.transactions.TransactionsApi;
import java.io.IOException;
import java.time.Duration;
import java.util.function.ToIntFunction;

/** Makes a change of many operations: shows the difference first, asks, and commits just that difference or nothing. */
public final class PlannedChange extends Arguments {
    /** More time for a change that may be one of thousands of targets. */
    public static final Duration MANY_TARGETS = Duration.ofMinutes(2);

    private final Terminal terminal;
    private final ChangePrinter printer;

    private final ChangeOptions options = options(new ChangeOptions());

    private final ChangeOutput output;
    private boolean endsIfUnchanged;

    public PlannedChange(Terminal terminal) {
        this.terminal = terminal;
        printer = new ChangePrinter(terminal.ansi());
        output = options(new ChangeOutput(terminal));
    }

    /**
     * Makes the change, or not.
     *
     * @param body as {@code POST /api/v1/transactions} takes it
     * @return the exit code
     * @throws dev.trimtab.client.RefusedException also when another change has come since the difference was shown
     */
    public int make(ApiClient api, ObjectNode body) throws IOException {
        return make(api, body, planned -> commit(api, transaction().body(planned)));
    }

    /** Makes the change in another way than as one transaction. The {@code maker} gets the body that stands for what was shown. */
    public int make(ApiClient api, ObjectNode body, ToIntFunction<ObjectNode> maker) throws IOException {
        return make(api, transaction().body(body), plan -> maker.applyAsInt(basedOn(plan, body)));
    }

    private static ApiRequest transaction() {
        return Call.of(TransactionsApi.COMMIT_TRANSACTION)
                .longerBy(MANY_TARGETS)
                .request();
    }

    private int commit(ApiClient api, ApiRequest request) {
        return output.print(options.send(api, request), options);
    }

    /** Makes a plan without a difference the end, for a restore, whose plan has read the devices. */
    public PlannedChange endingIfUnchanged() {
        endsIfUnchanged = true;
        return this;
    }

    public ChangeOptions options() {
        return options;
    }

    public ChangeOutput output() {
        return output;
    }

    /**
     * Commits a change set, or not.
     *
     * @param changeSet its id
     */
    public int commit(ApiClient api, String changeSet) throws IOException {
        ApiRequest request = Call.of(ReviewsApi.COMMIT_CHANGE_SET, changeSet).request();
        return make(api, request, _ -> commit(api, request));
    }

    /** Whether a person at a terminal waits for the question. */
    public boolean canAsk() {
        return terminal.isInteractive() && !options.yes() && !options.dryRun();
    }

    /** Makes a change that was planned and looked at before, and asks again only before it overwrites or destroys something. */
    public int send(ApiClient api, ApiRequest planned) throws IOException {
        return output.make(api, planned, options);
    }

    /** @param change makes what was planned, and gives the exit code */
    private int make(ApiClient api, ApiRequest request, ToIntFunction<ApiChangeDto> change) throws IOException {

        Answer dryRun = api.send(options.forPlan(request));
        JsonNode answer = dryRun.body();
        ApiChangeDto plan = options.withoutHarmThatWavesAvoid(ApiChangeDto.of(answer));
        ChangeOutput.warn(terminal, dryRun);
        if (!plan.changed()
                && !endsIfUnchanged
                && (options.waits() || !plan.warningsOrEmpty().isEmpty())
                && !options.dryRun()) {
            return change.applyAsInt(plan); // the backends may not have it yet, or it supersedes a rollout
        }
        if (!plan.changed() && endsIfUnchanged) {
            return output.print(dryRun, "nothing is restored"); // the warnings say whether something differs
        }
        if (options.dryRun() || !plan.changed()) {
            return output.printPlan(answer);
        }
        if (output.forPeople() || !options.yes()) {
            output.show(printer.plan(plan));
        }
        return options.confirms(terminal, plan) ? change.applyAsInt(plan) : ExitCode.REFUSED;
    }

    /** The plan's revisions are those that the change would lead to. */
    private static ObjectNode basedOn(ApiChangeDto plan, ObjectNode body) {
        ObjectNode based = body.deepCopy();
        if (plan.matched() != null) {
            based.put("matched", plan.matched());
        }
        if (plan.summary() != null && !based.has("comment")) {
            based.put("comment", plan.summary());
        }
        ObjectNode revisions = based.withObject("/revisions");
        plan.targets()
                .forEach(
                        target -> revisions.put(target.target(), target.previousRevisionOr(target.revisionOr(0L) - 1)));
        return based;
    }
}
