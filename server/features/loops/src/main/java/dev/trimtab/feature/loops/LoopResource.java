package dev.trimtab.feature.loops;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.transaction.ChangeSetJson;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What control loops do: {@code /api/v1/loops}. Their rules and modes are configuration of the target {@code system}. */
record LoopResource(Loops loops, History history, TransactionJson json) {
    private static final int CHANGES_MAX = 20;

    void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("loops");
        loops.all(principal).forEach(loop -> list.add(summary(principal, loop)));
        SessionResource.answer(ctx, body);
    }

    private ObjectNode summary(Principal principal, Loop loop) {
        ObjectNode summary = loop.configuration().deepCopy();
        return summary.put("waiting", loops.waiting(principal, loop));
    }

    void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Loop loop = loops.require(principal, ctx.pathParam("name"));
        ObjectNode body = summary(principal, loop);
        ArrayNode backOffs = body.putArray("holds");
        loops.backOffs(principal, loop)
                .forEach(backOff -> backOffs.addObject()
                        .put("target", backOff.target().value())
                        .put("path", backOff.path().toString())
                        .put("by", backOff.by())
                        .put(
                                "until",
                                backOff.until().truncatedTo(ChronoUnit.SECONDS).toString()));
        ArrayNode refusals = body.putArray("refusals");
        loops.refusals(principal, loop)
                .forEach(refusal -> refusals.addObject()
                        .put("time", refusal.time().toString())
                        .put("reason", refusal.failure().reason())
                        .put("rule", refusal.failure().rule())
                        .put("detail", refusal.failure().detail()));
        body.putArray("proposals")
                .addAll(loops.proposals(principal, loop).stream()
                        .map(ChangeSetJson::whole)
                        .toList());
        body.putArray("changes").addAll(changes(principal, loop));
        SessionResource.answer(ctx, body);
    }

    private List<ObjectNode> changes(Principal principal, Loop loop) {
        Optional<TargetId> only =
                loop.targets().stream().findFirst().filter(_ -> loop.targets().size() == 1);
        var filter = new HistoryFilter(only, Path.ROOT, loop.name(), Instant.MIN, Instant.MAX);
        return history.page(principal, filter, Long.MAX_VALUE, CHANGES_MAX).entries().stream()
                .map(entry -> json.entry(
                        history.require(principal, entry.transaction().index()), true))
                .toList();
    }

    void release(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        loops.release(principal, loops.require(principal, ctx.pathParam("name")));
        ctx.status(204);
    }
}
