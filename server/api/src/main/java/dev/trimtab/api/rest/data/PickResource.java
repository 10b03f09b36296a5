package dev.trimtab.api.rest.data;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.pick.PickList;
import dev.trimtab.queries.pick.PickService;
import io.javalin.http.Context;

/** Values that a leaf may get: {@code /api/v1/targets/{target}/pick-list?path=&prefix=&limit=}. */
public final class PickResource {
    private static final int LIMIT_DEFAULT = 100;

    private final Configurations configurations;
    private final PickService picks;

    public PickResource(Configurations configurations, PickService picks) {
        this.configurations = configurations;
        this.picks = picks;
    }

    public void get(Context ctx, Principal principal) {
        Query query = query(ctx);
        TargetId target = ModelRequest.target(ctx.pathParam("target"));
        answer(
                ctx,
                query,
                principal,
                configurations.find(query, principal, target).orElseThrow(() -> Targets.notFound(target)));
    }

    static Query query(Context ctx) {
        return Query.of(ctx, Configurations.OF_ALL, "path", "prefix", "limit");
    }

    void answer(Context ctx, Query query, Principal principal, VisibleTarget visible) {
        String prefix = query.text("prefix");
        int limit = (int) query.number("limit", 1, PickService.LIMIT_MAX, LIMIT_DEFAULT);
        PickList list = picks.pick(
                visible,
                () -> configurations.all(query, principal),
                query.path("path"),
                prefix == null ? "" : prefix,
                limit);
        ObjectNode body = Json.object();
        ArrayNode values = body.putArray("values");
        list.values().forEach(value -> {
            ObjectNode entry = values.addObject().put("value", value.value());
            if (!value.text().isEmpty()) {
                entry.put("text", value.text());
            }
        });
        list.source()
                .ifPresent(source -> body.putObject("source")
                        .put("target", source.target())
                        .put("path", source.leaves().toString()));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body.put("more", list.more())));
    }
}
