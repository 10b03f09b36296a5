package dev.trimtab.api.rest.transaction;

import static dev.trimtab.contract.Dtos.nullIfEmpty;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Change;
import dev.trimtab.changes.ChangeService;
import dev.trimtab.changes.Deferral;
import dev.trimtab.changes.Options;
import dev.trimtab.changes.What;
import dev.trimtab.contract.common.ApiChangeDto;
import io.javalin.http.Context;
import java.util.List;
import java.util.function.IntConsumer;

/** The requests that create a transaction below {@code /api/v1/transactions}, or cancel a pending one. */
public record TransactionWrites(ChangeService changes, ChangeCodec codec, IntConsumer checkCount) {
    private static final String CHANGE_SET = "change-set";

    /** Makes any number of changes as one transaction. */
    public void post(Call<?> call) {
        Context ctx = call.ctx();
        if (ctx.header("If-Match") != null || ctx.header("If-None-Match") != null) {
            throw Json.malformed("a transaction has no tag; name the expected revisions in the body's 'revisions'");
        }
        Query query = call.query();
        boolean isDryRun = query.truth("dry-run", false);
        boolean compares = query.truth("compare", false);
        if (compares && !isDryRun) {
            throw Json.malformed("'compare' is for a dry run");
        }
        if (query.text(CHANGE_SET) != null && !isDryRun) {
            throw Json.malformed(
                    "'" + CHANGE_SET + "' is for a dry run; to commit the draft, add the operations to it");
        }
        TransactionRequest request = TransactionRequest.of(ctx, checkCount, query.text(CHANGE_SET));
        Options options =
                WriteOptions.of(ctx, query, codec.settings(), request.verify()).orCommented(request.comment());
        Answer answer = request.explaining(() -> changes.make(new Change(call.principal(), request.what(), options)));
        ApiChangeDto body = answer.handedOver()
                .map(id -> handedOver(ctx, answer, id))
                .orElseGet(() -> codec.created(ctx, answer, isDryRun));
        String matched = answer.trial().matched();
        if (matched != null) {
            body = (request.what() instanceof What.Back ? body : codec.grouped(body)).withMatched(matched);
        }
        Deferral plan = answer.deferral();
        if (plan != null && !plan.waves().isEmpty()) {
            body = body.withWatched(request.verify() == null ? null : plan.watched())
                    .withUnwatched(nullIfEmpty(plan.unwatched()));
        }
        if (compares) {
            body = body.withDrift(codec.previews()
                    .drift(
                            call.principal(),
                            answer.trial().operations(),
                            answer.result(),
                            answer.trial().imported()));
        }
        ChangeCodec.send(ctx, body);
    }

    private static ApiChangeDto handedOver(Context ctx, Answer answer, String id) {
        RequestAudit.note(ctx, "instance " + id);
        ctx.status(202).header("Location", "/api/v1/" + Deferral.NAME + "s/" + id);
        return new ApiChangeDto(true, List.of()).withRollout(id).withWarnings(nullIfEmpty(answer.warnings()));
    }

    /** Undoes a transaction with another one. */
    public void rollBack(Call<?> call) {
        codec.send(call.ctx(), changes.make(codec.change(call, new What.Undo(TransactionResource.index(call)))), 200);
    }

    public void cancel(Call<?> call) {
        var cancellation = new What.Cancellation(call.param("id"), PendingCommitResource.target(call));
        codec.send(call.ctx(), changes.make(codec.change(call, cancellation)), 200);
    }
}
