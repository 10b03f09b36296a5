package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Objection;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changerequest.Referral;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.ChangeSets;
import dev.trimtab.reviews.changeset.ConflictsException;
import dev.trimtab.reviews.changeset.Review;
import io.javalin.http.Context;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Drafts of whoever asks: {@code /api/v1/change-sets}. */
public final class ChangeSetResource {
    private final ChangeSets sets;
    private final ChangeRequests changeRequests;
    private final Changes changes;
    private final RestSettings settings;

    public ChangeSetResource(ChangeSets sets, ChangeRequests changeRequests, Changes changes, RestSettings settings) {
        this.sets = sets;
        this.changeRequests = changeRequests;
        this.changes = changes;
        this.settings = settings;
    }

    public void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        var body = Json.object();
        var all = body.putArray("changeSets");
        Map<String, String> requests = changeRequests.ofChangeSets(principal);
        for (ChangeSet set : sets.all(principal)) {
            ObjectNode summary = ChangeSetJson.summary(set);
            all.add(requests.containsKey(set.id()) ? summary.put("approval", requests.get(set.id())) : summary);
        }
        answer(ctx, body);
    }

    public void create(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ChangeSet set = sets.create(principal, text(ctx, "title"));
        ctx.status(201).header("Location", "/api/v1/change-sets/" + set.id());
        answer(ctx, ChangeSetJson.summary(set));
    }

    public void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answerWhole(ctx, principal, sets.require(principal, id(ctx)));
    }

    public void rename(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answer(ctx, ChangeSetJson.summary(sets.rename(principal, id(ctx), text(ctx, "title"))));
    }

    public void discard(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        sets.discard(principal, id(ctx));
        ctx.status(204);
    }

    /** Adds operations, in the form of a transaction's. */
    public void add(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        var request = TransactionRequest.of(ctx.bodyAsBytes(), Media.ofBody(ctx).strict(), changes::checkCount);
        if (!request.expected().isEmpty() || !request.comment().isEmpty()) {
            throw Json.malformed("a change set takes 'operations' only; the comment is for the commit");
        }
        if (!request.mistakes().isEmpty()) {
            throw TransactionWrites.refusal(request, TransactionWrites.MALFORMED, List.of());
        }
        try {
            var operations = List.copyOf(request.operations().values());
            answerWhole(ctx, principal, sets.add(principal, id(ctx), operations));
        } catch (MistakesException e) {
            if (e.failure() instanceof Failure.Denied(String reason)) {
                RequestAudit.note(ctx, reason);
            }
            throw TransactionWrites.refusal(request, e.failure(), e.mistakes());
        }
    }

    /** Leaves a place as it is now. */
    public void restore(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("target", "path"));
        String target = query.text("target");
        if (target == null) {
            throw Json.malformed("query parameter 'target' is missing: whose changes are to be taken out");
        }
        Path path = query.text("path") == null ? Path.ROOT : query.path("path");
        answerWhole(ctx, principal, sets.restore(principal, id(ctx), ModelRequest.target(target), path));
    }

    public void remove(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        String number = ctx.pathParam("number");
        if (!number.matches("\\d{1,9}")) {
            throw Json.malformed("an operation is named by its number, not by '" + number + "'");
        }
        answerWhole(ctx, principal, sets.remove(principal, id(ctx), Long.parseLong(number)));
    }

    public void review(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Review review = sets.review(principal, id(ctx));
        List<Objection> objections = review.mistakes().isEmpty() ? sets.objections(principal, review.set()) : List.of();
        ObjectNode body = ChangeSetJson.review(review, objections);
        if (review.mistakes().isEmpty()) {
            changes.addEffects(principal, review.preview(), body);
            changes.addPreviews(principal, review.preview().changes(), false, body);
            Changes.addObjections(objections, body);
            Referral.among(objections)
                    .ifPresent(needs -> body.set("approvalRules", ChangeRequestResource.rules(needs.rules())));
        }
        answer(ctx, body);
    }

    public void commit(Context ctx, Principal principal) {
        commit(ctx, principal, id(ctx), "");
    }

    /** @param usualComment where the request has none; if it is empty too, the title is taken */
    void commit(Context ctx, Principal principal, String id, String usualComment) {
        Query query = Query.of(ctx, WriteOptions.parametersAnd("force"));
        WriteOptions options = WriteOptions.of(ctx, query, settings);
        String comment = text(ctx, "comment");
        var commit = new ChangeSets.Commit(
                Stream.of(comment, options.comment())
                        .filter(one -> !one.isEmpty())
                        .findFirst()
                        .orElse(usualComment),
                options.idempotencyKey(),
                options.dryRun(),
                query.truth("force", false),
                options.abandoned(),
                options.confirmation());
        CommitResult result = explaining(() -> Changes.orRequest(
                options,
                () -> sets.commit(principal, id, commit, made -> changes.undoneIfRefused(principal, made, options)),
                () -> changeRequests.filing().request(principal, id, commit.comment())));
        changes.answerWithTransaction(ctx, principal, result, options);
    }

    /** Answers conflicts and mistakes with all of their places. */
    static <T> T explaining(Supplier<T> work) {
        try {
            return work.get();
        } catch (ConflictsException e) {
            throw new ProblemException(Problem.of(
                            409,
                            "conflict",
                            "Another change came first",
                            e.failure().message())
                    .with("conflicts", ChangeSetJson.conflicts(e.conflicts())));
        } catch (MistakesException e) {
            var violations = MistakeJson.violations(e.mistakes(), _ -> null);
            throw new ProblemException(
                    Problems.of(e.failure()).with("violations", Json.array().addAll(violations)));
        }
    }

    private static String id(Context ctx) {
        return ctx.pathParam("id");
    }

    /** The one text that a body may have; empty where there is none. */
    private static String text(Context ctx, String name) {
        if (ctx.bodyAsBytes().length == 0) {
            return "";
        }
        JsonNode body = Json.read(ctx.bodyAsBytes());
        @Nullable JsonNode text = body.get(name);
        if (!body.isObject() || body.size() > (text == null ? 0 : 1) || (text != null && !text.isTextual())) {
            throw Json.malformed("the body is no object with the text '" + name + "' alone");
        }
        return text == null ? "" : text.textValue();
    }

    private void answerWhole(Context ctx, Principal principal, ChangeSet set) {
        answer(ctx, ChangeSetJson.whole(sets.shown(principal, set)));
    }

    private static void answer(Context ctx, JsonNode body) {
        ctx.contentType(Media.JSON.type()).header("Cache-Control", "no-store").result(Json.bytes(body));
    }
}
