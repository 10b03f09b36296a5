package dev.trimtab.api.rest.workflow;

import static dev.trimtab.contract.Dtos.each;
import static dev.trimtab.contract.Dtos.nullIfEmpty;
import static dev.trimtab.contract.Dtos.nullIfFalse;
import static dev.trimtab.contract.Dtos.nullIfZero;
import static dev.trimtab.contract.Dtos.word;

import dev.trimtab.contract.common.OperationDto;
import dev.trimtab.contract.workflows.WorkflowBranchDto;
import dev.trimtab.contract.workflows.WorkflowDto;
import dev.trimtab.contract.workflows.WorkflowErrorDto;
import dev.trimtab.contract.workflows.WorkflowInstanceDto;
import dev.trimtab.contract.workflows.WorkflowPlanDto;
import dev.trimtab.contract.workflows.WorkflowStepDto;
import dev.trimtab.contract.workflows.WorkflowTaskDto;
import dev.trimtab.contract.workflows.WorkflowTransactionDto;
import dev.trimtab.contract.workflows.WorkflowWaitingDto;
import dev.trimtab.timeline.edit.TransactionJson;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.EventFilter;
import dev.trimtab.workflow.Outline;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflow;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts workflows and their instances to the records of the API. */
public final class WorkflowJson {
    private WorkflowJson() {}

    public static WorkflowDto summary(Workflow workflow) {
        var definition = workflow.definition();
        List<String> triggers = new ArrayList<>();
        definition.triggers().forEach(trigger -> {
            EventFilter.Place place = trigger.place();
            triggers.add((trigger.isOfState() ? "what backends report at " : "a change at ") + place.path() + " of "
                    + (place.target().equals("*") ? "any target" : place.target()));
        });
        if (definition.schedule() != null) {
            triggers.add(definition.schedule().toString());
        }
        return new WorkflowDto(
                        workflow.name(),
                        workflow.version(),
                        definition.title(),
                        definition.summary(),
                        workflow.enabled(),
                        triggers)
                .withWarnings(nullIfEmpty(each(definition.warnings(), Object::toString)));
    }

    static List<WorkflowTaskDto> outline(List<Outline> tasks) {
        return each(tasks, task -> {
            List<WorkflowBranchDto> next =
                    each(task.next(), branch -> new WorkflowBranchDto(branch.when(), branch.to()));
            return new WorkflowTaskDto(task.place(), task.name(), task.kind(), next, outline(task.tasks()));
        });
    }

    /** One instance as a list shows it. */
    public static WorkflowInstanceDto summary(Instance instance) {
        State state = instance.state();
        return new WorkflowInstanceDto(
                        instance.id(),
                        instance.workflow(),
                        instance.version(),
                        word(state.status()),
                        instance.by(),
                        instance.started())
                .withEnded(instance.ended())
                .withKey(nullIfEmpty(instance.key()))
                .withParent(instance.parent())
                .withUndoing(nullIfFalse(state.undoing() && !state.status().isEnd()))
                .withWaiting(waiting(instance))
                .withError(error(state.problem()));
    }

    private static @Nullable WorkflowErrorDto error(@Nullable Problem problem) {
        return problem == null
                ? null
                : new WorkflowErrorDto(problem.type(), problem.status(), problem.title(), problem.detail());
    }

    /** Returns what the instance waits for, or null unless it runs and waits. */
    public static @Nullable WorkflowWaitingDto waiting(Instance instance) {
        State.Pending pending = instance.state().pending();
        if (pending == null || instance.state().status() != State.Status.RUNNING) {
            return null;
        }
        String reason = instance.pause() == null
                ? reason(pending.effect())
                : instance.pause().isByServer()
                        ? "a person: " + instance.pause().reason()
                        : "somebody to resume it";
        WorkflowWaitingDto waiting = new WorkflowWaitingDto(reason, pending.since())
                .withUntil(pending.effect().until())
                .withPaused(instance.pause() == null ? null : true);
        return pending.effect() instanceof Effect.Approval approval
                ? waiting.withGroup(approval.group())
                        .withQuestion(approval.question())
                        .withNumber(instance.state().questionNumber())
                        .withExcluded(
                                approval.excludesRequester() ? instance.cause().requester() : null)
                : waiting;
    }

    private static String reason(Effect effect) {
        return switch (effect) {
            case Effect.Read read -> "the configuration of " + read.target();
            case Effect.Change _ -> "a transaction";
            case Effect.Outcome outcome -> "the backends to confirm transaction " + outcome.transaction();
            case Effect.Condition condition -> "'" + condition.query() + "' at " + condition.where();
            case Effect.Approval approval -> "an answer of " + approval.group();
            case Effect.Request request -> "an answer of " + request.uri();
            case Effect.Child child -> "workflow " + child.workflow();
            case Effect.Timer timer -> timer.retry() ? "the next attempt" : "the time";
            case Effect.Call call -> call.waitingFor().isEmpty() ? "its next step" : call.waitingFor();
            case Effect.AwaitEvent _ -> "an event";
        };
    }

    /** One instance with all that it did. */
    static WorkflowInstanceDto whole(Instance instance, Workflow workflow) {
        State state = instance.state();
        State.Frame top = state.frames().isEmpty() ? null : state.frames().getLast();
        return summary(instance)
                .withTitle(workflow.definition().title())
                .withAt(top == null ? null : top.tasks() + "/" + top.next())
                .withInput(state.input())
                .withOutput(state.status().isEnd() ? state.data() : null)
                .withSteps(each(state.steps(), WorkflowJson::step))
                .withTasks(outline(workflow.definition().outline()));
    }

    private static WorkflowStepDto step(State.Step step) {
        return new WorkflowStepDto(step.number(), step.task(), step.began(), step.ended(), word(step.result()))
                .withTransaction(nullIfZero(step.transaction()))
                .withNote(nullIfEmpty(step.note()));
    }

    static WorkflowPlanDto plan(Workflows.Plan plan) {
        List<WorkflowTransactionDto> transactions = each(
                plan.transactions(),
                one -> new WorkflowTransactionDto(one.comment(), each(one.operations(), WorkflowJson::operation)));
        return new WorkflowPlanDto(word(plan.end().status()), transactions, List.copyOf(plan.assumed()))
                .withError(error(plan.end().problem()))
                .withOutput(plan.end().data())
                .withEffects(TransactionJson.effects(plan.effects()));
    }

    private static OperationDto operation(Effect.Write write) {
        return new OperationDto(write.operation(), write.path())
                .withTarget(write.target())
                .withValue(write.value());
    }
}
