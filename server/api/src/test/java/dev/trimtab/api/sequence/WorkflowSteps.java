package dev.trimtab.api.sequence;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.identity.Account;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.State;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A workflow that writes a value and waits, and that undoes its write when it is cancelled. */
final class WorkflowSteps implements Steps {
    private static final String DEFINITION = """
            document: {dsl: 1.0.0, namespace: test, name: write, version: 1.0.0}
            do:
              - write:
                  call: trimtab.set
                  with:
                    operations:
                      - {target: '${ .target }', update: '${ .path }', value: '${ .value }'}
                  metadata:
                    compensate:
                      - back:
                          call: trimtab.undo
                          with: {transaction: '${ .output.transaction }'}
              - hold:
                  call: trimtab.approve
                  with: {group: nobody, question: Keep it, within: P7D}
            """;

    private final Deque<String> waiting = new ArrayDeque<>();
    private World world;

    @Override
    public void addTo(World given, Verbs verbs) {
        world = given;
        verbs.verb("workflow", this::start).draw("workflow $write", "workflow $edit");
        verbs.verb("undo-workflow", _ -> cancel(true))
                .verb("cancel-workflow", _ -> cancel(false))
                .drawIf(() -> !waiting.isEmpty(), "undo-workflow", "cancel-workflow");
    }

    /** It is not started if it would wait for a lock or an approval, because it would then write during a later step. */
    private void start(Step step) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode().put("definition", DEFINITION);
        entry.putArray("group").add(Account.ADMINISTRATOR);
        world.commit(new Operation.Update(
                TargetId.SYSTEM,
                Path.parse("/system/workflows/workflow[name=write][version=1.0.0]"),
                Step.value(entry)));
        var write = new Command(World.ANN, List.of(new Operation.Update(step.target(), step.path(), step.value())));
        if (world.platform().kernel().transactions().tryOut(write).objections().isEmpty()) {
            ObjectNode input = JsonNodeFactory.instance
                    .objectNode()
                    .put("target", step.word(1))
                    .put("path", step.word(2));
            String id = world.platform()
                    .workflows()
                    .starter()
                    .start(World.ANN, "write", null, input.set("value", step.json()))
                    .id();
            World.awaitUntil("the workflow", () -> {
                State state = state(id);
                return state.status() != State.Status.RUNNING || state.pending().effect() instanceof Effect.Approval;
            });
            waiting.push(id);
        }
    }

    private void cancel(boolean undoes) {
        if (!waiting.isEmpty()
                && world.platform()
                        .kernel()
                        .transactions()
                        .confirmedCommits()
                        .all(World.ANN)
                        .isEmpty()) {
            String id = waiting.pop();
            world.platform().workflows().steering().cancel(World.ANN, id, undoes, "not wanted");
            World.awaitUntil("the end of the workflow", () -> state(id).status() != State.Status.RUNNING);
        }
    }

    private State state(String id) {
        return world.platform().workflows().require(World.ANN, id).state();
    }
}
