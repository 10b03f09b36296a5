package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A device gets its configuration again only if it does not show it, and a slow store is no reason for that. */
class ResyncTest {
    private static final TargetId LEAF = new TargetId("leaf");
    private static final String ENTRY = "/system/targets/target[name=leaf]";
    private static final Models MODELS = TestModels.with("net", """
        module net {
          yang-version 1.1;
          namespace "urn:net";
          prefix n;
          container ports {
            list port { key name; leaf name { type string; } leaf mtu { type uint16; } }
          }
        }
        """);

    private final List<AuditEvent> audited = new CopyOnWriteArrayList<>();
    private final TestServer server = new TestServer(MODELS);
    private final List<FakeBackend> connections = new CopyOnWriteArrayList<>();
    private final AtomicInteger timeouts = new AtomicInteger();
    private volatile String slowCall = "";
    private final Southbound southbound =
            new Southbound(slowStore(), server.targets(), this::connect, Clock.systemUTC(), "server-1");

    private ConfigStore slowStore() {
        return (ConfigStore) Proxy.newProxyInstance(
                ConfigStore.class.getClassLoader(), new Class<?>[] {ConfigStore.class}, (_, call, arguments) -> {
                    if (call.getName().equals(slowCall)) {
                        timeouts.incrementAndGet();
                        throw new Failure.OutcomeUnknown().asException();
                    }
                    return call.invoke(server.store(), arguments);
                });
    }

    private Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        FakeBackend backend = connections.isEmpty()
                ? new FakeBackend(MODELS.require(new ModelId("net", "1.0.0")).model(), settings, onSession)
                : connections.getLast().again(settings, onSession);
        connections.add(backend);
        return backend;
    }

    @AfterEach
    void stop() {
        southbound.close();
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"correct, false", "correct, true", "report, false"})
    void deviceThatHasEverythingGetsOnlyTheNewTerm(String policy, boolean exclusive) {
        FakeBackend before = add(policy, exclusive);

        FakeBackend device = newReconciler(_ -> {});

        awaitState("in-sync");
        assertThat(device.changes())
                .singleElement()
                .matches(BackendChange::isEmpty)
                .matches(set -> set.term() > before.changes().getLast().term());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changeThatWaitedIsSentAlone(boolean exclusive) {
        add("correct", exclusive);

        FakeBackend device = newReconciler(_ -> set("p2", 9000));

        awaitState("in-sync");
        assertThat(device.told()).singleElement().asString().contains("9000").doesNotContain("1500");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deviceThatHasLostItsConfigurationGetsIt(boolean exclusive) {
        add("correct", exclusive);

        FakeBackend device = newReconciler(FakeBackend::reset);

        awaitState("in-sync");
        assertThat(device.configuration()).contains("1500");
    }

    @ParameterizedTest
    @CsvSource({"report, false", "report, true", "adopt, false"})
    void deviceThatHasRestartedEmptyIsFilledUnderEveryPolicy(String policy, boolean exclusive) {
        FakeBackend device = add(policy, exclusive);
        device.connect(0);
        awaitState("unreachable");
        device.reset();
        set("p2", 9000);

        device.connect(2);

        awaitState("in-sync");
        assertThat(device.configuration()).contains("1500", "9000");
        assertThat(audited.toString()).contains("correct leaf /ports/port[name=p1], which was missing");
    }

    @Test
    void whatAColleagueHasDeletedStaysDeletedAlsoAfterAnOutage() {
        FakeBackend device = add("report", false);
        device.reset();
        southbound.compare(LEAF);
        awaitState("drifted");
        device.connect(0);
        awaitState("unreachable");

        device.connect(2);

        awaitState("drifted");
        assertThat(device.configuration()).doesNotContain("1500");
    }

    @Test
    void deviceThatHasLostAPartOfItsConfigurationIsNotInSyncWhereThatIsOnlyReported() {
        add("report", false);
        set("p2", 9000);
        await().until(() -> connections.getLast().configuration().contains("9000"));
        awaitState("in-sync");

        FakeBackend device = newReconciler(one -> one.remove("/ports/port[name=p1]"));

        awaitState("drifted");
        assertThat(device.told()).isEmpty();
    }

    @Test
    void deviceThatCannotBeReadGetsEverythingAfterARead() {
        add("correct", false);

        FakeBackend device = newReconciler(FakeBackend::conceal);

        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(server.json(TargetId.SYSTEM, ENTRY + "/state", Content.STATE))
                        .contains("waits until the device can be read"));
        assertThat(device.told()).isEmpty();
        device.reveal();

        await().until(() -> device.told().toString().contains("1500"));
    }

    @Test
    void deviceThatRefusesAnEmptySetGetsEverything() {
        add("correct", false);

        FakeBackend device = newReconciler(one -> one.failNext(new BackendRefusedException("no operations")));

        awaitState("in-sync");
        assertThat(device.told().toString()).contains("1500");
    }

    @Test
    void exclusiveDeviceLosesWhatOthersHaveAdded() {
        add("correct", true);

        FakeBackend device = newReconciler(one -> one.configure("/ports/port[name=theirs]/mtu", "1"));

        awaitState("in-sync");
        assertThat(device.configuration()).contains("1500").doesNotContain("theirs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"hold", "confirmLeadership"})
    void slowStoreIsAReasonToWait(String call) {
        FakeBackend device = add("correct", false);
        int sent = device.told().size();
        slowCall = call;

        set("p2", 9000);
        await().until(() -> timeouts.get() > 1);
        awaitState("pending");
        assertThat(device.told()).hasSize(sent);
        slowCall = "";

        awaitState("in-sync");
        assertThat(device.isClosed()).isFalse();
        assertThat(device.told().stream().skip(sent))
                .singleElement()
                .asString()
                .contains("9000")
                .doesNotContain("1500");
    }

    private FakeBackend add(String policy, boolean exclusive) {
        southbound.start(new Supervisor(), server.service(), ApplyObserver.NONE, audited::add, (_, _) -> false);
        server.commit(TestServer.update(TargetId.SYSTEM, ENTRY, """
            {"model":"net","version":"1.0.0","connection":{"address":"127.0.0.1","drift":"%s","exclusive":%s}}""".formatted(policy, exclusive)));
        set("p1", 1500);
        await().until(() -> connections.size() == 1);
        connections.getFirst().connect(1);
        awaitState("in-sync");
        return connections.getFirst();
    }

    /** As after a restart or a change of leader: a new term, and nothing known but what the device confirmed last. */
    private FakeBackend newReconciler(Consumer<FakeBackend> meanwhile) {
        server.commit(TestServer.update(TargetId.SYSTEM, ENTRY + "/connection/request-timeout", "31"));
        await().until(() -> connections.size() == 2);
        awaitState("unreachable");
        FakeBackend device = connections.getLast();
        meanwhile.accept(device);
        device.connect(1);
        return device;
    }

    private void set(String port, int mtu) {
        server.commit(TestServer.update(LEAF, "/ports/port[name=" + port + "]/mtu", Integer.toString(mtu)));
    }

    private void awaitState(String sync) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(server.json(TargetId.SYSTEM, ENTRY + "/state/sync", Content.STATE))
                        .contains(sync));
    }
}
