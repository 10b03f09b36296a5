package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backends, such as switches, that others configure too: only what this server has set there is changed and deleted. */
class SharedBackendTest {
    private static final TargetId SWITCH = new TargetId("switch");
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final String YANG = """
            module net {
              yang-version 1.1;
              namespace "urn:net";
              prefix n;
              revision 2026-01-0%s;
              container ports {
                list port {
                  key name;
                  leaf name { type leafref { path "../config/name"; } }
                  container config {
                    leaf name { type string; }
                    leaf mtu { type uint16; default 1500; }
                    leaf text { type string; }
                    leaf-list tag { type string; }
                  }
                  choice more {
                    case some { container extra { container light { leaf color { type string; } } } }
                    leaf none { type empty; }
                  }
                }
              }
              list rule {
                key id;
                ordered-by user;
                leaf id { type string; }
                leaf action { type string; }
              }
              container vpn {
                presence "there is one";
                leaf key { type string; }
              }
              list link {
                key id;
                leaf id { type string; }
                leaf type { type string; mandatory true; }
                leaf mtu { type uint16; }
                list peer { key id; leaf id { type string; } leaf state { type string; config false; } }
                container trace { presence "it is traced"; }
              }
              %s
            }
            """;
    private static final Models MODELS = TestModels.versions(
            "net", Map.of("1.0.0", YANG.formatted(1, "leaf old { type string; }"), "2.0.0", YANG.formatted(2, "")));

    private final TestServer server = new TestServer(MODELS);
    private final List<FakeBackend> backends = new CopyOnWriteArrayList<>();
    private Southbound southbound =
            new Southbound(server.store(), server.targets(), this::connect, Clock.systemUTC(), "server-1");

    private synchronized Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        var model = MODELS.require(new ModelId("net", "1.0.0")).model();
        var backend = backends.isEmpty()
                ? new FakeBackend(model, settings, onSession)
                : backend().again(settings, onSession);
        if (backends.isEmpty()) {
            backend.configure("/ports/port[name=mgmt]", port("mgmt", "\"text\":\"do not touch\""));
            backend.configure("/ports/port[name=p1]", port("p1", "\"text\":\"to the roof\""));
            backend.configure("/rule[id=theirs]", "{\"id\":\"theirs\",\"action\":\"drop\"}");
        }
        backends.add(backend);
        backend.connect(1);
        return backend;
    }

    @BeforeEach
    void start() {
        southbound.start(new Supervisor(), server.service());
        addTheSwitch();
    }

    private void addTheSwitch() {
        server.commit(TestServer.update(TargetId.SYSTEM, "/system/targets/target[name=switch]", """
                {"model":"net","version":"1.0.0","connection":{"address":"127.0.0.1","drift":"correct"}}"""));
        await().until(() -> !backends.isEmpty());
    }

    @AfterEach
    void stop() {
        assertThat(backend().configuration())
                .as("what others have configured")
                .contains("do not touch", "to the roof", "{\"id\":\"theirs\",\"action\":\"drop\"}");
        southbound.close();
        server.close();
    }

    @Test
    void newSessionBringsBackWhatIsOursAndNothingElseChanges() throws InterruptedException {
        applied(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));

        away();
        backend().configure("/ports/port[name=p2]/config/mtu", "1400");
        back();

        await().untilAsserted(() -> assertThat(backend().configuration()).contains("\"mtu\":9000"));
        assertThat(backend().changes()).allMatch(change -> change.replacements().isEmpty());
    }

    @Test
    void containerIsSentWithinTheEntryOrTheRootAroundIt() throws InterruptedException {
        applied(update("/vpn", "{\"key\":\"k\"}"));
        assertThat(backend().told()).last().isEqualTo("~/ {\"net:vpn\":{\"key\":\"k\"}}");

        applied(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));
        applied(update("/ports/port[name=p2]/extra", "{\"light\":{\"color\":\"red\"}}"));

        assertThat(backend().told())
                .last()
                .isEqualTo("~/ports/port[name=p2] {\"net:name\":\"p2\",\"net:extra\":{\"light\":{\"color\":\"red\"}}}");
    }

    @Test
    void deletedEntryThatIsOursAloneGoesAsAWhole() throws InterruptedException {
        applied(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));

        applied(delete("/ports/port[name=p2]"));

        assertThat(backend().told()).last().isEqualTo("-/ports/port[name=p2]");
    }

    @Test
    void deletedEntryThatSomebodyElseUsesKeepsWhatIsTheirs() throws InterruptedException {
        applied(update("/ports/port[name=p1]", port("p1", "\"mtu\":9000")));

        answered(TargetResult.Status.DIFFERS, delete("/ports/port[name=p1]"));

        assertThat(backend().told()).last().isEqualTo("-/ports/port[name=p1]/config/mtu");
        assertThat(backend().configuration()).doesNotContain("9000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"peer[id=theirs]", "trace"})
    void entryWithAnEmptyNodeOfOthersStaysWithWhatIsMandatory(String theirs) throws InterruptedException {
        backend().configure("/link[id=1]", "{\"type\":\"copper\"}");
        applied(update("/link[id=1]", "{\"type\":\"fiber\",\"mtu\":9000}"));
        backend().configure("/link[id=1]/" + theirs, "{}");

        answered(TargetResult.Status.DIFFERS, delete("/link[id=1]"));

        assertThat(backend().told()).last().isEqualTo("-/link[id=1]/mtu");
    }

    @Test
    void backendThatDoesNotTellWhatItHasKeepsItsEntries() throws InterruptedException {
        applied(update("/ports/port[name=p1]", port("p1", "\"mtu\":9000")));
        backend().conceal();

        server.commit(delete("/ports/port[name=p1]"));

        awaitUnread();
        assertThat(backend().told()).noneMatch(operation -> operation.startsWith("-"));
    }

    @Test
    void backendThatClaimsToHaveNothingKeepsItsEntries() throws InterruptedException {
        applied(update("/ports/port[name=p1]", port("p1", "\"mtu\":9000")));
        backend().denyEverything();

        answered(TargetResult.Status.NOT_VERIFIED, delete("/ports/port[name=p1]"));

        assertThat(backend().told()).last().isEqualTo("-/ports/port[name=p1]/config/mtu");
    }

    @Test
    void whatIsDeletedWhileTheBackendIsAwayGoesWhenItIsBack() throws InterruptedException {
        applied(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")), update("/vpn", "{\"key\":\"k\"}"));

        away();
        server.commit(delete("/ports/port[name=p2]"), delete("/vpn"));
        back();

        await().untilAsserted(() -> assertThat(backend().configuration()).doesNotContain("p2", "vpn"));
    }

    @Test
    void restartForgetsNothingThatHasToGo() throws InterruptedException {
        applied(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));
        for (int i = 0; i < 50; i++) {
            server.commit(TestServer.update(
                    TargetId.SYSTEM, "/system/targets/target[name=switch]/description", "\"" + i + "\""));
        }
        away();
        server.commit(delete("/ports/port[name=p2]"));

        restart();

        await().untilAsserted(() -> assertThat(backend().configuration()).doesNotContain("p2"));
    }

    @Test
    void whatArrivedWithoutAnAnswerGoesWhenItIsNotWantedAnyMore() throws InterruptedException {
        backend().loseNextAnswer();
        server.commit(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));
        await().until(() -> backend().configuration().contains("p2"));

        applied(delete("/ports/port[name=p2]"));

        assertThat(backend().configuration()).doesNotContain("p2");
    }

    @Test
    void restartForgetsNothingThatArrivedWithoutAnAnswer() {
        backend().loseNextAnswer();
        server.commit(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));
        await().until(() -> backend().configuration().contains("p2"));
        away();
        server.commit(delete("/ports/port[name=p2]"));

        restart();

        await().untilAsserted(() -> assertThat(backend().configuration()).doesNotContain("p2"));
    }

    @Test
    void whatWasNeverSentIsNotDeletedWhereSomebodyElseHasTheSame() throws InterruptedException {
        applied(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));
        away();
        server.commit(update("/ports/port[name=p1]", port("p1", "\"text\":\"oops\"")));
        server.commit(delete("/ports/port[name=p1]"));

        back();
        applied(update("/ports/port[name=p2]/config/mtu", "9001"));
        restart();
        applied(update("/ports/port[name=p2]/config/mtu", "9002"));

        assertThat(backend().configuration()).contains("to the roof");
    }

    @Test
    void refusedChangeLeavesNothingToDeleteAlsoAfterARestart() throws InterruptedException {
        backend().failNext(new BackendRefusedException("no"));
        CommitResult refused = server.commit(update("/ports/port[name=p1]", port("p1", "\"text\":\"oops\"")));
        assertThat(southbound.awaitResults(refused.index(), refused.revisions(), LONG))
                .extracting(TargetResult::status)
                .containsExactly(TargetResult.Status.REFUSED);

        applied(delete("/ports/port[name=p1]"), update("/vpn", "{\"key\":\"k\"}"));
        restart();
        applied(update("/vpn/key", "\"l\""));

        assertThat(backend().configuration()).contains("to the roof");
    }

    @Test
    void changeThatWaitsForAReadForgetsNothingThatHasToGo() throws InterruptedException {
        applied(rules("a", "b"), update("/vpn", "{\"key\":\"k\"}"));
        backend().conceal();
        server.commit(new Operation.Replace(SWITCH, Path.parse("/rule"), json("[{\"id\":\"b\"},{\"id\":\"a\"}]")));
        awaitUnread();
        away();
        backend().reveal();
        server.commit(
                new Operation.Replace(SWITCH, Path.parse("/rule"), json("[{\"id\":\"a\"},{\"id\":\"b\"}]")),
                delete("/vpn"));

        back();

        await().untilAsserted(() -> assertThat(backend().configuration()).doesNotContain("\"k\""));
    }

    @Test
    void backendThatWasResetGetsAllThatIsOurs() throws InterruptedException {
        applied(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")), update("/vpn", "{}"));

        away();
        String theirs = backend().configuration();
        backend().reset();
        back();

        await().untilAsserted(() -> assertThat(backend().configuration()).contains("p2", "9000", "vpn"));
        backend().configure("/", theirs);
    }

    @Test
    void entriesAndValuesComeToTheOrderOfTheUser() throws InterruptedException {
        applied(rules("a", "b", "c"), update("/ports/port[name=p2]", port("p2", "\"tag\":[\"x\",\"y\"]")));

        applied(new Operation.Replace(SWITCH, Path.parse("/rule"), json("[{\"id\":\"c\"},{\"id\":\"a\"}]")));
        applied(new Operation.Replace(SWITCH, Path.parse("/ports/port[name=p2]/config/tag"), json("[\"y\"]")));

        assertThat(backend().configuration())
                .contains(
                        "\"net:rule\":[{\"id\":\"theirs\",\"action\":\"drop\"},{\"id\":\"c\"},{\"id\":\"a\"}]",
                        "\"tag\":[\"y\"]");
    }

    @Test
    void entryThatWasDeletedAndAddedAgainWhileAwayIsLast() throws InterruptedException {
        applied(rules("a", "b"));

        away();
        server.commit(delete("/rule[id=a]"));
        server.commit(update("/rule[id=a]", "{}"));
        back();

        await().untilAsserted(() -> assertThat(backend().configuration()).contains("{\"id\":\"b\"},{\"id\":\"a\"}]"));
    }

    @Test
    void keyThatLooksLikeAWildcardDeletesNoOtherEntry() throws InterruptedException {
        applied(new Operation.Update(
                SWITCH, Path.parse("/"), json("{\"net:rule\":[{\"id\":\"*\",\"action\":\"pass\"}]}")));

        applied(new Operation.Replace(SWITCH, Path.ROOT, json("{\"net:vpn\":{}}")));

        assertThat(backend().told()).noneMatch(told -> told.startsWith("-") && told.contains("*"));
    }

    @Test
    void newVersionOfTheModelTakesAwayWhatItDoesNotHave() throws InterruptedException {
        applied(update("/old", "\"x\""), update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));

        server.commit(TestServer.update(TargetId.SYSTEM, "/system/targets/target[name=switch]/version", "\"2.0.0\""));

        await().untilAsserted(() -> assertThat(backend().configuration()).doesNotContain("old"));
        assertThat(backend().configuration()).contains("9000");
    }

    @Test
    void emptyConfigurationOfAnotherVersionDeletesWhatIsOursAndNotTheRoot() throws InterruptedException {
        applied(update("/old", "\"x\""), update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));

        away();
        server.commit(new Operation.Replace(SWITCH, Path.ROOT, json("{}")));
        server.commit(TestServer.update(TargetId.SYSTEM, "/system/targets/target[name=switch]/version", "\"2.0.0\""));

        await().untilAsserted(() -> assertThat(backend().configuration()).doesNotContain("old", "9000"));
        assertThat(backend().told()).noneMatch(told -> told.startsWith("-/ ") || told.equals("-/"));
    }

    @RepeatedTest(10) // the reconciler is quick enough to send a delete only now and then
    void removedTargetLetsGoOfItsBackend() throws InterruptedException {
        applied(update("/ports/port[name=p2]", port("p2", "\"mtu\":9000")));
        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=switch]")));
        await().until(() -> backend().isClosed());

        addTheSwitch();
        await().until(() -> backends.size() == 2);
        applied(update("/vpn", "{}"));
        restart();
        applied(update("/vpn/key", "\"l\""));

        assertThat(backend().configuration()).contains("p2");
    }

    private void awaitUnread() {
        await().atMost(LONG)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(server.json(
                                TargetId.SYSTEM, "/system/targets/target[name=" + SWITCH + "]/state", Content.STATE))
                        .contains("waits until the device can be read"));
    }

    private void away() {
        backend().connect(0);
    }

    private void back() {
        backend().connect(backend().session() + 2);
    }

    private void restart() {
        int before = backends.size();
        server.held(southbound::held);
        southbound.close();
        server.restart(targets ->
                southbound = new Southbound(server.store(), targets, this::connect, Clock.systemUTC(), "server-1"));
        southbound.start(new Supervisor(), server.service());
        await().until(() -> backends.size() > before);
    }

    private FakeBackend backend() {
        return backends.getLast();
    }

    private void applied(Operation... operations) throws InterruptedException {
        answered(TargetResult.Status.APPLIED, operations);
    }

    private void answered(TargetResult.Status status, Operation... operations) throws InterruptedException {
        CommitResult result = server.commit(operations);
        assertThat(southbound.awaitResults(result.index(), result.revisions(), LONG))
                .extracting(TargetResult::status)
                .containsExactly(status);
    }

    private static String port(String name, String config) {
        return "{\"name\":\"%1$s\",\"config\":{\"name\":\"%1$s\",%2$s}}".formatted(name, config);
    }

    private static Operation rules(String... ids) {
        return new Operation.Update(
                SWITCH, Path.ROOT, json("{\"net:rule\":[{\"id\":\"" + String.join("\"},{\"id\":\"", ids) + "\"}]}"));
    }

    private static dev.trimtab.model.Value json(String json) {
        return new dev.trimtab.model.Value.Json(json.getBytes(java.nio.charset.StandardCharsets.UTF_8), true);
    }

    private static Operation update(String path, String json) {
        return TestServer.update(SWITCH, path, json);
    }

    private static Operation delete(String path) {
        return new Operation.Delete(SWITCH, Path.parse(path));
    }
}
