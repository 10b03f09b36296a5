package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Preview;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.Engine;
import dev.trimtab.workflow.EventFilter;
import dev.trimtab.workflow.Problem;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.StateFormat;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A workflow that is played through without committing anything: later steps see what earlier ones would have changed. Used once. */
final class DryRun {
    private static final int EFFECTS_MAX = 1000;

    private static final ObjectMapper STORED = StateFormat.mapper();

    private final String key = "dry-run-" + UUID.randomUUID() + "/0";
    private final WorkflowServices parts;
    private final Workflow workflow;
    private final Engine engine;
    private final String by;
    private final Runner runner;
    private final List<Operation> operations = new ArrayList<>();
    private final List<Workflows.Planned> transactions = new ArrayList<>();
    private final List<String> assumed = new ArrayList<>();
    private @Nullable Preview preview;

    DryRun(WorkflowServices parts, Workflow workflow, Engine engine, String by, Runner runner) {
        this.parts = parts;
        this.workflow = workflow;
        this.engine = engine;
        this.by = by;
        this.runner = runner;
    }

    Workflows.Plan play(JsonNode input, Principal asking) {
        State state = engine.start(input);
        for (int i = 0; i < EFFECTS_MAX && state.status() == State.Status.RUNNING; i++) {
            Effect effect = Objects.requireNonNull(state.pending()).effect();
            Instant now = parts.clock().instant();
            try {
                int planned = transactions.size();
                int before = planned + assumed.size();
                Engine.Answer answer = answer(effect);
                boolean isStored = transactions.size() + assumed.size() > before;
                if (isStored
                        && STORED.valueToTree(state).toString().getBytes(StandardCharsets.UTF_8).length
                                > Instances.BYTES_MAX) {
                    transactions.subList(planned, transactions.size()).clear();
                    throw new ProblemException(Problem.standard("runtime", 507, Instances.TOO_LARGE));
                }
                state = engine.answer(state, answer, now);
            } catch (FailureException e) {
                state = engine.refuse(state, Problems.of(e.failure()), now);
            } catch (ProblemException e) {
                state = engine.refuse(state, e.problem(), now);
            }
        }
        return new Workflows.Plan(
                transactions,
                assumed,
                state,
                preview == null ? List.of() : parts.transactions().previews().effects(asking, preview));
    }

    private Engine.Answer answer(Effect effect) throws ProblemException {
        return switch (effect) {
            case Effect.Read read -> Engine.Answer.of(Configurations.read(parts.reads(), target(read.target()), read));
            case Effect.Change change -> change(change, null);
            case Effect.Call call
            when call.function().equals(ActionStep.FUNCTION) -> {
                assumed.add("the action " + ActionStep.of(call) + " succeeds without an output");
                yield Engine.Answer.of(JsonNodeFactory.instance.objectNode());
            }
            case Effect.Call call
            when call.function().equals(SetStep.FUNCTION) -> {
                SetStep step = SetStep.of(call);
                assumed.addAll(step.assumptions());
                yield step.importing().isEmpty() ? change(step.change(), null) : planned(step.change());
            }
            case Effect.Call call -> call(call);
            case Effect.Condition condition -> {
                assumed.add("'" + condition.query() + "' holds at " + condition.where());
                EventFilter.Place last = condition.places().getLast();
                var read = new Effect.Read(last.target(), last.path(), "all");
                yield Engine.Answer.of(Configurations.read(parts.reads(), target(last.target()), read));
            }
            case Effect.Outcome _ -> assume("the backends apply the change", "outcome", "applied");
            case Effect.Approval approval -> assume(approval.group() + " approves: " + approval.question(), "by", by);
            case Effect.Timer timer ->
                assume("it waits until " + timer.until(), "at", timer.until().toString());
            case Effect.Request request -> {
                runner.requests().requireAllowed(request);
                assumed.add(request.method() + " " + request.uri() + " succeeds without an answer");
                yield Engine.Answer.of(NullNode.getInstance());
            }
            case Effect.Child child -> {
                assumed.add("workflow " + child.workflow() + " succeeds without an output");
                yield Engine.Answer.of(NullNode.getInstance());
            }
            case Effect.AwaitEvent _ -> {
                assumed.add("an event comes that says nothing");
                yield Engine.Answer.of(JsonNodeFactory.instance.arrayNode());
            }
        };
    }

    private Engine.Answer call(Effect.Call call) throws ProblemException {
        Instant now = parts.clock().instant();
        var invocation = new StepFunction.Invocation(
                key, call.arguments(), call.memo(), now, now, workflow.principal(), this::target, true);
        return switch (runner.function(call.function()).poll(invocation)) {
            case StepFunction.Done done -> Engine.Answer.of(done.value());
            case StepFunction.Wait wait -> {
                assumed.add("it has waited for " + wait.waitingFor());
                yield Engine.Answer.of(wait.memo());
            }
            case StepFunction.Pause pause -> Engine.Answer.of(pause.memo());
            case StepFunction.Commit commit ->
                Engine.Answer.of(commit.value().setAll((ObjectNode)
                        change(commit.change(), commit.author()).value()));
        };
    }

    private Engine.Answer assume(String what, String name, String value) {
        assumed.add(what);
        return Engine.Answer.of(JsonNodeFactory.instance.objectNode().put(name, value));
    }

    private VisibleTarget target(String name) {
        TargetId target = Configurations.target(name);
        Principal principal = workflow.principal();
        Optional<TargetSnapshot> changed =
                preview == null ? null : preview.targets().get(target);
        return changed == null
                ? parts.reads().read(principal, Action.READ, target)
                : changed.flatMap(snapshot -> parts.reads().with(principal, snapshot))
                        .orElseThrow(() -> dev.trimtab.core.feed.Targets.notFound(target));
    }

    private Engine.Answer change(Effect.Change change, @Nullable Principal author) {
        if (change.undone() != 0) {
            assumed.add("transaction " + change.undone() + " is undone");
            return planned(change);
        }
        int before = operations.size();
        operations.addAll(parts.operations(change, author));
        Preview next = parts.transactions()
                .previews()
                .preview(new Command(workflow.principal(), operations, "", "", Map.of(), true));
        List<Mistake> mistakes =
                Stream.concat(next.refused().stream(), next.broken().stream()).toList();
        if (!mistakes.isEmpty()) {
            operations.subList(before, operations.size()).clear();
            throw new MistakesException(mistakes);
        }
        boolean isSame = next.changes().equals(preview == null ? Map.of() : preview.changes());
        preview = next;
        if (isSame) {
            JsonNode none =
                    JsonNodeFactory.instance.objectNode().putNull("transaction").put("changed", false);
            return new Engine.Answer(none, State.Result.UNCHANGED, 0, "");
        }
        return planned(change);
    }

    private Engine.Answer planned(Effect.Change change) {
        transactions.add(new Workflows.Planned(change.comment(), change.operations()));
        return Engine.Answer.of(JsonNodeFactory.instance
                .objectNode()
                .put("transaction", transactions.size())
                .put("changed", true));
    }
}
