package dev.trimtab.api.rest.target;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.BackendService;
import io.javalin.http.Context;
import java.util.Objects;
import java.util.Set;

/** What a backend has already, as the configuration of its target: {@code /api/v1/targets/{target}/import}. */
public final class ImportResource {
    private static final String BACKEND = "backend";

    private final BackendService backends;
    private final Changes changes;
    private final RestSettings settings;

    public ImportResource(Platform services, Changes changes, RestSettings settings) {
        this.backends = services.backendService();
        this.changes = changes;
        this.settings = settings;
    }

    public void preview(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of(BACKEND));
        BackendService.ImportPreview found = backends.previewImport(principal, target(ctx), backend(query));
        ObjectNode body = Json.object();
        body.putRawValue("configuration", new RawValue(found.json()));
        ArrayNode foreign = body.putArray("foreign");
        found.foreign()
                .forEach(one -> foreign.addObject()
                        .put("path", one.path().toString())
                        .put("rule", one.rule())
                        .put("message", one.message()));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    public void progress(Context ctx, Principal principal) {
        String progress = backends.importProgress(principal, target(ctx), backend(Query.of(ctx, Set.of(BACKEND))));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(Json.object().put("progress", progress)));
    }

    public void commit(Context ctx, Principal principal) {
        Query query = Query.of(ctx, WriteOptions.parametersAnd(BACKEND));
        WriteOptions options = WriteOptions.of(ctx, query, settings);
        backends.importing(
                principal,
                target(ctx),
                backend(query),
                options.dryRun(),
                change -> changes.takeOver(ctx, principal, change, options));
    }

    private static String backend(Query query) {
        return Objects.requireNonNullElse(query.text(BACKEND), "");
    }

    private static TargetId target(Context ctx) {
        return ModelRequest.target(ctx.pathParam("target"));
    }
}
