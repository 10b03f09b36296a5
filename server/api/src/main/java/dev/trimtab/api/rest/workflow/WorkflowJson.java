package dev.trimtab.api.rest.workflow;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.transaction.Changes;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.EventFilter;
import dev.trimtab.workflow.Outline;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflow;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Workflows and their instances as JSON. */
public final class WorkflowJson {
    private WorkflowJson() {}

    public static ObjectNode summary(Workflow workflow) {
        ObjectNode json = Json.object()
                .put("name", workflow.name())
                .put("version", workflow.version())
                .put("title", workflow.definition().title())
                .put("summary", workflow.definition().summary())
                .put("enabled", workflow.enabled());
        ArrayNode triggers = json.putArray("triggers");
        workflow.definition().triggers().forEach(trigger -> {
            EventFilter.Place place = trigger.place();
            triggers.add((trigger.isOfState() ? "what backends report at " : "a change at ") + place.path() + " of "
                    + (place.target().equals("*") ? "any target" : place.target()));
        });
        if (workflow.definition().schedule() != null) {
            triggers.add(workflow.definition().schedule().toString());
        }
        if (!workflow.definition().warnings().isEmpty()) {
            ArrayNode warnings = json.putArray("warnings");
            workflow.definition().warnings().forEach(warning -> warnings.add(warning.toString()));
        }
        return json;
    }

    static ArrayNode outline(List<Outline> tasks) {
        ArrayNode json = Json.array();
        for (Outline task : tasks) {
            ObjectNode one = json.addObject()
                    .put("place", task.place())
                    .put("name", task.name())
                    .put("kind", task.kind());
            ArrayNode next = one.putArray("next");
            task.next().forEach(branch -> {
                ObjectNode way = next.addObject();
                if (branch.when() != null) {
                    way.put("when", branch.when());
                }
                way.put("to", branch.to());
            });
            one.set("tasks", outline(task.tasks()));
        }
        return json;
    }

    /** One instance as a list shows it. */
    public static ObjectNode summary(Instance instance) {
        State state = instance.state();
        ObjectNode json = Json.object()
                .put("id", instance.id())
                .put("workflow", instance.workflow())
                .put("version", instance.version())
                .put("status", text(state.status()))
                .put("by", instance.by())
                .put("started", instance.started().toString());
        put("ended", instance.ended(), json);
        if (!instance.key().isEmpty()) {
            json.put("key", instance.key());
        }
        if (instance.parent() != null) {
            json.put("parent", instance.parent());
        }
        if (state.undoing() && !state.status().isEnd()) {
            json.put("undoing", true);
        }
        if (state.pending() != null && state.status() == State.Status.RUNNING) {
            json.set("waiting", waiting(state.pending(), instance));
        }
        if (state.problem() != null) {
            json.set("error", error(state.problem()));
        }
        return json;
    }

    private static String text(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static void put(String name, @Nullable Instant time, ObjectNode json) {
        if (time != null) {
            json.put(name, time.toString());
        }
    }

    private static ObjectNode error(Problem problem) {
        return Json.object()
                .put("type", problem.type())
                .put("status", problem.status())
                .put("title", problem.title())
                .put("detail", problem.detail());
    }

    public static ObjectNode waiting(State.Pending pending, Instance instance) {
        ObjectNode json = Json.object().put("since", pending.since().toString());
        put("until", pending.effect().until(), json);
        if (pending.effect() instanceof Effect.Approval approval) {
            json.put("group", approval.group()).put("question", approval.question());
            if (approval.excludesRequester()) {
                json.put("excluded", instance.cause().requester());
            }
        }
        return json.put("for", instance.pause() == null ? reason(pending.effect()) : "somebody to resume it");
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
            case Effect.Call call -> call.waitingFor().isEmpty() ? call.function() : call.waitingFor();
            case Effect.AwaitEvent _ -> "an event";
        };
    }

    /** One instance with all that it did. */
    static ObjectNode whole(Instance instance, Workflow workflow) {
        State state = instance.state();
        ObjectNode json = summary(instance);
        json.put("title", workflow.definition().title());
        if (!state.frames().isEmpty()) {
            State.Frame top = state.frames().getLast();
            json.put("at", top.tasks() + "/" + top.next());
        }
        json.set("input", state.input());
        if (state.status().isEnd()) {
            json.set("output", state.data());
        }
        ArrayNode steps = json.putArray("steps");
        for (State.Step step : state.steps()) {
            ObjectNode one = steps.addObject()
                    .put("number", step.number())
                    .put("task", step.task())
                    .put("began", step.began().toString())
                    .put("ended", step.ended().toString())
                    .put("result", text(step.result()));
            if (step.transaction() != 0) {
                one.put("transaction", step.transaction());
            }
            if (!step.note().isEmpty()) {
                one.put("note", step.note());
            }
        }
        json.set("tasks", outline(workflow.definition().outline()));
        return json;
    }

    static ObjectNode plan(Workflows.Plan plan) {
        ObjectNode json = Json.object().put("status", text(plan.end().status()));
        if (plan.end().problem() != null) {
            json.set("error", error(plan.end().problem()));
        }
        json.set("output", plan.end().data());
        ArrayNode transactions = json.putArray("transactions");
        for (Workflows.Planned planned : plan.transactions()) {
            ArrayNode operations =
                    transactions.addObject().put("comment", planned.comment()).putArray("operations");
            for (Effect.Write write : planned.operations()) {
                ObjectNode one = operations
                        .addObject()
                        .put("operation", write.operation())
                        .put("target", write.target())
                        .put("path", write.path());
                if (write.value() != null) {
                    one.set("value", write.value());
                }
            }
        }
        ArrayNode assumed = json.putArray("assumed");
        plan.assumed().forEach(assumed::add);
        Changes.addEffects(plan.effects(), json);
        return json;
    }
}
