package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Skipped;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.workflow.Effect;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Workflows;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances that wait for changes, for each other, and for people. */
@Tag("rare")
final class WaitingTest {
    private final Configured server = new Configured();
    private final Workflows workflows = server.engine(server.store);

    @BeforeEach
    void start() {
        workflows.start();
    }

    @AfterEach
    void close() {
        workflows.close();
        server.close();
    }

    private String begin(String name) {
        return workflows
                .starter()
                .start(Configured.ANN, name, null, JsonNodeFactory.instance.objectNode())
                .id();
    }

    private State end(String id, State.Status status) {
        return await().until(() -> workflows.require(Configured.ANN, id).state(), state -> state.status() == status);
    }

    private void awaitEffect(String id, Class<? extends Effect> effect) {
        await().until(() -> {
            State.Pending pending =
                    workflows.require(Configured.ANN, id).state().pending();
            return pending != null && effect.isInstance(pending.effect());
        });
    }

    @Test
    void aWorkflowGoesOnWhenTheOneThatItRunsEndsWithAnEvent() {
        server.define("child", """
            do: [{hear: {listen: {to: {one: {with: {type: dev.trimtab.change, path: /traffic-class}}}}, timeout: {after: PT1H}}}]
            """);
        server.define("parent", "do: [{run: {run: {workflow: {namespace: test, name: child, version: latest}}}}]");

        String parent = begin("parent");
        await().until(() -> workflows
                        .instances(Configured.ANN, one -> one.workflow().equals("child"))
                        .size()
                == 1);
        awaitEffect(parent + ".1", Effect.AwaitEvent.class);
        server.put(Configured.ACME, "/traffic-class[traffic-class-id=a]", "{\"qci\": 1}");

        assertThat(end(parent, State.Status.COMPLETED).data().at("/0/target").asText())
                .isEqualTo("acme");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWorkflowGoesOnWhenALaterChangeIsConfirmed(boolean isSkipped) {
        server.hasBackends = true;
        server.put(Configured.ACME, "/traffic-class[traffic-class-id=a]", "{}");
        server.define(
                "patient",
                "do: [{ready: {call: trimtab.require, with: {transaction: %d, within: PT1H}}}]"
                        .formatted(server.store.lastIndex()));
        String id = begin("patient");
        awaitEffect(id, Effect.Outcome.class);
        server.put(Configured.ACME, "/traffic-class[traffic-class-id=b]", "{}");
        var later = server.targets.require(Configured.ACME).snapshot();

        server.store.record(List.of(new TargetResult(
                BackendId.of(Configured.ACME),
                later.transaction(),
                later.revision(),
                TargetResult.Status.APPLIED,
                Instant.now(),
                "",
                isSkipped ? Skipped.before(later.revision(), List.of()) : Skipped.NONE,
                0,
                false,
                List.of())));

        assertThat(end(id, State.Status.COMPLETED).data().path("outcome").asText())
                .isEqualTo(isSkipped ? "superseded" : "applied");
    }

    @Test
    void aWorkflowFailsWhenADeviceHasTheChangeOtherwise() {
        server.hasBackends = true;
        server.put(Configured.ACME, "/traffic-class[traffic-class-id=a]", "{}");
        var sent = server.targets.require(Configured.ACME).snapshot();
        server.define(
                "exact",
                "do: [{ready: {call: trimtab.require, with: {transaction: %d, within: PT1H}}}]"
                        .formatted(sent.transaction()));
        String id = begin("exact");

        server.store.record(List.of(new TargetResult(
                Configured.ACME,
                sent.transaction(),
                sent.revision(),
                TargetResult.Status.DIFFERS,
                Instant.now(),
                TargetResult.NOT_AS_SENT + "the order")));

        assertThat(String.valueOf(end(id, State.Status.FAILED).problem())).contains("differs", "the order");
    }

    @Test
    void whoeverListensAtWhatIsNoPathIsToldSo() {
        server.define("wrong", """
            do: [{hear: {listen: {to: {one: {with: {type: dev.trimtab.change, path: '${ "/site[" }'}}}}, timeout: {after: PT1H}}}]
            """);

        assertThat(String.valueOf(end(begin("wrong"), State.Status.FAILED).problem()))
                .contains("'/site[' is no path");
    }

    @Test
    void whatIsBeingUndoneIsNotUndoneAgain() {
        server.define("careful", """
            do:
              - write:
                  set: {n: 1}
                  metadata: {compensate: [{ask: {call: trimtab.approve, with: {group: operator, question: 'Undo it?', within: PT1H}}}]}
              - rest: {wait: PT1H}
            """);
        String id = begin("careful");
        awaitEffect(id, Effect.Timer.class);

        workflows.steering().cancel(Configured.ANN, id, true, "a mistake");

        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> workflows.steering().cancel(Configured.ANN, id, true, "again"))
                .withMessageContaining("is being undone already");
        awaitEffect(id, Effect.Approval.class);
        workflows.steering().cancel(Configured.ANN, id, false, "enough");
        end(id, State.Status.CANCELLED);
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anInstanceThatNeverWaitsIsCancelledWithTheOneThatRunsIt() {
        server.define("child", """
            do:
              - write: {call: trimtab.set, with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=a]/qci', value: 1}]}}
              - poll: {call: trimtab.get, with: {target: acme, path: /traffic-class}, then: poll}
            """);
        server.define("parent", "do: [{run: {run: {workflow: {namespace: test, name: child, version: latest}}}}]");
        long before = server.store.lastIndex();
        String parent = begin("parent");
        await().until(() -> server.store.lastIndex() > before);

        workflows.steering().cancel(Configured.ANN, parent, false, "it has no end");

        end(parent, State.Status.CANCELLED);
        end(parent + ".1", State.Status.CANCELLED);
    }

    @Test
    void aListenerInALoopMissesNoChange() {
        server.define("count", """
            do:
              - each:
                  for: {in: '[range(30)]'}
                  do: [{hear: {listen: {to: {one: {with: {type: dev.trimtab.change, path: /traffic-class}}}}, timeout: {after: PT1H}}}]
            """);
        String id = begin("count");

        for (int i = 0; i < 30; i++) {
            server.put(Configured.ACME, "/traffic-class[traffic-class-id=c" + i + "]", "{}");
        }

        assertThat(end(id, State.Status.COMPLETED)
                        .data()
                        .at("/0/keys/traffic-class-id")
                        .asText())
                .isEqualTo("c29");
    }

    @Test
    void aChangeThatHasNothingToDoIsNeitherPlannedNorWaitedFor() {
        server.put(Configured.ACME, "/traffic-class[traffic-class-id=a]/qci", "1");
        server.define("same", """
            do:
              - write: {call: trimtab.set, with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=a]/qci', value: 1}]}}
              - applied: {call: trimtab.require, with: {transaction: '${ .transaction }', within: PT1H}}
            """);

        assertThat(workflows
                        .starter()
                        .plan(Configured.ANN, "same", null, JsonNodeFactory.instance.objectNode())
                        .transactions())
                .isEmpty();
        assertThat(end(begin("same"), State.Status.COMPLETED).steps())
                .extracting(State.Step::result)
                .containsOnly(State.Result.UNCHANGED);
    }

    @Test
    void aChangeIsUndoneAlsoIfTheInstanceGrowsTooLargeAfterIt() {
        server.define("large", """
            do:
              - write:
                  call: trimtab.set
                  with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=a]/qci', value: 1}]}
                  metadata: {compensate: [{back: {call: trimtab.undo, with: {transaction: '${ .output.transaction }'}}}]}
              - read: {call: trimtab.get, with: {target: acme, path: /traffic-class}, output: {as: '"x" * 300000'}}
            """);
        String id = begin("large");
        end(id, State.Status.FAILED);

        workflows.steering().cancel(Configured.ANN, id, true, "too large");

        end(id, State.Status.COMPENSATED);
        assertThat(server.get("/traffic-class[traffic-class-id=*]")).isEmpty();
    }

    @Test
    void aChangeIsUndoneAlsoIfTheServerStoppedBeforeItsAnswerWasStored() {
        workflows.close();
        server.define("cut", """
            do:
              - write:
                  call: trimtab.set
                  with: {operations: [{target: acme, create: '/traffic-class[traffic-class-id=cut]', value: {qci: 1}}]}
                  metadata: {compensate: [{back: {call: trimtab.undo, with: {transaction: '${ .output.transaction }'}}}]}
              - rest: {wait: PT1H}
            """);
        long before = server.store.lastIndex();
        var stopping = (ConfigStore) Proxy.newProxyInstance(
                ConfigStore.class.getClassLoader(), new Class<?>[] {ConfigStore.class}, (_, method, arguments) -> {
                    if (method.getName().equals("commit") && server.store.lastIndex() > before) {
                        throw new Failure.Unavailable("the store", Duration.ofDays(1)).asException();
                    }
                    return method.invoke(server.store, arguments);
                });
        String id;
        try (Workflows first = server.engine(stopping)) {
            id = first.starter()
                    .start(Configured.ANN, "cut", null, JsonNodeFactory.instance.objectNode())
                    .id();
            await().until(() -> server.store.lastIndex() > before);
        }

        try (Workflows second = server.engine(server.store)) {
            second.steering().cancel(Configured.ANN, id, true, "not wanted");

            end(id, State.Status.COMPENSATED);
            assertThat(server.get("/traffic-class[traffic-class-id=cut]").isNull())
                    .isTrue();
        }
    }
}
