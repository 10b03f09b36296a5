package dev.trimtab.api.rest;

import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.cluster.NodeClient;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.Set;
import java.util.function.Supplier;

/** Shows administrators the nodes of the cluster. */
record ClusterResource(Supplier<ClusterStatus> status, Authorizer authorizer) {
    /** {@code GET /api/v1/cluster}. */
    void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        if (!authorizer.decide(principal, Action.ADMIN, TargetId.SYSTEM).allows(Path.ROOT)) {
            throw new Failure.Denied(principal.subject() + " may not see the nodes").asException();
        }
        SessionResource.answer(ctx, NodeClient.JSON.valueToTree(status.get()));
    }
}
