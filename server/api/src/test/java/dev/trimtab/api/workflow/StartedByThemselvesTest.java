package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Workflows;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What could keep a workflow from being started and carried out once. */
@Tag("rare")
final class StartedByThemselvesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String NOTE = """
        do:
          - note: {call: trimtab.set, with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=noted]/qci', value: 1}]}}
        """;

    private final Configured server = new Configured();
    /** How often {@link #store} was asked for records. */
    private final AtomicInteger looks = new AtomicInteger();

    @AfterEach
    void stop() {
        server.close();
    }

    private void define(String name, String rest) {
        String yaml = "document: {dsl: 1.0.0, namespace: test, name: " + name + ", version: 1.0.0}\n" + rest;
        server.put(
                TargetId.SYSTEM,
                "/system/workflows/workflow[name=" + name + "][version=1.0.0]",
                JSON.createObjectNode().put("definition", yaml).toString());
    }

    private static void awaitCompleted(Workflows workflows, int count) {
        await().until(() -> completed(workflows) >= count);
    }

    private static int completed(Workflows workflows) {
        return workflows
                .instances(Configured.ANN, one -> one.state().status() == State.Status.COMPLETED)
                .size();
    }

    /** The store with another way to commit records. */
    private ConfigStore store(UnaryOperator<List<Append>> commit) {
        return (ConfigStore) Proxy.newProxyInstance(
                ConfigStore.class.getClassLoader(), new Class<?>[] {ConfigStore.class}, (_, method, arguments) -> {
                    looks.addAndGet(method.getName().equals("records") ? 1 : 0);
                    try {
                        return method.getName().equals("commit")
                                ? server.store.commit(commit.apply(batch(arguments[0])))
                                : method.invoke(server.store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    @SuppressWarnings("unchecked") // the one parameter of commit
    private static List<Append> batch(Object argument) {
        return (List<Append>) argument;
    }

    private static boolean makesAnInstance(List<Append> batch) {
        return batch.stream()
                .flatMap(append -> append.records().stream())
                .anyMatch(change ->
                        change.key().startsWith("workflows/instance/") && change.base() == RecordChange.ABSENT);
    }

    @Test
    void anInstanceThatTheStoreMakesAfterItsTimeIsCarriedOut() {
        define("simple", NOTE);
        var late = new AtomicReference<List<Append>>(List.of());
        ConfigStore slow = store(batch -> {
            if (makesAnInstance(batch) && late.get().isEmpty()) {
                late.set(batch);
                throw new Failure.OutcomeUnknown("1").asException();
            }
            return batch;
        });

        try (Workflows workflows = server.engine(slow)) {
            workflows.start();
            assertThatExceptionOfType(FailureException.class)
                    .isThrownBy(
                            () -> workflows.starter().start(Configured.ANN, "simple", null, JSON.createObjectNode()));
            server.store.commit(late.get());

            awaitCompleted(workflows, 1);
        }
    }

    @Test
    void aReportThatComesWhileTheStoreIsAwayStartsItsWorkflowLater() {
        define(
                "greet",
                "schedule: {on: {one: {with: {type: dev.trimtab.state, path: /site/unknown-subscriber}}}}\n" + NOTE);
        server.put(Configured.ACME, "/site[site-id=rome]", "{\"display-name\": \"Rome\"}");
        var isAway = new AtomicReference<>(true);
        ConfigStore interrupted = store(batch -> {
            if (makesAnInstance(batch) && isAway.getAndSet(false)) {
                throw new Failure.Unavailable("the store", Duration.ofSeconds(1)).asException();
            }
            return batch;
        });

        try (Workflows workflows = server.engine(interrupted)) {
            workflows.start();
            report("208930100000001", "Yes");

            awaitCompleted(workflows, 1);
        }
    }

    @Test
    void aConditionThatGoesOnStartsItsWorkflowOnceAlsoBesideAnotherCondition() {
        define("two", """
            schedule:
              on:
                any:
                  - {with: {type: dev.trimtab.state, path: /site/unknown-subscriber, data: '.after.connected == "Yes"'}}
                  - {with: {type: dev.trimtab.state, path: /site/unknown-subscriber, data: '.after.connected == "No"'}}
            """ + NOTE);
        server.put(Configured.ACME, "/site[site-id=rome]", "{\"display-name\": \"Rome\"}");

        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            report("208930100000001", "Yes");
            report("208930100000002", "No");
            awaitCompleted(workflows, 2);
            report("208930100000003", "Yes");
            awaitCompleted(workflows, 3);
            report("208930100000004", "Yes"); // by now the report before has been looked at as a whole
            awaitCompleted(workflows, 4);

            assertThat(workflows.instances(Configured.ANN, _ -> true)).hasSize(4);
        }
    }

    private void report(String imsi, String connected) {
        Path path = Path.parse("/site[site-id=rome]/unknown-subscriber[imsi=" + imsi + "]/connected");
        server.targets.report(
                Configured.ACME, List.of(new Edit.Put(path, "\"" + connected + "\"", null)), Instant.now());
    }

    @Test
    void aChangeThatIsTooLargeForAnInstanceHoldsUpNoOther() {
        define("site", "schedule: {on: {one: {with: {type: dev.trimtab.change, path: /site}}}}\n" + NOTE);
        ArrayNode cards = JSON.createArrayNode();
        for (int i = 0; i < 12_000; i++) {
            cards.addObject().put("sim-id", "card-" + i).put("display-name", "x".repeat(80));
        }

        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            server.put(
                    Configured.ACME,
                    "/site[site-id=large]",
                    JSON.createObjectNode().set("sim-card", cards).toString());
            server.put(Configured.ACME, "/site[site-id=small]", "{\"display-name\": \"Small\"}");

            awaitCompleted(workflows, 1);
        }
    }

    @Test
    void aDefectBesideTheLogLetsNoChangeBePassedOver() {
        define("class", "schedule: {on: {one: {with: {type: dev.trimtab.change, path: /site}}}}\n" + NOTE);

        try (Workflows workflows = server.engine(store(UnaryOperator.identity()))) {
            workflows.start();
            var unreadable = RecordChange.create("workflows/instance/unreadable", new byte[] {1});
            server.store.commit(List.of(Append.ofRecords(List.of(unreadable))));
            int before = looks.get();
            await().until(() -> looks.get() > before + 2);
            long last = server.store.lastIndex();
            server.put(Configured.ACME, "/site[site-id=rome]", "{\"display-name\": \"Rome\"}");

            await().until(() -> server.store.lastIndex() == last + 2);
        }
    }
}
