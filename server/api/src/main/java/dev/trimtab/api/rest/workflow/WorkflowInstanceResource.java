package dev.trimtab.api.rest.workflow;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import io.javalin.http.Context;
import java.util.List;
import java.util.Set;

/** What runs, and what people can do about it: {@code /api/v1/workflow-instances}. */
public final class WorkflowInstanceResource {
    private static final int LIMIT_MAX = 1000;

    private final Workflows workflows;

    public WorkflowInstanceResource(Workflows workflows) {
        this.workflows = workflows;
    }

    /** The newest first. */
    public void list(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("workflow", "status", "limit"));
        String workflow = query.text("workflow");
        String status = query.text("status");
        int limit = (int) query.number("limit", 1, LIMIT_MAX, 100);
        List<Instance> found = workflows.instances(
                principal,
                one -> (workflow == null || one.workflow().equals(workflow))
                        && (status == null || one.state().status().name().equalsIgnoreCase(status)));
        ObjectNode body = Json.object().put("total", found.size());
        ArrayNode instances = body.putArray("instances");
        found.stream().limit(limit).forEach(one -> instances.add(WorkflowJson.summary(one)));
        WorkflowResource.answer(ctx, body);
    }

    public void get(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answer(ctx, workflows.require(principal, id(ctx)));
    }

    private void answer(Context ctx, Instance instance) {
        WorkflowResource.answer(ctx, WorkflowJson.whole(instance, workflows.of(instance)));
    }

    private static String id(Context ctx) {
        return ctx.pathParam("id");
    }

    public void retry(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answer(ctx, workflows.steering().retry(principal, id(ctx)));
    }

    public void skip(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        answer(
                ctx,
                workflows
                        .steering()
                        .skip(
                                principal,
                                id(ctx),
                                Body.of(ctx, Set.of("reason")).text("reason").orElse("")));
    }

    public void cancel(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("reason", "compensate"));
        boolean undo = body.truth("compensate").orElse(true);
        answer(
                ctx,
                workflows
                        .steering()
                        .cancel(principal, id(ctx), undo, body.text("reason").orElse("")));
    }

    public void decide(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        Body body = Body.of(ctx, Set.of("approved", "comment"));
        boolean approved =
                body.truth("approved").orElseThrow(() -> Json.malformed("'approved' is missing: true or false"));
        RequestAudit.note(ctx, approved ? "approved" : "rejected");
        answer(
                ctx,
                workflows
                        .steering()
                        .decide(
                                principal,
                                id(ctx),
                                approved,
                                body.text("comment").orElse("")));
    }
}
