package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.port.action.ActionCall;
import dev.trimtab.core.port.action.ActionHandler;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Workflows that call YANG actions. */
final class ActionStepsTest {
    private final Configured server = new Configured();
    private final List<ActionCall> calls = new CopyOnWriteArrayList<>();

    @BeforeEach
    void define() {
        server.put(TargetId.SYSTEM, "/system/models/model[name=lamp][version=1.0.0]", """
                {"source": [{"file-name": "lamp.yang", "implemented": true, "text":
                  "module lamp { namespace urn:lamp; prefix l; rpc blink { input { leaf times { type uint8; } } output { leaf times { type uint8; } } } }"}]}""");
        server.put(
                TargetId.SYSTEM, "/system/targets/target[name=hall]", "{\"model\": \"lamp\", \"version\": \"1.0.0\"}");
        server.define(
                "blink",
                "do: [{blink: {call: trimtab.call, with: {target: hall, path: /blink, input: {times: '${ .times }'}}}}]");
    }

    @AfterEach
    void close() {
        server.close();
    }

    private void implement(ActionHandler handler) {
        server.actions.actions().register("lamp", "/blink", call -> {
            calls.add(call);
            return handler.call(call);
        });
    }

    private static String start(Workflows workflows, int times) {
        return workflows
                .starter()
                .start(
                        Configured.ANN,
                        "blink",
                        null,
                        JsonNodeFactory.instance.objectNode().put("times", times))
                .id();
    }

    private static State end(Workflows workflows, String id) {
        return await().atMost(Duration.ofSeconds(40))
                .until(
                        () -> workflows.require(Configured.ANN, id).state(),
                        state -> state.status() != State.Status.RUNNING);
    }

    @Test
    void stepGivesTheOutputOrAnErrorWithTheStatusOfTheRefusal() {
        implement(ActionCall::input);
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();

            assertThat(end(workflows, start(workflows, 3)).data().path("times").asInt())
                    .isEqualTo(3);
            assertThat(end(workflows, start(workflows, 300)).problem())
                    .extracting(problem -> problem.status())
                    .isEqualTo(422);
            assertThat(calls).extracting(call -> call.principal().subject()).containsExactly("workflow blink");
        }
    }

    @Test
    void callOfWhichNothingWasDoneIsMadeAgain() {
        implement(call -> {
            if (calls.size() == 1) {
                throw new Failure.Unavailable("the lamp", Duration.ZERO).asException();
            }
            return call.input();
        });
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();

            assertThat(end(workflows, start(workflows, 3)).problem()).isNull();
            assertThat(calls).hasSize(2);
        }
    }

    @Test
    void callThatAnotherEngineHasBegunIsMadeAgainOnlyWhenAPersonSaysSo() {
        var answer = new CompletableFuture<JsonNode>();
        implement(call -> calls.size() == 1 ? answer.join() : call.input());
        try (Workflows first = server.engine(server.store);
                Workflows second = server.engine(server.store)) {
            first.start();
            String id = start(first, 3);
            await().until(() -> calls.size() == 1);

            second.start();

            assertThat(end(second, id).problem())
                    .extracting(problem -> problem.status())
                    .isEqualTo(504);
            assertThat(calls).hasSize(1);
            answer.complete(JsonNodeFactory.instance.objectNode());
            second.steering().retry(Configured.ANN, id, Consent.NONE);
            assertThat(end(second, id).data().path("times").asInt()).isEqualTo(3);
        }
    }
}
