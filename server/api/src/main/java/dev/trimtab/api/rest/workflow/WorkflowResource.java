package dev.trimtab.api.rest.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Body;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Problem;
import dev.trimtab.api.rest.http.ProblemException;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Steering;
import dev.trimtab.workflow.runtime.Workflow;
import dev.trimtab.workflow.runtime.Workflows;
import io.javalin.http.Context;
import java.util.List;
import java.util.Set;

/** What can be started: {@code /api/v1/workflows}. */
public final class WorkflowResource {
    private final Workflows workflows;

    public WorkflowResource(Workflows workflows) {
        this.workflows = workflows;
    }

    public void list(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        ObjectNode body = Json.object();
        ArrayNode all = body.putArray("workflows");
        workflows.all(principal).forEach(workflow -> all.add(WorkflowJson.summary(workflow)));
        answer(ctx, body);
    }

    /** The newest version, or the one that is asked for, with its tasks. */
    public void get(Context ctx, Principal principal) {
        String version = Query.of(ctx, Set.of("version")).text("version");
        String name = ctx.pathParam("name");
        List<Workflow> versions = workflows.all(principal).stream()
                .filter(one -> one.name().equals(name))
                .toList();
        Workflow workflow = versions.stream()
                .filter(one -> version == null || one.version().equals(version))
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("there is no workflow " + name).asException());
        ObjectNode body = WorkflowJson.summary(workflow);
        ArrayNode all = body.putArray("versions");
        versions.forEach(one -> all.add(one.version()));
        body.set("input", workflow.definition().form().schema());
        body.set("tasks", WorkflowJson.outline(workflow.definition().outline()));
        answer(ctx, body);
    }

    /** Starts an instance; the body is its input. */
    public void start(Context ctx, Principal principal) {
        Query query = Query.of(ctx, Set.of("version", "dry-run"));
        String version = query.text("version");
        JsonNode input = ctx.bodyAsBytes().length == 0 ? Json.object() : Json.read(ctx.bodyAsBytes());
        if (query.truth("dry-run", false)) {
            RequestAudit.note(ctx, "dry run");
            answer(ctx, WorkflowJson.plan(workflows.starter().plan(principal, ctx.pathParam("name"), version, input)));
            return;
        }
        String name = ctx.pathParam("name");
        String key = ctx.header("Idempotency-Key");
        Instance instance = key == null || key.isEmpty()
                ? workflows.starter().start(principal, name, version, input)
                : workflows
                        .starter()
                        .startOnce(key, principal, name, version, input)
                        .orElseThrow(WorkflowResource::keyReused);
        RequestAudit.note(ctx, "instance " + instance.id());
        ctx.status(201).header("Location", "/api/v1/workflow-instances/" + instance.id());
        answer(ctx, WorkflowJson.summary(instance));
    }

    public static ProblemException keyReused() {
        return new ProblemException(Problem.of(
                422,
                "key-reused",
                "The idempotency key stands for another change",
                "the idempotency key has started an instance with another workflow, version or input"));
    }

    public void cancelFailed(Context ctx, Principal principal) {
        Query.of(ctx, Set.of());
        String reason = Body.of(ctx, Set.of("reason")).text("reason").orElse("");
        Steering.Cancelled done = workflows.steering().cancelFailed(principal, ctx.pathParam("name"), reason);
        answer(ctx, Json.object().put("cancelled", done.cancelled()).put("left", done.left()));
    }

    public static void answer(Context ctx, JsonNode body) {
        ctx.contentType(Media.JSON.type()).header("Cache-Control", "no-store").result(Json.bytes(body));
    }
}
