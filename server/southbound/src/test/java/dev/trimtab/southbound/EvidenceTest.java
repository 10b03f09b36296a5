package dev.trimtab.southbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.Outcomes;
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
import dev.trimtab.southbound.backend.BackendUnavailableException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** "In sync" and "applied" are said on evidence, and what is not in effect is shown with the reason. */
class EvidenceTest {
    private static final TargetId LEAF = new TargetId("leaf");
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Models MODELS = TestModels.with("net", """
        module net {
          yang-version 1.1;
          namespace "urn:net";
          prefix n;
          container ports {
            list port { key name; leaf name { type string; } leaf mtu { type uint16; } leaf text { type string; } }
            list rule { key id; ordered-by user; leaf id { type string; } leaf text { type string; } }
            leaf-list hop { type string; ordered-by user; }
          }
        }
        """);

    private final TestServer server = new TestServer(MODELS);
    private final CompletableFuture<FakeBackend> connected = new CompletableFuture<>();
    private Consumer<FakeBackend> prepare = _ -> {};
    private final Southbound southbound =
            new Southbound(server.store(), server.targets(), this::connect, Clock.systemUTC(), "server-1");

    private Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        var backend =
                new FakeBackend(MODELS.require(new ModelId("net", "1.0.0")).model(), settings, onSession);
        prepare.accept(backend);
        backend.connect(1);
        connected.complete(backend);
        return backend;
    }

    @AfterEach
    void stop() {
        southbound.close();
        server.close();
    }

    @Test
    void newTargetWithAWrongPasswordIsUnreachableUntilThePasswordIsRight() {
        prepare = backend -> backend.acceptCredentials(false);

        FakeBackend device = addEmpty("\"drift\":\"correct\"");

        awaitState("unreachable", "wrong password");
        device.acceptCredentials(true);
        awaitState("in-sync");
        assertThat(state()).doesNotContain("last-error");
    }

    @Test
    void deviceThatRestartsEmptyAndRefusesToBeReadIsNotVerified() {
        FakeBackend device = add("\"drift\":\"report\"");

        device.connect(0);
        device.reset();
        device.conceal();
        device.connect(2);

        awaitState("not-verified", "does not tell what it has");
        assertThat(southbound.drift(LEAF).getFirst().drift()).isEmpty();
    }

    @Test
    void deviceThatHasOnlyALeafOfItsVendorIsNotVerified() {
        FakeBackend device = add("\"drift\":\"report\"");
        device.reset();
        device.reportAlso("/ports/vendor-mode", "fast");

        southbound.compare(LEAF);

        awaitState("not-verified", "lost its configuration");
        southbound.correct(TestServer.ADMIN, LEAF, false);
        awaitState("in-sync");
        assertThat(device.configuration()).contains("p1");
    }

    @ParameterizedTest
    @CsvSource({"correct, false", "report, false", "adopt, false", "report, true"})
    void setThatLandsAfterTheNextOneIsRepaired(String policy, boolean exclusive) {
        FakeBackend device =
                add("\"drift\":\"%s\",\"exclusive\":%s,\"request-timeout\":1".formatted(policy, exclusive));
        device.hold();
        device.delayNextPastTheFollowing();
        int sent = device.changes().size();
        server.commit(update("/ports/port[name=p1]/mtu", "1400"), update("/ports/port[name=p2]/mtu", "1400"));
        await().until(() -> device.changes().size() > sent);
        CommitResult last = server.commit(update("/ports/port[name=p1]/mtu", "9000"), delete("/ports/port[name=p2]"));
        device.answer();

        awaitState("\"in-sync\"", "applied-revision\":\"" + last.revisions().get(LEAF));

        assertThat(device.configuration()).contains("9000").doesNotContain("1400", "p2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedSetIsRepeatedWithoutOverwritingAChangeByHand(boolean exclusive) {
        FakeBackend device = add("\"drift\":\"report\",\"exclusive\":" + exclusive);
        device.configure("/ports/port[name=p1]/mtu", "1234");
        device.failNext(new BackendUnavailableException("busy"));

        result(update("/ports/port[name=p2]/mtu", "9000"));

        assertThat(device.configuration()).contains("1234", "9000");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newOrderReachesTheDeviceAndAWrongOneIsCorrected(boolean exclusive) {
        FakeBackend device = add("\"drift\":\"report\",\"exclusive\":" + exclusive);
        result(rule("a"), rule("b"), rule("c"), update("/ports/hop", "[\"x\",\"y\"]"));

        result(delete("/ports/rule"), rule("c"), rule("b"), rule("a"), update("/ports/hop", "[\"y\",\"x\"]"));

        String reversed = "[{\"id\":\"c\"},{\"id\":\"b\"},{\"id\":\"a\"}]";
        assertThat(device.configuration()).contains(reversed, "[\"y\",\"x\"]");

        device.remove("/ports/rule[id=c]");
        device.configure("/ports/rule[id=c]", "{\"id\":\"c\"}");
        device.configure("/ports/hop", "[\"x\",\"y\"]");
        assertThat(await().until(
                                () -> southbound.drift(LEAF).getFirst().drift(),
                                found -> found.filter(one -> one.count() == 2).isPresent()))
                .isPresent();
        southbound.correct(TestServer.ADMIN, LEAF, false);
        awaitState("\"in-sync\"");
        assertThat(device.configuration()).contains(reversed, "[\"y\",\"x\"]");
    }

    @Test
    void movedEntryKeepsWhatOthersHaveConfiguredInIt() {
        FakeBackend device = add("\"drift\":\"report\"");
        result(rule("a"), rule("b"));
        device.configure("/ports/rule[id=a]/text", "\"theirs\"");

        result(delete("/ports/rule[id=a]"), rule("a"));

        assertThat(device.configuration()).contains("[{\"id\":\"b\"},{\"id\":\"a\",\"text\":\"theirs\"}]");
    }

    @Test
    void moveWaitsWhereItCouldDeleteWhatOthersHaveConfigured() {
        FakeBackend device = add("\"drift\":\"report\"");
        result(rule("a"), rule("b"));
        device.conceal();

        int sets = device.changes().size();
        server.commit(delete("/ports/rule[id=a]"), rule("a"));

        awaitState("pending", "waits until the device can be read");
        assertThat(device.changes()).hasSize(sets);
    }

    @Test
    void entryThatStaysOnTheDeviceIsReportedUntilItIsGone() {
        FakeBackend device = addEmpty("\"drift\":\"report\"");
        device.configure("/ports/port[name=p1]/text", "\"theirs\"");
        result(update("/ports/port[name=p1]/mtu", "1500"));

        TargetResult answer = result(delete("/ports/port[name=p1]"));

        assertThat(answer.status()).isEqualTo(TargetResult.Status.DIFFERS);
        assertThat(answer.message()).contains("still on the device", "/ports/port[name=p1]");
        awaitState("left-behind\":[\"/ports/port[name=p1]\"]");
        device.remove("/ports/port[name=p1]");
        southbound.compare(LEAF);
        await().until(() -> !state().contains("left-behind"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void largeChangeIsSentInPartsWhereThatIsAllowed(boolean exclusive) {
        FakeBackend device = add("\"message-bytes-max\":4096,\"send-in-parts\":true,\"exclusive\":" + exclusive);
        result(manyRules());
        String whole = device.configuration();
        int sent = device.changes().size();
        device.reset();

        southbound.correct(TestServer.ADMIN, LEAF, false);

        await().atMost(LONG).until(() -> device.configuration().contains("\"r299\""));
        assertThat(rules(device.configuration())).hasSize(300).isEqualTo(rules(whole));
        assertThat(device.configuration()).contains("p1");
        assertThat(device.changes().size() - sent).isGreaterThan(2);
        assertThat(device.changes())
                .allMatch(part -> part.updates().stream()
                                .mapToInt(one -> one.json().length)
                                .sum()
                        < 4096)
                .allMatch(part -> part.replacements().stream()
                                .mapToInt(one -> one.json().length)
                                .sum()
                        < 4096);
    }

    @Test
    void undoTakesBackThePartsThatCameBeforeARefusedOne() {
        FakeBackend device = add("\"message-bytes-max\":4096,\"send-in-parts\":true,\"drift\":\"report\"");
        device.refuseWhatHas("r200");

        TargetResult refusal = result(manyRules());
        assertThat(refusal.message()).contains("parts and refused the next");
        assertThat(device.configuration()).contains("\"r0\"");
        long undo = server.service().rollbacks().undo(TestServer.ADMIN, refusal).undoneBy();

        await().atMost(LONG).until(() -> rules(device.configuration()).isEmpty());
        await().untilAsserted(() -> assertThat(new Outcomes(server.store(), _ -> Set.of())
                        .of(refusal.index(), Map.of(LEAF, refusal.revision())))
                .extracting(TargetResult::status, TargetResult::undoneBy)
                .containsExactly(tuple(TargetResult.Status.SUPERSEDED, undo)));
    }

    private static Operation manyRules() {
        return update(
                "/ports/rule",
                IntStream.range(0, 300)
                        .mapToObj(i -> "{\"id\":\"r%d\",\"text\":\"%s\"}".formatted(i, "x".repeat(30)))
                        .collect(Collectors.joining(",", "[", "]")));
    }

    private static List<String> rules(String json) {
        return Pattern.compile("\"r[0-9]+\"")
                .matcher(json)
                .results()
                .map(found -> found.group())
                .toList();
    }

    private FakeBackend addEmpty(String settings) {
        southbound.start(new Supervisor(), server.service());
        server.commit(TestServer.update(
                TargetId.SYSTEM,
                "/system/targets/target[name=leaf]",
                "{\"model\":\"net\",\"version\":\"1.0.0\",\"connection\":{\"address\":\"127.0.0.1\",%s}}"
                        .formatted(settings)));
        return connected.join();
    }

    private FakeBackend add(String settings) {
        FakeBackend device = addEmpty(settings);
        result(update("/ports/port[name=p1]/mtu", "1500"));
        awaitState("\"in-sync\"");
        return device;
    }

    private TargetResult result(Operation... operations) {
        CommitResult committed = server.commit(operations);
        return await().atMost(LONG)
                .until(
                        () -> new Outcomes(server.store(), _ -> Set.of()).of(committed.index(), committed.revisions()),
                        all -> !all.isEmpty())
                .getFirst();
    }

    private static Operation rule(String id) {
        return update("/ports/rule[id=" + id + "]", "{}");
    }

    private static Operation update(String path, String json) {
        return TestServer.update(LEAF, path, json);
    }

    private static Operation delete(String path) {
        return new Operation.Delete(LEAF, Path.parse(path));
    }

    private String state() {
        return server.json(TargetId.SYSTEM, "/system/targets/target[name=leaf]/state", Content.STATE);
    }

    private void awaitState(String... parts) {
        await().atMost(LONG)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(state()).contains(parts));
    }
}
