package dev.trimtab.api.rest.target;

import dev.trimtab.access.ownership.Overrides;
import dev.trimtab.access.ownership.OwnersView;
import dev.trimtab.access.ownership.Ownership;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.Path;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Set;

/** {@code /api/v1/targets/{target}/authority}, and its overrides. */
public record AuthorityResource(Ownership ownership) {
    private static final int DEPTH_MAX = 1000;

    public void get(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path", "limit", "depth"));
        OwnersView view = ownership.view(principal, ModelRequest.target(ctx.pathParam("target")));
        SessionResource.answer(
                ctx,
                view.json(
                        query.text("path") == null ? Path.ROOT : query.path("path"),
                        (int) query.number("depth", 0, DEPTH_MAX, 0),
                        query.number("limit", 0, OwnersView.VALUES_MAX, OwnersView.VALUES_MAX)));
    }

    public void override(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("path", "reason", "seconds"));
        Overrides.Entry entry = ownership.override(
                principal,
                ModelRequest.target(ctx.pathParam("target")),
                Query.path("path", body.text("path").orElse("/")),
                body.text("reason").orElse(""),
                Duration.ofSeconds(body.number("seconds").orElse(0)));
        RequestAudit.note(ctx, entry.place() + " until " + entry.until() + ": " + entry.reason());
        SessionResource.answer(ctx.status(201), entry.json());
    }

    public void endOverride(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("path"));
        ownership.endOverride(
                principal,
                ModelRequest.target(ctx.pathParam("target")),
                query.text("path") == null ? Path.ROOT : query.path("path"));
        ctx.status(204);
    }
}
