package dev.trimtab.api.rest.workflow;

import static dev.trimtab.contract.Dtos.each;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.contract.workflows.CancelledInstancesDto;
import dev.trimtab.contract.workflows.ReasonDto;
import dev.trimtab.contract.workflows.WorkflowDto;
import dev.trimtab.contract.workflows.WorkflowListDto;
import dev.trimtab.contract.workflows.WorkflowsApi;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflow;
import dev.trimtab.workflow.runtime.Workflows;
import dev.trimtab.workflow.runtime.WriteTerms;
import io.javalin.http.Context;
import java.util.List;

/** What can be started: {@code /api/v1/workflows}. */
public record WorkflowResource(Workflows workflows) {
    public WorkflowListDto list(Call<?> call) {
        return new WorkflowListDto(each(workflows.all(call.principal()), WorkflowJson::summary));
    }

    /** The newest version, or the one that is asked for, with its tasks. */
    public WorkflowDto get(Call<?> call) {
        String version = call.query().text("version");
        String name = call.param("name");
        List<Workflow> versions = workflows.all(call.principal()).stream()
                .filter(one -> one.name().equals(name))
                .toList();
        Workflow workflow = versions.stream()
                .filter(one -> version == null || one.version().equals(version))
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("there is no workflow " + name).asException());
        return WorkflowJson.summary(workflow)
                .withVersions(each(versions, Workflow::version))
                .withInput(workflow.definition().form().schema())
                .withTasks(WorkflowJson.outline(workflow.definition().outline()));
    }

    /** Starts an instance; the body is its input. */
    public JsonNode start(Call<?> call) {
        Context ctx = call.ctx();
        Principal principal = call.principal();
        String name = call.param("name");
        String version = call.query().text("version");
        JsonNode input = ctx.bodyAsBytes().length == 0 ? Json.object() : Json.read(ctx.bodyAsBytes());
        if (call.query().truth("dry-run", false)) {
            RequestAudit.note(ctx, "dry run");
            return WorkflowJson.plan(workflows.starter().plan(principal, name, version, input))
                    .toJson();
        }
        String key = ctx.header("Idempotency-Key");
        var terms = WriteTerms.of(WriteOptions.consent(call.query()));
        Instance instance = key == null || key.isEmpty()
                ? workflows.starter().start(principal, name, version, input, terms)
                : workflows
                        .starter()
                        .startOnce(key, principal, name, version, input, terms)
                        .orElseThrow(() -> new Failure.KeyReused(key, 0).asException());
        RequestAudit.note(ctx, "instance " + instance.id());
        ctx.status(201).header("Location", WorkflowsApi.GET_WORKFLOW_INSTANCE.url(instance.id()));
        return WorkflowJson.summary(instance).toJson();
    }

    public CancelledInstancesDto cancelFailed(Call<ReasonDto> call) {
        var done = workflows
                .steering()
                .cancelFailed(call.principal(), call.param("name"), call.body().reason());
        return new CancelledInstancesDto(done.cancelled(), done.left());
    }
}
