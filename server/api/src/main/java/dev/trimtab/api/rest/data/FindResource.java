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
import dev.trimtab.engine.validation.Validator;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.reference.ReferenceService;
import dev.trimtab.queries.reference.References;
import dev.trimtab.queries.search.SearchResult;
import dev.trimtab.queries.search.SearchService;
import io.javalin.http.Context;
import java.util.List;
import java.util.Locale;

/** Where something is used, {@code /api/v1/targets/{target}/references}, and where a text is, {@code /api/v1/search}. */
public final class FindResource {
    private static final int LIMIT_DEFAULT = 20;

    private final Configurations configurations;
    private final ReferenceService references = new ReferenceService();
    private final SearchService searches = new SearchService();

    public FindResource(Configurations configurations) {
        this.configurations = configurations;
    }

    public void references(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Configurations.OF_ONE, "path");
        TargetId target = ModelRequest.target(ctx.pathParam("target"));
        VisibleTarget visible = configurations.one(query, principal, target);
        References found = references.find(visible, query.path("path"));
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("references");
        found.found()
                .forEach(one ->
                        list.addObject().put("path", one.path().toString()).put("value", one.value()));
        if (query.text("revision") == null) { // other targets have no such revision
            references
                    .findElsewhere(visible, query.path("path"), configurations.all(query, principal))
                    .forEach((other, leaves) -> leaves.forEach(one -> body.withArrayProperty("other-targets")
                            .addObject()
                            .put("target", other.value())
                            .put("path", one.path().toString())
                            .put("value", one.value())));
        }
        boolean more = found.more() || body.path("other-targets").size() == Validator.VIOLATIONS_MAX;
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body.put("more", more)));
    }

    public void search(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Configurations.OF_ALL, "q", "target", "limit");
        String text = query.text("q");
        int limit = (int) query.number("limit", 1, SearchService.LIMIT_MAX, LIMIT_DEFAULT);
        SearchResult result = searches.search(targets(query, principal), text == null ? "" : text, limit);
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("results");
        result.found()
                .forEach(one -> list.addObject()
                        .put("target", one.target().value())
                        .put("path", one.path().toString())
                        .put("match", one.kind().name().toLowerCase(Locale.ROOT))
                        .put("text", one.text()));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body.put("more", result.more())));
    }

    private List<VisibleTarget> targets(Query query, Principal principal) {
        String name = query.text("target");
        if (name == null) {
            return configurations.all(query, principal);
        }
        TargetId target = ModelRequest.target(name);
        return List.of(configurations.find(query, principal, target).orElseThrow(() -> Targets.notFound(target)));
    }
}
