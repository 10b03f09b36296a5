package dev.trimtab.api.rest;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.runtime.controller.ControllerStatus;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.Set;

/** Shows administrators the server's background work, and what fails in it. */
final class ControllerResource {
    private static final int PROBLEMS_MAX = 100;

    private final Supervisor supervisor;
    private final Authorizer authorizer;

    ControllerResource(Supervisor supervisor, Authorizer authorizer) {
        this.supervisor = supervisor;
        this.authorizer = authorizer;
    }

    /** {@code GET /api/v1/controllers}. */
    void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        if (!authorizer.decide(principal, Action.ADMIN, TargetId.SYSTEM).allows(Path.ROOT)) {
            throw new Failure.Denied(principal.subject() + " may not see the controllers").asException();
        }
        ObjectNode body = Json.object();
        ArrayNode controllers = body.putArray("controllers");
        for (ControllerStatus status : supervisor.status()) {
            ArrayNode problems = controllers
                    .addObject()
                    .put("name", status.name())
                    .put("leader-only", status.leaderOnly())
                    .put("count", status.count())
                    .put("unhealthy", status.problems().size())
                    .put("failures", status.failures())
                    .putArray("problems");
            status.problems().stream()
                    .limit(PROBLEMS_MAX)
                    .forEach(problem -> problems.addObject()
                            .put("subject", problem.subject())
                            .put("reason", problem.reason()));
        }
        SessionResource.answer(ctx, body);
    }
}
