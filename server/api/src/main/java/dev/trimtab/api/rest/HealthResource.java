package dev.trimtab.api.rest;

import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.runtime.controller.Health;
import dev.trimtab.core.runtime.controller.Supervisor;
import io.javalin.http.Context;
import java.util.Locale;
import java.util.Set;

/** Tells orchestrators and monitors how the server is, in one word: anybody may ask. {@link ControllerResource} has the details. */
final class HealthResource {
    private final Supervisor supervisor;

    HealthResource(Supervisor supervisor) {
        this.supervisor = supervisor;
    }

    void live(Context ctx) {
        answer(ctx, Health.UP);
    }

    void ready(Context ctx) {
        answer(ctx, supervisor.isReady() ? Health.UP : Health.DOWN);
    }

    void health(Context ctx) {
        answer(ctx, supervisor.health());
    }

    private static void answer(Context ctx, Health health) {
        Query.of(ctx, Set.of());
        ctx.status(health == Health.DOWN ? 503 : 200);
        SessionResource.answer(ctx, Json.object().put("status", health.name().toLowerCase(Locale.ROOT)));
    }
}
