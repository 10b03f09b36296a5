package dev.trimtab.feature.telemetry;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.data.TriedSettings;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.feature.telemetry.dial.Dials;
import dev.trimtab.reviews.changeset.ChangeSets;
import io.javalin.http.Context;
import java.util.Set;

/** Shows an administrator what a dial's query gives, before the dial is committed: {@code POST /api/v1/dials/{name}/preview}. */
record DialPreviewResource(Kernel kernel, ChangeSets changeSets, Dials dials) {

    void post(Context ctx, Principal principal) {
        TriedSettings.requireAdministrator(kernel.authorizer(), principal, "try out queries");
        var tried = TriedSettings.of(
                kernel.transactions(), changeSets, ctx, Query.of(ctx, Set.of("change-set")), principal);
        Dials.Sample sample = dials.preview(tried.system(), ctx.pathParam("name"), !tried.needsOthers());
        ObjectNode body = Json.object().put("query", sample.query()).put("count", sample.series());
        ArrayNode series = body.putArray("series");
        sample.values()
                .forEach((labels, value) ->
                        series.addObject().put("labels", labels).put("value", value));
        if (!sample.problem().isEmpty()) {
            body.put("error", sample.problem());
        }
        SessionResource.answer(ctx, body);
    }
}
