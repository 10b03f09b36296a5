package dev.trimtab.api.rest.transaction;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.core.transaction.PendingCommit;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Commits that wait for their confirmation: {@code /api/v1/pending-commits}. */
public record PendingCommitResource(ConfirmedCommits commits, Changes changes, RestSettings settings) {
    private static final String TARGET = "target";

    public void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("commits");
        commits.all(principal).forEach(commit -> list.add(json(commit)));
        answer(ctx, body);
    }

    public void confirm(Context ctx, Principal principal) {
        commits.confirm(principal, ctx.pathParam("id"), target(Query.of(ctx, Set.of(TARGET))));
        ctx.status(204);
    }

    public void cancel(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of(TARGET));
        WriteOptions options = WriteOptions.of(ctx, query, settings);
        changes.answer(ctx, principal, commits.cancel(principal, ctx.pathParam("id"), target(query)), options, 200);
    }

    public void extend(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of(TARGET, WriteOptions.CONFIRM_WITHIN));
        Duration within = WriteOptions.confirmWithin(query)
                .orElseThrow(() -> Json.malformed("query parameter 'confirm-within' is missing: seconds from now"));
        answer(ctx, json(commits.extend(principal, new Confirmation(ctx.pathParam("id"), within), target(query))));
    }

    private static @Nullable TargetId target(Query query) {
        String name = query.text(TARGET);
        return name == null ? null : ModelRequest.target(name);
    }

    static ObjectNode json(PendingCommit commit) {
        ObjectNode json = Json.object().put("id", commit.id());
        if (commit.transaction() > 0) {
            json.put("transaction", commit.transaction());
        }
        json.put("principal", commit.author())
                .put(
                        "deadline",
                        commit.deadline().truncatedTo(ChronoUnit.MILLIS).toString())
                .put("may-decide", commit.mayDecide())
                .put("locks", commit.isLocking());
        commit.targets().forEach(target -> json.withArrayProperty("targets").add(target.value()));
        return commit.problem().isEmpty() ? json : json.put("problem", commit.problem());
    }

    private static void answer(Context ctx, ObjectNode body) {
        ctx.contentType(Media.JSON.type()).header("Cache-Control", "no-store").result(Json.bytes(body));
    }
}
