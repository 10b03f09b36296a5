package dev.trimtab.api.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.target.Models;
import dev.trimtab.store.version.Versions;
import io.javalin.http.Context;
import java.util.List;
import java.util.Set;

/** {@code /api/v1/version}. It names the models that were added too, so it needs credentials. */
record VersionResource(Models models, Set<String> adapters) {

    void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Versions versions = Versions.with(
                models.all().stream().map(served -> served.model().id()).toList(), adapters);
        ObjectNode body = Json.object().put("server", versions.server()).put("data-format", versions.dataFormat());
        add(body.putArray("models"), versions.models());
        add(body.putArray("adapters"), versions.adapters());
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    private static void add(ArrayNode list, List<Versions.Part> parts) {
        parts.forEach(part -> list.addObject().put("name", part.name()).put("version", part.version()));
    }
}
