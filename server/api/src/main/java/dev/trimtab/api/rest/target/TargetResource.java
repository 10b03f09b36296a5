package dev.trimtab.api.rest.target;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.Configurations;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.node.NodeUrls;
import dev.trimtab.api.rest.node.SystemState;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.Set;

/** What can be configured: {@code /api/v1/targets}, and the list of their names. */
public final class TargetResource {
    /** What {@link #json} says of a target already. */
    private static final Set<String> TOLD = Set.of("name", "model", "version");

    private static final JsonWriter.Options SETTINGS = new JsonWriter.Options(false, true, Content.CONFIG, 0);

    private final Configurations configurations;
    private final SystemState state;

    public TargetResource(Configurations configurations, SystemState state) {
        this.configurations = configurations;
        this.state = state;
    }

    public void list(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Configurations.OF_ALL);
        ObjectNode body = Json.object();
        ArrayNode targets = body.putArray("targets");
        configurations.all(query, principal).forEach(target -> targets.add(json(target)));
        configurations
                .loading(principal)
                .forEach(target -> body.withArrayProperty("loading").add(target.value()));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    public void names(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Configurations.OF_ALL);
        ArrayNode names = Json.array();
        for (VisibleTarget target : configurations.all(query, principal)) {
            names.addObject().put("name", target.view().snapshot().target().value());
        }
        configurations.loading(principal).forEach(target -> names.addObject().put("name", target.value()));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(names));
    }

    /** One target, with its settings and what the server observes of it where the caller may see that. */
    public void get(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Configurations.OF_ALL);
        TargetId target = ModelRequest.target(ctx.pathParam("target"));
        VisibleTarget seen = configurations.find(query, principal, target).orElseThrow(() -> Targets.notFound(target));
        ObjectNode body = json(seen);
        seen.view().reported().ifPresent(time -> body.put("reported", time.toString()));
        Path entry = TargetOperations.path(target);
        configurations.find(query, principal, TargetId.SYSTEM).ifPresent(system -> addSettings(system, entry, body));
        state.add(principal, entry, body);
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    private static void addSettings(VisibleTarget system, Path entry, ObjectNode json) {
        for (Match match : system.find(entry, Content.CONFIG, false)) {
            var settings = (ObjectNode) Json.read(system.json(match, SETTINGS));
            json.setAll(settings.remove(TOLD));
        }
    }

    /** The URL of what a path in text form names; whether it exists is not looked at. */
    public void url(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Configurations.OF_ONE, "path");
        Path named = query.path("path");
        TargetId id = ModelRequest.target(ctx.pathParam("target"));
        VisibleTarget target = configurations.one(query, principal, id);
        Path path = target.resolve(named).path();
        String url = NodeUrls.OF_MODEL.url(target.view().snapshot(), path);
        ctx.contentType(Media.JSON.type()).result(Json.bytes(Json.object().put("url", url)));
    }

    private static ObjectNode json(VisibleTarget target) {
        return json(target.view().snapshot());
    }

    public static ObjectNode json(TargetSnapshot snapshot) {
        ObjectNode json = Json.object()
                .put("name", snapshot.target().value())
                .put("model", snapshot.model().id().name())
                .put("version", snapshot.model().id().version())
                .put("url", NodeUrls.OF_MODEL.url(snapshot, Path.ROOT))
                .put("revision", snapshot.revision().value());
        if (snapshot.transaction() > 0) {
            json.put("transaction", snapshot.transaction())
                    .put("time", snapshot.time().toString());
        }
        return json;
    }
}
