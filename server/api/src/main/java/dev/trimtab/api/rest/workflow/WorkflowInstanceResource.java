package dev.trimtab.api.rest.workflow;

import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.WriteOptions;
import dev.trimtab.contract.workflows.CancellationDto;
import dev.trimtab.contract.workflows.ReasonDto;
import dev.trimtab.contract.workflows.WorkflowDecisionDto;
import dev.trimtab.contract.workflows.WorkflowInstanceDto;
import dev.trimtab.contract.workflows.WorkflowInstanceListDto;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.List;

/** Workflow instances, and what people can do to them: {@code /api/v1/workflow-instances}. */
public record WorkflowInstanceResource(Workflows workflows) {
    private static final int LIMIT_MAX = 1000;

    /** The newest first. */
    public WorkflowInstanceListDto list(Call<?> call) {
        String workflow = call.query().text("workflow");
        String status = call.query().text("status");
        long limit = call.query().number("limit", 1, LIMIT_MAX, 100);
        List<Instance> found = workflows.shown(
                call.principal(),
                one -> (workflow == null || one.workflow().equals(workflow))
                        && (status == null || one.state().status().name().equalsIgnoreCase(status)));
        return new WorkflowInstanceListDto(
                found.size(),
                found.stream().limit(limit).map(WorkflowJson::summary).toList());
    }

    public WorkflowInstanceDto get(Call<?> call) {
        Instance instance = workflows.show(call.principal(), call.param("id"));
        WorkflowInstanceDto whole = whole(instance);
        return workflows
                        .anyInstance(instance.id())
                        .filter(all -> workflows.isVisible(call.principal(), all))
                        .isPresent()
                ? whole
                : whole.withTasks(List.of()).withInput(null).withOutput(null);
    }

    public WorkflowInstanceDto retry(Call<?> call) {
        return whole(
                workflows.steering().retry(call.principal(), call.param("id"), WriteOptions.consent(call.query())));
    }

    public WorkflowInstanceDto resume(Call<?> call) {
        return whole(workflows.steering().resume(call.principal(), call.param("id")));
    }

    public WorkflowInstanceDto skip(Call<ReasonDto> call) {
        return whole(workflows
                .steering()
                .skip(call.principal(), call.param("id"), call.body().reason()));
    }

    public WorkflowInstanceDto cancel(Call<CancellationDto> call) {
        CancellationDto body = call.body();
        return whole(workflows
                .steering()
                .cancel(call.principal(), call.param("id"), body.compensateOr(true), body.reason()));
    }

    public WorkflowInstanceDto decide(Call<WorkflowDecisionDto> call) {
        WorkflowDecisionDto body = call.body();
        RequestAudit.note(call.ctx(), body.approved() ? "approved" : "rejected");
        return whole(workflows
                .steering()
                .decide(call.principal(), call.param("id"), body.questionOr(1), body.approved(), body.commentOr("")));
    }

    private WorkflowInstanceDto whole(Instance instance) {
        return WorkflowJson.whole(instance, workflows.of(instance));
    }
}
