package dev.trimtab.api.rest.target;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.api.rest.transaction.TransactionJson;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.BackendService;
import io.javalin.http.Context;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What a backend has that differs from its configuration: {@code /api/v1/targets/{target}/drift}. */
public final class DriftResource {
    private final BackendService backends;
    private final Changes changes;
    private final RestSettings settings;

    public DriftResource(Platform services, Changes changes, RestSettings settings) {
        this.backends = services.backendService();
        this.changes = changes;
        this.settings = settings;
    }

    public void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Optional<BackendService.VisibleDrift> drift = backends.drift(principal, target(ctx));
        ObjectNode body = Json.object().put("known", drift.isPresent());
        drift.ifPresent(found -> body.put("checked", found.checked().toString()).put("more", found.isCut()));
        body.set(
                "edits",
                TransactionJson.edits(
                        drift.map(BackendService.VisibleDrift::edits).orElse(List.of())));
        ctx.contentType(Media.JSON.type()).result(Json.bytes(body));
    }

    public void correct(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        TargetId target = target(ctx);
        backends.correct(principal, target);
        ctx.status(202)
                .contentType(Media.JSON.type())
                .result(Json.bytes(Json.object().put("target", target.value())));
    }

    public void adopt(Context ctx, Principal principal) {
        WriteOptions options = WriteOptions.of(ctx, settings);
        changes.takeOver(ctx, principal, backends.adoption(principal, target(ctx)), options);
    }

    private static TargetId target(Context ctx) {
        return ModelRequest.target(ctx.pathParam("target"));
    }
}
