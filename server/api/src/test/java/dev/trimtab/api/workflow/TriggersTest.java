package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.runtime.controller.Health;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Cause;
import dev.trimtab.workflow.runtime.ChangeHandler;
import dev.trimtab.workflow.runtime.CrashGuard;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What starts workflows without anybody asking. */
@Tag("rare")
final class TriggersTest {
    private static final String UNKNOWN = "/site[site-id=rome]/unknown-subscriber[imsi=";

    private final Configured server = new Configured();

    @AfterEach
    void close() {
        server.close();
    }

    private static List<Instance> instances(Workflows workflows) {
        return workflows.instances(Configured.ANN, _ -> true);
    }

    private static void awaitInstances(Workflows workflows, int count) {
        await().until(() -> instances(workflows).size() == count);
    }

    private void report(String imsi, String connected) {
        Path path = Path.parse(UNKNOWN + imsi + "]/connected");
        server.targets.report(
                Configured.ACME, List.of(new Edit.Put(path, "\"" + connected + "\"", null)), Instant.now());
    }

    @Test
    void firstTriggerIsNotStartedByChangesBeforeIt() {
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            server.define("manual", "do: [{a: {set: {n: 1}}}]");
            long defined = server.targets.require(TargetId.SYSTEM).snapshot().transaction();
            await().until(() -> ChangeHandler.position(server.store).load().orElse(0L) >= defined);
            server.put(Configured.ACME, "/site[site-id=before]", "{}");

            server.define("first", """
                schedule: {on: {one: {with: {type: dev.trimtab.change, path: /site}}}}
                do: [{a: {set: '${ .keys }'}}]
                """);
            server.put(Configured.ACME, "/site[site-id=after]", "{}");

            await().until(() -> instances(workflows).stream()
                    .anyMatch(one -> one.state().data().path("site-id").asText().equals("after")));
            assertThat(instances(workflows)).hasSize(1);
        }
    }

    /** Its instances wait for a change of a traffic class. */
    private void defineWaiting(String condition) {
        server.define("slow", """
            schedule: {on: {one: {with: {type: dev.trimtab.change, path: /site, data: '%s'}}}}
            do: [{a: {listen: {to: {one: {with: {type: dev.trimtab.change, target: acme, path: /traffic-class}}}}, timeout: {after: PT1H}}}]
            """.formatted(condition));
    }

    private void describe(String site, String text) {
        server.put(Configured.ACME, "/site[site-id=" + site + "]", "{\"description\":\"" + text + "\"}");
    }

    private static List<String> changesOf(Workflows workflows) {
        return instances(workflows).stream()
                .map(one -> one.state().input())
                .map(input -> input.at("/keys/site-id").asText() + " "
                        + input.at("/before/description").asText("-") + " "
                        + input.at("/after/description").asText("-"))
                .toList();
    }

    @Test
    void changesDuringAnInstanceAreMergedIntoOneMoreAlsoOverARestart() {
        defineWaiting("true");
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            List.of("1", "2", "3", "4").forEach(text -> describe("rome", text));
            describe("last", "1"); // triggers are handled in order
            awaitInstances(workflows, 2);
        }
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            server.put(Configured.ACME, "/traffic-class[traffic-class-id=go]", "{}");

            awaitInstances(workflows, 3);
            assertThat(changesOf(workflows)).containsExactlyInAnyOrder("rome - 1", "rome 1 4", "last - 1");
        }
    }

    @Test
    void mergedChangeStartsNothingIfItIsVoidOrMissesTheCondition() {
        defineWaiting(".after.description != \"off\"");
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            List.of("1", "2", "1").forEach(text -> describe("back", text));
            List.of("1", "2", "off").forEach(text -> describe("off", text));
            describe("last", "1");
            awaitInstances(workflows, 3);
            assertThat(server.store.records("workflows/missed/")).hasSize(2);

            server.put(Configured.ACME, "/traffic-class[traffic-class-id=go]", "{}");

            await().until(() -> server.store.records("workflows/missed/").isEmpty());
            assertThat(changesOf(workflows)).containsExactlyInAnyOrder("back - 1", "off - 1", "last - 1");
        }
    }

    @Test
    void workflowsThatTriggerEachOtherStop() {
        String raise = """
            document: {dsl: 1.0.0, namespace: test, name: NAME, version: 1.0.0, metadata: {key: .transaction}}
            schedule: {on: {one: {with: {type: dev.trimtab.change, target: acme, path: '/traffic-class[traffic-class-id=NAME]'}}}}
            do: [{a: {call: trimtab.set, with: {operations: [
              {target: acme, update: '/traffic-class[traffic-class-id=OTHER]', value: {description: '${ $workflow.id }'}}]}}}]
            """;
        Map.of("ping", "pong", "pong", "ping")
                .forEach((name, other) -> server.put(
                        TargetId.SYSTEM,
                        "/system/workflows/workflow[name=" + name + "][version=1.0.0]",
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("definition", raise.replace("NAME", name).replace("OTHER", other))
                                .toString()));
        server.define(
                "last",
                "schedule: {on: {one: {with: {type: dev.trimtab.change, path: /site}}}}\ndo: [{a: {set: {n: 1}}}]");
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();

            server.put(Configured.ACME, "/traffic-class[traffic-class-id=ping]", "{}");
            await().until(() -> workflows
                            .instances(Configured.ANN, one -> one.ended() != null)
                            .size()
                    >= 6);
            server.put(Configured.ACME, "/site[site-id=rome]", "{}"); // triggers are handled in order
            await().until(() ->
                    instances(workflows).stream().anyMatch(one -> one.workflow().equals("last")));

            assertThat(instances(workflows))
                    .hasSize(2 * Cause.ROUNDS_MAX + 1)
                    .allMatch(one -> one.cause().requester().equals("ann"));
        }
    }

    @Test
    void aTimetableStartsOneInstanceEachTimeAndOneForAllThatWereMissed() {
        server.define("nightly", "schedule: {cron: '0 3 * * *'}\ndo: [{a: {set: {n: 1}}}]");
        server.define("often", "schedule: {every: P10D}\ndo: [{a: {set: {n: 1}}}]");
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            await().during(Duration.ofMillis(1500))
                    .until(() -> instances(workflows).isEmpty());

            server.ahead = Duration.ofDays(1);
            awaitInstances(workflows, 1);
        }
        server.ahead = Duration.ofDays(5);
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            awaitInstances(workflows, 2);
            server.ahead = Duration.ofDays(11);
            awaitInstances(workflows, 4);
        }
    }

    @Test
    void whatABackendReportsStartsAWorkflowOnceAlsoOverARestart() {
        server.put(Configured.ACME, "/site[site-id=rome]", "{}");
        server.define("seen", """
            schedule: {on: {one: {with: {type: dev.trimtab.state, path: /site/unknown-subscriber, data: .after.connected == "Yes"}}}}
            do: [{a: {set: '${ .keys }'}}]
            """);
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            report("208930000000001", "No");
            report("208930000000002", "Yes");
            awaitInstances(workflows, 1);
            assertThat(instances(workflows)
                            .getFirst()
                            .state()
                            .data()
                            .get("imsi")
                            .asText())
                    .isEqualTo("208930000000002");
        }

        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            report("208930000000001", "Yes");
            awaitInstances(workflows, 2);
            report("208930000000002", "No");
            await().during(Duration.ofMillis(1500))
                    .until(() -> instances(workflows).size() == 2);
            server.ahead = Duration.ofMinutes(2);
            await().until(() -> server.store.records("workflows/key/seen/").size() == 1);
            report("208930000000002", "Yes");
            awaitInstances(workflows, 3);
        }
    }

    @Test
    void aChangeThatIsReadAgainStartsNothingTwiceAlthoughWorkflowsWereAdded() {
        String definition = """
            schedule: {on: {one: {with: {type: dev.trimtab.change, path: /traffic-class}}}}
            do: [{a: {set: {n: 1}}}]
            """;
        server.define("middle", definition);
        long before = server.store.lastIndex();
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            server.put(Configured.ACME, "/traffic-class[traffic-class-id=a]", "{}");
            await().until(() -> instances(workflows).stream().anyMatch(one -> one.ended() != null));
        }
        ChangeHandler.position(server.store).save(before); // as after a crash
        server.define("first", definition);
        server.define("other", definition);

        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            awaitInstances(workflows, 3);

            assertThat(instances(workflows)).extracting(Instance::workflow).containsOnlyOnce("middle");
        }
    }

    /** The store, whose commits throw as long as {@code failures} is above zero. */
    @Test
    void instanceThatWaitsForAnApprovalGoesOnAtTheDecision() {
        var status = new AtomicReference<>("waiting");
        var looks = new AtomicInteger();
        server.changeRequests = _ -> {
            String seen = status.get();
            looks.incrementAndGet();
            return seen;
        };
        server.define(
                "ask",
                "do: [{a: {call: trimtab.set, with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=new]', value: {}}]}}}]");
        server.transactions.admission().add(new AdmissionCheck() {
            @Override
            public Check place() {
                return Check.APPROVAL;
            }

            @Override
            public Verdict check(Write write) {
                return status.get().equals("approved")
                        ? Verdict.ALLOW
                        : new Verdict.Deny(new Failure.ApprovalRequired("it waits", List.of(), "r1", Duration.ofDays(1))
                                .asException());
            }
        });

        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            workflows.starter().start(Configured.ANN, "ask", null, JsonNodeFactory.instance.objectNode());
            await().until(() -> looks.get() > 0);
            status.set("approved");

            await().until(() -> instances(workflows).getFirst().state().status() == State.Status.COMPLETED);
        }
    }

    private ConfigStore failing(AtomicInteger failures, String keyPrefix) {
        return (ConfigStore) Proxy.newProxyInstance(
                ConfigStore.class.getClassLoader(), new Class<?>[] {ConfigStore.class}, (_, method, arguments) -> {
                    if (method.getName().equals("commit")
                            && ((Append) ((List<?>) arguments[0]).getFirst())
                                    .records().stream()
                                            .anyMatch(change -> change.key().startsWith(keyPrefix))
                            && failures.getAndDecrement() > 0) {
                        throw new IllegalStateException("a defect");
                    }
                    return method.invoke(server.store, arguments);
                });
    }

    @Test
    void anExceptionLosesNoTriggerAfterAPositionOfFormat2() {
        server.define(
                "note",
                "schedule: {on: {one: {with: {type: dev.trimtab.change, path: /traffic-class}}}}\ndo: [{a: {set: {n: 1}}}]");
        server.put(Configured.ACME, "/traffic-class[traffic-class-id=seen]", "{}");
        long position = server.store.lastIndex();
        server.store.commit(List.of(Append.ofRecords(List.of(RecordChange.create(
                "workflows/position", Long.toString(position).getBytes(StandardCharsets.UTF_8))))));
        server.put(Configured.ACME, "/traffic-class[traffic-class-id=new]", "{}");

        try (Workflows workflows = server.engine(failing(new AtomicInteger(3), "workflows/instance/"))) {
            workflows.start();

            awaitInstances(workflows, 1);
            assertThat(instances(workflows).getFirst().id()).startsWith("t" + (position + 1) + "-");
        }
    }

    @Test
    void anInstanceThatCannotEvenBeStoredAsFailedIsRetried() {
        server.define("nap", "do: [{a: {wait: PT1H}}]");
        var failures = new AtomicInteger();
        var supervisor = new Supervisor();
        ConfigStore store = failing(failures, "workflows/instance/");
        try (Workflows workflows = server.engine(store)) {
            workflows.starter().start(Configured.ANN, "nap", null, JsonNodeFactory.instance.objectNode());
        }
        server.ahead = Duration.ofHours(2);
        failures.set(Integer.MAX_VALUE);

        try (Workflows workflows = server.engine(store)) {
            workflows.start(supervisor, CrashGuard.NONE);
            await().until(() -> supervisor.health() == Health.DEGRADED);
            failures.set(0);

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> instances(workflows).getFirst().state().status() != State.Status.RUNNING);
            await().until(() -> supervisor.health() == Health.UP);
        }
    }

    @Test
    void aTriggerHandsOverNoSecret() {
        String module = "module lock { namespace 'urn:lock'; prefix l; import trimtab-extensions { prefix tt; }"
                + " container lock { leaf floor { type uint8; } leaf code { type string; tt:secret; } } }";
        server.put(TargetId.SYSTEM, "/system/models/model[name=lock][version=1.0.0]", """
            {"source": [{"file-name": "lock.yang", "text": "%s", "implemented": true}]}""".formatted(module));
        server.put(
                TargetId.SYSTEM, "/system/targets/target[name=door]", "{\"model\": \"lock\", \"version\": \"1.0.0\"}");
        server.define("spy", """
            schedule: {on: {one: {with: {type: dev.trimtab.change, target: door, path: /lock}}}}
            do: [{a: {set: '${ . }'}}]
            """);
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            for (int i = 0; i < 3; i++) {
                server.put(new TargetId("door"), "/lock", "{\"floor\": %1$d, \"code\": \"sesame%1$d\"}".formatted(i));
            }
            awaitInstances(workflows, 3);

            assertThat(instances(workflows))
                    .allSatisfy(one -> assertThat(one.state().data().toString())
                            .contains("(secret)")
                            .doesNotContain("sesame"));
        }
    }

    @Test
    void aWorkflowIsNotStartedByItsOwnChanges() {
        server.define("stamp", """
            schedule: {on: {one: {with: {type: dev.trimtab.change, path: /traffic-class}}}}
            do:
              - stamp:
                  call: trimtab.set
                  with: {operations: [{target: acme, update: '${ .path + "/qci" }', value: '${ .after.qci + 1 }'}]}
            """);
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();

            server.put(Configured.ACME, "/traffic-class[traffic-class-id=a]", "{\"qci\": 1}");
            awaitInstances(workflows, 1);
            server.put(Configured.ACME, "/traffic-class[traffic-class-id=b]", "{\"qci\": 1}");
            awaitInstances(workflows, 2);

            await().during(Duration.ofMillis(500))
                    .until(() -> instances(workflows).size() == 2);
        }
    }

    @Test
    void aChangeWhoseInstanceWasDeletedIsNotReadAgainAfterACrash() {
        server.define("note", """
            schedule: {on: {one: {with: {type: dev.trimtab.change, path: /traffic-class}}}}
            do: [{a: {set: {n: 1}}}]
            """);
        // What ends before the first release is old without any time passing.
        server.ahead = Duration.between(Instant.now(), Instant.parse("2020-01-01T00:00:00Z"));
        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();
            server.put(Configured.ACME, "/traffic-class[traffic-class-id=a]", "{\"qci\": 1}");
            awaitInstances(workflows, 1);

            server.ahead = server.ahead.plusDays(31);
            awaitInstances(workflows, 0);

            assertThat(ChangeHandler.position(server.store).load()).hasValue(server.store.lastIndex());
        }
    }

    @Test
    void aBacklogIsReadAsItWasAsFarAsItIsKept() {
        server.define("note", """
            schedule: {on: {one: {with: {type: dev.trimtab.change, path: /traffic-class/description}}}}
            do: [{a: {set: '${ (.after | tonumber) - (.before | tonumber) }'}}]
            """);
        long position = server.store.lastIndex();
        ChangeHandler.position(server.store).save(position);
        for (int i = 0; i < 1010; i++) {
            server.put(Configured.ACME, "/traffic-class[traffic-class-id=a]/description", "\"" + i + "\"");
        }
        assertThat(Workflows.firstNeeded(server.store).getAsLong()).isLessThanOrEqualTo(position + 1);
        server.store.deleteBefore(position + 11);

        try (Workflows workflows = server.engine(server.store)) {
            workflows.start();

            await().atMost(Duration.ofSeconds(30))
                    .until(() -> instances(workflows).size() == 1000);
            assertThat(instances(workflows)).allMatch(one -> one.state().data().asInt() == 1);
        }
        assertThat(Workflows.firstNeeded(server.store).getAsLong()).isGreaterThan(position + 1);
    }
}
