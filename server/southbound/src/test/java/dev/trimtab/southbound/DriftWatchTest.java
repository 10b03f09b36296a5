package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.runtime.controller.Health;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;

/** Devices that somebody changes behind the server's back. */
class DriftWatchTest {
    private static final TargetId LEAF = new TargetId("leaf");
    private static final Models MODELS = TestModels.with("net", """
        module net {
          yang-version 1.1;
          namespace "urn:net";
          prefix n;
          container ports {
            list port {
              key name;
              leaf name { type string; }
              leaf mtu { type uint16; default 1500; }
              leaf address { type string; }
              leaf-list tag { type string; }
            }
            list rule { key id; ordered-by user; leaf id { type string; } }
          }
        }
        """);

    private final TestServer server = new TestServer(MODELS);
    private final List<FakeBackend> backends = new CopyOnWriteArrayList<>();
    private final Supervisor supervisor = new Supervisor();
    private volatile boolean environmentOwnsMtu;
    private final Southbound southbound =
            new Southbound(server.store(), server.targets(), this::connect, Clock.systemUTC(), "server-1");

    private Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        var model = MODELS.require(new ModelId("net", "1.0.0")).model();
        var backend = backends.isEmpty()
                ? new FakeBackend(model, settings, onSession)
                : backends.getLast().again(settings, onSession);
        backends.add(backend);
        backend.connect(1);
        return backend;
    }

    @BeforeEach
    void start() {
        southbound.start(
                supervisor,
                server.service(),
                ApplyObserver.NONE,
                Audit.NONE,
                (_, leaf) -> environmentOwnsMtu && leaf.toString().endsWith("/mtu"));
    }

    @AfterEach
    void stop() {
        southbound.close();
        server.close();
    }

    private void addTheDevice(String policy) throws InterruptedException {
        addTheDevice(policy, false);
    }

    private void addTheDevice(String policy, boolean exclusive) throws InterruptedException {
        server.commit(TestServer.update(
                TargetId.SYSTEM, "/system/targets/target[name=leaf]", """
            {"model":"net","version":"1.0.0","connection":{"address":"127.0.0.1","drift":"%s","exclusive":%s}}\
            """.formatted(policy, exclusive)));
        applied(TestServer.update(LEAF, "/ports", """
            {"port":[{"name":"p1","mtu":1500,"address":"2001:DB8:0::1","tag":["b","a"]}],"rule":[{"id":"x"},{"id":"y"}]}\
            """));
    }

    private void applied(Operation... operations) throws InterruptedException {
        CommitResult result = server.commit(operations);
        assertThat(southbound.awaitResults(result.index(), result.revisions(), Duration.ofSeconds(20)))
                .hasSize(1);
    }

    private String intended() {
        var snapshot = server.targets().require(LEAF).snapshot();
        return JsonWriter.text(
                snapshot.model().root(),
                snapshot.read(YangInstanceIdentifier.of()).orElseThrow());
    }

    private String sync() {
        return server.json(TargetId.SYSTEM, "/system/targets/target[name=leaf]/state/sync", Content.STATE);
    }

    private List<Edit> compare() {
        var before = southbound.drift(LEAF).getFirst().drift();
        southbound.compare(LEAF);
        await().until(() -> southbound.drift(LEAF).getFirst().drift().isPresent()
                && !southbound.drift(LEAF).getFirst().drift().equals(before));
        return southbound.drift(LEAF).getFirst().drift().orElseThrow().edits();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "address":"127.0.0.1"                                   | report
            "address":"127.0.0.1","exclusive":true                  | correct
            "adapter":"any"                                         | correct
            "address":"127.0.0.1","drift":"correct"                 | correct
            "address":"127.0.0.1","exclusive":true,"drift":"report" | report
            """)
    void theServerChoosesThePolicyByTheKindOfBackend(String connection, String policy) {
        String entry = "/system/targets/target[name=leaf]";

        server.commit(TestServer.update(TargetId.SYSTEM, entry, """
                {"model":"net","version":"1.0.0","connection":{%s}}""".formatted(connection)));

        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(server.json(TargetId.SYSTEM, entry + "/state", Content.STATE))
                        .contains("\"drift-policy\":\"" + policy + '"'));
    }

    @Test
    void anotherValueOfALeafThatTheEnvironmentOwnsIsNoDrift() throws InterruptedException {
        addTheDevice("report");
        backends.getLast().configure("/ports/port[name=p1]/mtu", "9000");
        assertThat(compare()).hasSize(1);

        environmentOwnsMtu = true;

        assertThat(compare()).isEmpty();

        environmentOwnsMtu = false;

        assertThat(compare()).hasSize(1);
    }

    @Test
    void anAnswerThatWasRightForAnEarlierRevisionIsDrift() throws InterruptedException {
        addTheDevice("report");
        assertThat(compare()).isEmpty();

        applied(TestServer.update(LEAF, "/ports/port[name=p1]/mtu", "9000"));
        backends.getLast().configure("/ports/port[name=p1]/mtu", "1500");

        assertThat(compare()).hasSize(1);
    }

    @Test
    void aDriftCheckThatDiesIsReportedAndRestarted() throws InterruptedException {
        addTheDevice("report");
        compare();
        backends.getLast().overflows = true;

        assertThat(southbound.drift(LEAF).getFirst().drift()).isEmpty();
        await().until(() -> supervisor.health() == Health.DEGRADED);

        backends.getLast().overflows = false;
        backends.getLast().configure("/ports/port[name=p1]/mtu", "9000");
        assertThat(compare()).hasSize(1);
        assertThat(supervisor.health()).isEqualTo(Health.UP);
        assertThat(supervisor.status()).anyMatch(one -> one.name().equals("drift-check") && one.failures() > 0);
    }

    @Test
    void aComparisonThatBeganBeforeARequestDoesNotAnswerIt() throws Exception {
        addTheDevice("report");
        compare();
        FakeBackend device = backends.getLast();
        var request = new FutureTask<>(() -> southbound.drift(LEAF).getFirst().drift());
        var client = new Thread(request);
        Runnable letClientRun =
                () -> await().until(() -> request.isDone() || client.getState() == Thread.State.TIMED_WAITING);
        device.duringNextRead.set(() -> {
            device.configure("/ports/port[name=p1]/mtu", "9000");
            client.start();
            letClientRun.run();
            device.duringNextRead.set(letClientRun);
        });

        southbound.compare(LEAF);

        assertThat(request.get().orElseThrow().edits()).hasSize(1);
    }

    @Test
    void anotherNotationADefaultAndAnOrderWithoutMeaningAreNoDifferences() throws InterruptedException {
        addTheDevice("report");
        backends.getLast().configure("/ports/port[name=p1]/address", "\"2001:db8::1\"");
        backends.getLast().configure("/ports/port[name=p1]/tag", "[\"a\",\"b\"]");
        backends.getLast().configure("/ports/port[name=theirs]", "{\"name\":\"theirs\",\"mtu\":9000}");
        backends.getLast().remove("/ports/port[name=p1]/mtu");

        assertThat(compare()).isEmpty();
    }

    @Test
    void differenceIsReportedWithBothValuesAndLeftAlone() throws InterruptedException {
        addTheDevice("report");
        backends.getLast().configure("/ports/port[name=p1]/mtu", "9000");
        backends.getLast().remove("/ports/rule[id=x]");

        assertThat(compare())
                .containsExactlyInAnyOrder(
                        new Edit.Put(Path.parse("/ports/port[name=p1]/mtu"), "1500", "9000"),
                        new Edit.Put(Path.parse("/ports/rule[id=x]"), "{\"net:id\":\"x\"}", null));
        assertThat(sync()).isEqualTo("\"drifted\"");
        backends.getLast().connect(0);
        backends.getLast().connect(2);
        assertThat(compare()).hasSize(2);
    }

    @Test
    void targetIsInSyncAgainSoonAfterItsDifferenceWasRemoved() throws InterruptedException {
        addTheDevice("report");
        backends.getLast().configure("/ports/port[name=p1]/mtu", "9000");
        assertThat(compare()).hasSize(1);

        applied(TestServer.update(LEAF, "/ports/port[name=p1]/mtu", "9000"));
        await().until(() -> sync().equals("\"in-sync\""));

        backends.getLast().configure("/ports/port[name=p1]/mtu", "1400");
        assertThat(compare()).hasSize(1);
        assertThat(sync()).isEqualTo("\"drifted\"");

        southbound.correct(TestServer.ADMIN, LEAF, false);
        await().until(() -> sync().equals("\"in-sync\""));
    }

    @Test
    void changeIsSentAfterAnInterruptionWithoutTouchingWhatDiffers() throws InterruptedException {
        addTheDevice("report");
        backends.getLast().configure("/ports/port[name=p1]/mtu", "9000");
        backends.getLast().connect(0);
        CommitResult result = server.commit(TestServer.update(LEAF, "/ports/port[name=p2]", "{\"name\":\"p2\"}"));

        backends.getLast().connect(2);

        assertThat(southbound.awaitResults(result.index(), result.revisions(), Duration.ofSeconds(20)))
                .hasSize(1);
        assertThat(backends.getLast().configuration()).contains("9000", "p2");
    }

    @Test
    void allThatTheDeviceHasIsReadForAnImport() throws InterruptedException {
        addTheDevice("report");
        backends.getLast().configure("/ports/port[name=theirs]", "{\"name\":\"theirs\",\"mtu\":9000}");

        DeviceConfiguration found = southbound.read(LEAF, "");

        assertThat(found.json()).contains("theirs", "p1");
        assertThat(found.foreign()).isEmpty();
    }

    @Test
    void nothingIsKnownOfADeviceThatIsAway() throws InterruptedException {
        addTheDevice("report");
        await().until(() -> southbound.drift(LEAF).getFirst().drift().isPresent());

        backends.getLast().connect(0);

        assertThat(southbound.drift(LEAF).getFirst().drift()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"report", "adopt"})
    void deviceThatComesBackEmptyIsDriftedAndItsConfigurationStays(String policy) throws InterruptedException {
        addTheDevice(policy);

        backends.getLast().reset();
        backends.getLast().connect(2); // a device that is seen to be away gets its configuration again

        await().until(() -> sync().equals("\"drifted\""));
        assertThat(compare()).hasSize(3);
        assertThat(intended()).contains("p1");
    }

    @Test
    void lossIsNotTakenOverBecauseAChangeHasReachedTheEmptyDevice() throws InterruptedException {
        addTheDevice("adopt");
        backends.getLast().reset();

        applied(TestServer.update(LEAF, "/ports/port[name=p2]/mtu", "9000"));

        assertThat(compare()).hasSize(3);
        assertThat(intended()).contains("p1");
    }

    @Test
    void differenceIsCorrected() throws InterruptedException {
        addTheDevice("correct");
        backends.getLast().configure("/ports/port[name=p1]/mtu", "9000");

        southbound.compare(LEAF);

        await().until(() -> !backends.getLast().configuration().contains("9000"));
        await().until(() ->
                southbound.drift(LEAF).getFirst().drift().orElseThrow().edits().isEmpty());
    }

    @Test
    void changeIsSentAloneToADeviceThatKeepsToItsOwnValue() throws InterruptedException {
        addTheDevice("correct", true);
        FakeBackend device = backends.getLast();
        device.insist("/ports/port[name=p1]/mtu", "9000");
        assertThat(compare()).hasSize(1);
        await().until(() -> device.told().getLast().startsWith("+/ "));
        int told = device.told().size();

        applied(TestServer.update(LEAF, "/ports/port[name=p2]", "{\"name\":\"p2\"}"));
        assertThat(compare()).hasSize(1);
        applied(TestServer.update(LEAF, "/ports/port[name=p3]", "{\"name\":\"p3\"}"));

        assertThat(device.told().stream().skip(told)).hasSize(2).allMatch(one -> one.startsWith("+/ports/port"));
    }

    @Test
    void differenceBecomesTheConfiguration() throws InterruptedException {
        addTheDevice("adopt");
        backends.getLast().configure("/ports/port[name=p1]/mtu", "9000");
        backends.getLast().remove("/ports/rule[id=x]");

        southbound.compare(LEAF);

        await().until(() -> intended().contains("9000"));
        assertThat(intended()).doesNotContain("\"x\"");
        await().until(() ->
                southbound.drift(LEAF).getFirst().drift().orElseThrow().edits().isEmpty());
    }

    @Test
    void whatSomebodyHasChangedMeanwhileIsNotTakenOver() throws InterruptedException {
        addTheDevice("adopt");
        backends.getLast().configure("/ports/port[name=p1]/mtu", "9000");
        backends.getLast().remove("/ports/rule[id=x]");
        backends.getLast().failNext(new BackendRefusedException("not now"));
        CommitResult mine = server.commit(TestServer.update(LEAF, "/ports/port[name=p1]/mtu", "1400"));
        southbound.awaitResults(mine.index(), mine.revisions(), Duration.ofSeconds(20));

        southbound.compare(LEAF);

        await().until(() -> !intended().contains("\"x\""));
        assertThat(intended()).contains("1400").doesNotContain("9000");
    }

    @Test
    void changeWithoutAnAnswerIsTakenBackAlsoInTheNextSession() throws InterruptedException {
        addTheDevice("report", true);
        FakeBackend device = backends.getLast();
        int before = device.changes().size();
        device.hold();
        device.loseNextAnswer();
        server.commit(TestServer.update(LEAF, "/ports/port[name=p1]/mtu", "9000"));
        await().until(() -> device.changes().size() == before + 1);
        device.connect(0);
        CommitResult back = server.commit(TestServer.update(LEAF, "/ports/port[name=p1]/mtu", "1500"));
        device.answer();
        await().until(() -> device.configuration().contains("9000"));

        device.connect(2);

        assertThat(southbound.awaitResults(back.index(), back.revisions(), Duration.ofSeconds(20)))
                .hasSize(1);
        assertThat(device.configuration()).doesNotContain("9000");
    }
}
