package dev.trimtab.southbound;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.PresentTree;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Devices that make something else of a change than they were sent. */
class ReadBackTest {
    private static final TargetId ROUTER = new TargetId("router");
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final String ENTRY = "/system/targets/target[name=router]";
    private static final String ANN = "/login/user[name=ann]";
    private static final Models MODELS = TestModels.with("net", """
        module net {
          yang-version 1.1;
          namespace "urn:net";
          prefix n;
          extension openconfig-hashed-value;
          container login {
            leaf banner { type string; }
            leaf key { type string; }
            list user {
              key name;
              leaf name { type string; }
              leaf password { type string; mandatory true; n:openconfig-hashed-value; }
              leaf uid { type uint16; }
              list key { key id; leaf id { type string; } leaf data { type string; mandatory true; } }
              leaf shell { type string; }
              leaf password-hashed { type string; }
              container login { leaf pin { type string; n:openconfig-hashed-value; } leaf pin-hashed { type string; } }
              leaf enabled { type boolean; default true; }
            }
          }
          container acl {
            list slot { key id; leaf id { type uint8; } }
            list rule { key id; ordered-by user; leaf id { type string; } leaf action { type string; } }
          }
        }
        """);

    private final TestServer server = new TestServer(MODELS);
    private final List<FakeBackend> backends = new CopyOnWriteArrayList<>();
    private final AtomicInteger hashes = new AtomicInteger();
    private Southbound southbound =
            new Southbound(server.store(), server.targets(), this::connect, Clock.systemUTC(), "server-1");

    private synchronized Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        var backend = backends.isEmpty()
                ? new FakeBackend(MODELS.require(new ModelId("net", "1.0.0")).model(), settings, onSession)
                : device().again(settings, onSession);
        backends.add(backend);
        backend.connect(1);
        return backend;
    }

    @BeforeEach
    void start() {
        southbound.start(new Supervisor(), server.service());
    }

    @AfterEach
    void stop() {
        southbound.close();
        server.close();
    }

    @Test
    void valueThatTheDeviceChangesDiffersAndLaterChangesDoNot() throws InterruptedException {
        add("'drift':'report'");
        device().insist("/login/banner", "\"its own\"");

        CommitResult change = server.commit(update("/login/banner", "'ours'"));

        assertThat(result(change).status()).isEqualTo(Status.DIFFERS);
        assertThat(result(change).message()).contains("/login/banner").doesNotContain("its own");
        awaitState("\"drifted\"");
        assertThat(outcome(user("ann")).status()).isEqualTo(Status.APPLIED);
        restart();
        assertThat(result(change).status()).isEqualTo(Status.DIFFERS);
    }

    @Test
    void correctionThatTheDeviceIgnoresDoesNotMakeItApplied() throws InterruptedException {
        add("'drift':'correct'");
        device().insist("/login/banner", "\"its own\"");
        int before = device().changes().size();

        CommitResult change = server.commit(update("/login/banner", "'ours'"));

        await().atMost(LONG).until(() -> device().changes().size() > before + 1);
        outcome(user("ann"));
        assertThat(result(change).status()).isEqualTo(Status.DIFFERS);
    }

    @Test
    void ofChangesThatAreSentTogetherOnlyTheOneThatWasNotTakenDiffers() throws InterruptedException {
        add("'drift':'report'");
        device().insist("/login/banner", "\"its own\"");
        device().connect(0);
        CommitResult first = server.commit(update("/login/banner", "'ours'"));
        CommitResult second = server.commit(user("ann"));

        device().connect(2);

        assertThat(result(second).status()).isEqualTo(Status.APPLIED);
        assertThat(result(first).status()).isEqualTo(Status.DIFFERS);
    }

    @Test
    void hiddenEntryLosesTheInnerEntriesWithOurMandatoryValues() throws InterruptedException {
        add("'drift':'report'");
        device().hidden.add(ANN);
        outcome(update(ANN, "{'password':'x','key':[{'id':'k','data':'AAAA'}]}"));

        outcome(delete(ANN));

        assertThat(device().at(ANN)).contains("ann").doesNotContain("AAAA");
    }

    @Test
    void entriesStayBeforeThoseThatOthersHaveAppended() throws InterruptedException {
        add("'drift':'report'");
        outcome(update("/acl", "{'rule':[{'id':'web'},{'id':'ssh'}]}"));
        device().configure("/acl/rule[id=deny]", "{}");
        device().remove("/acl/rule[id=web]");

        southbound.correct(TestServer.ADMIN, ROUTER, false);

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(device().at("/acl/rule")).containsSubsequence("web", "ssh", "deny"));
        outcome(new Operation.Replace(
                ROUTER,
                Path.parse("/acl"),
                requireNonNull(update("/acl", "{'rule':[{'id':'dns'},{'id':'web'},{'id':'ssh'}]}")
                        .value())));
        assertThat(device().at("/acl/rule")).containsSubsequence("dns", "web", "ssh", "deny");

        device().remove("/acl/rule[id=ssh]");
        southbound.correct(TestServer.ADMIN, ROUTER, false);
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(device().at("/acl/rule")).containsSubsequence("web", "ssh", "deny"));

        outcome(update("/acl/rule[id=ntp]", "{}"));
        outcome(new Operation.Replace(
                ROUTER,
                Path.parse("/acl"),
                requireNonNull(update("/acl", "{'rule':[{'id':'ntp'},{'id':'dns'},{'id':'web'},{'id':'ssh'}]}")
                        .value())));
        assertThat(device().at("/acl/rule")).containsSubsequence("ntp", "dns", "web", "ssh", "deny");
    }

    @Test
    void orderThatTheDeviceDoesNotTakeDiffers() throws InterruptedException {
        add("'drift':'report'");
        device().habit = self -> {
            self.remove("/acl/rule[id=z]");
            self.configure("/acl/rule[id=z]", "{}");
        };

        TargetResult result = outcome(update("/acl", "{'rule':[{'id':'z'},{'id':'a'}]}"));

        assertThat(result.status()).isEqualTo(Status.DIFFERS);
        assertThat(result.message()).endsWith("/acl/rule");
    }

    @ParameterizedTest
    @ValueSource(strings = {ANN, ANN + "/shell"})
    void deleteThatTheDeviceIgnoresDiffers(String deleted) throws InterruptedException {
        add("'drift':'report'");
        outcome(update(ANN, "{'password':'x','shell':'sh'}"));
        String ann = device().at(ANN);
        device().habit = self -> self.configure(ANN, ann);

        TargetResult result = outcome(delete(deleted));

        assertThat(result.status()).isEqualTo(Status.DIFFERS);
        assertThat(result.message()).contains("although it confirmed the delete: " + deleted);
        awaitState("left-behind", "drifted");
        device().habit = _ -> {};
        restart();
        assertThat(paths(compare().edits())).containsExactly(deleted);
        assertThat(compare().additions()).isEmpty();
        southbound.correct(TestServer.ADMIN, ROUTER, false);
        await().atMost(LONG).until(() -> compare().edits().isEmpty());
        assertThat(device().at(deleted)).isEmpty();
    }

    @Test
    void keptEntryToWhichSomebodyAddsLosesOnlyOurLeaves() throws InterruptedException {
        add("'drift':'report'");
        outcome(update(ANN, "{'password':'x','shell':'sh'}"));
        String ann = device().at(ANN);
        device().habit = self -> self.configure(ANN, ann);
        outcome(delete(ANN));
        device().habit = _ -> {};
        device().configure(ANN + "/uid", "7");

        southbound.correct(TestServer.ADMIN, ROUTER, false);

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(device().at(ANN)).contains("7").doesNotContain("shell"));
    }

    @Test
    void entryThatComesBackWithoutOurValuesIsNoDrift() throws InterruptedException {
        add("'drift':'report'");
        outcome(update(ANN, "{'password':'x','shell':'sh'}"));
        device().habit = self -> self.configure(ANN, "{\"password\":\"x\"}");

        assertThat(outcome(delete(ANN)).status()).isEqualTo(Status.DIFFERS);

        assertThat(compare().edits()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"#1,DIFFERS", "********,APPLIED"})
    void newPasswordWithTheEarlierHashDiffersAlsoAfterACorrection(String shown, Status expected)
            throws InterruptedException {
        add("'drift':'report'");
        device().habit = self -> self.configure(ANN + "/password", "\"" + shown + "\"");
        outcome(user("ann"));

        assertThat(outcome(update(ANN + "/password", "'next'")).status()).isEqualTo(expected);

        southbound.correct(TestServer.ADMIN, ROUTER, false);
        outcome(update("/login/banner", "'after the correction'"));
        assertThat(compare().edits()).hasSize(expected == Status.DIFFERS ? 1 : 0);
    }

    @Test
    void answerFromACacheIsReadAgain() throws InterruptedException {
        add("'drift':'report'");
        outcome(update("/login/banner", "'old'"));
        device().habits = new Backend.Habits(_ -> true, _ -> false, Duration.ofMillis(1));
        device().habit = self -> {
            self.configure("/login/banner", "\"old\"");
            self.duringNextRead.set(() -> self.configure("/login/banner", "\"new\""));
        };

        assertThat(outcome(update("/login/banner", "'new'")).status()).isEqualTo(Status.APPLIED);
    }

    @Test
    void whatDiffersRightAfterAChangeIsNotAdoptedAtOnce() throws InterruptedException {
        add("'drift':'adopt'");
        device().insist("/login/banner", "\"outdated\"");
        outcome(update("/login/banner", "'ours'"));

        assertThat(compare().edits()).hasSize(1);

        assertThat(server.json(ROUTER, "/login/banner", Content.CONFIG)).contains("ours");
    }

    @Test
    void hashBesideAPasswordThatIsNeverShownIsWrittenOnceAndGoesWithTheEntry() throws InterruptedException {
        add("'drift':'correct'");
        device().hidden.add(ANN + "/password");
        device().habit = self -> {
            if (self.at(ANN + "/password").contains("plain")) {
                self.configure(
                        ANN, "{\"password\":\"taken\",\"password-hashed\":\"#" + hashes.incrementAndGet() + "\"}");
            }
        };
        outcome(user("ann"));
        outcome(update(ANN + "/password", "'plain again'"));
        restart();
        outcome(update("/login/banner", "'after the resync'"));
        assertThat(hashes).hasValue(2);
        assertThat(compare().additions()).isEmpty();

        result(server.commitAllowing(DestructiveEffect.Kind.DELETE, delete(ANN)));

        assertThat(device().at(ANN)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {ANN, ANN + "/login/pin"})
    void hashInAContainerGoesWithItsEntryAndWithItsPassword(String deleted) throws InterruptedException {
        add("'drift':'report'");
        device().habit = self -> {
            if (!self.at(ANN + "/login/pin").isEmpty()) {
                self.remove(ANN + "/login/pin");
                self.configure(ANN + "/login/pin-hashed", "\"#" + hashes.incrementAndGet() + "\"");
            }
        };
        outcome(update(ANN, "{'password':'x','login':{'pin':'first'}}"));
        outcome(update(ANN + "/login/pin", "'second'"));

        assertThat(outcome(delete(deleted)).message()).isEmpty();

        assertThat(device().at("/login")).doesNotContain("#");
    }

    @Test
    void orderIsAdoptedWithTheValuesInIt() throws InterruptedException {
        add("'drift':'adopt'");
        outcome(update("/acl", "{'rule':[{'id':'a'},{'id':'b','action':'drop'}]}"));
        device().remove("/acl");
        device().configure("/acl", "{\"rule\":[{\"id\":\"b\",\"action\":\"log\"},{\"id\":\"theirs\"},{\"id\":\"a\"}]}");
        String before = device().at("/acl");

        await().atMost(LONG).until(() -> {
            southbound.compare(ROUTER);
            return compare().edits().isEmpty();
        });

        assertThat(device().at("/acl")).isEqualTo(before);
        assertThat(server.json(ROUTER, "/acl", Content.CONFIG))
                .containsSubsequence("\"b\"", "log", "\"a\"")
                .doesNotContain("theirs");
    }

    @Test
    void maskIsNeverAdopted() throws InterruptedException {
        add("'drift':'report','strict-path':['/login']");
        outcome(user("ann"));
        device().configure(ANN + "/login/pin", "\"a mask that nobody knows\"");

        Drift drift = compare();

        assertThat(drift.edits()).hasSize(1);
        assertThat(drift.adoption(server.targets().require(ROUTER).snapshot(), drift.edits()))
                .isEmpty();
    }

    @Test
    void entryWhoseKeyDoesNotFitMayBeOurs() {
        var unfit = new Backend.Reading(
                Path.parse("/acl"),
                new Value.Json("{\"slot\":[{\"id\":\"one\"}]}".getBytes(StandardCharsets.UTF_8), true));

        var present = PresentTree.of(MODELS.require(new ModelId("net", "1.0.0")).model(), List.of(unfit), null);

        assertThat(present.isUnreadable(Path.parse("/acl/slot[id=1]")))
                .as("%s", present.foreign())
                .isTrue();
        assertThat(present.isUnreadable(Path.parse("/acl/rule[id=1]"))).isFalse();
    }

    @Test
    void maskIsNotImportedAsAPassword() {
        add("'drift':'report','hashed-path':['/login/key']");
        device().configure("/login", "{\"key\":\"********\",\"banner\":\"********\"}");

        DeviceConfiguration found = southbound.read(ROUTER, "");

        assertThat(found.json()).contains("banner").doesNotContain("key");
        assertThat(found.foreign()).extracting(node -> node.path().toString()).containsExactly("/login/key");
    }

    @Test
    void adoptedEntryKeepsItsPlaceAndTheDeviceGetsNoNewOrder() throws InterruptedException {
        add("'drift':'adopt','strict-path':['/acl']");
        outcome(user("ann"), update("/acl", "{'rule':[{'id':'deny'}]}"));
        device().configure("/acl", "{\"rule\":[{\"id\":\"last\"}]}");
        device().remove("/acl/rule[id=deny]");
        device().configure("/acl", "{\"rule\":[{\"id\":\"deny\"},{\"id\":\"log\"}]}");
        String before = device().at("/acl/rule");

        southbound.compare(ROUTER);

        await().atMost(LONG)
                .until(() -> server.json(ROUTER, "/acl", Content.CONFIG).contains("last"));
        outcome(update("/login/banner", "'after the adoption'"));
        assertThat(device().at("/acl/rule")).isEqualTo(before);
        assertThat(compare().edits()).isEmpty();
    }

    @Test
    void entryWithOurOwnUnreadableValueIsDeleted() throws InterruptedException {
        add("'drift':'report'");
        outcome(update(ANN, "{'password':'x','shell':'sh'}"));
        device().unreadable.add(ANN + "/shell");

        assertThat(outcome(delete(ANN)).message()).isEmpty();
        assertThat(device().at(ANN)).isEmpty();
    }

    @Test
    void readingBeforeAndAfterIsOneExchangeEachForAnyNumberOfPlaces() throws InterruptedException {
        add("'drift':'report'");
        outcome(IntStream.range(0, 50).mapToObj(i -> user("u" + i)).toArray(Operation[]::new));
        compare();
        int before = device().exchanges.get();

        outcome(IntStream.range(0, 50)
                .mapToObj(i -> update("/login/user[name=u" + i + "]/shell", "'sh'"))
                .toArray(Operation[]::new));

        assertThat(device().exchanges).hasValue(before + 2);
    }

    @Test
    void connectionCanSwitchItOff() throws InterruptedException {
        add("'drift':'report','read-back':false");
        device().insist("/login/banner", "\"its own\"");

        assertThat(outcome(update("/login/banner", "'ours'")).status()).isEqualTo(Status.APPLIED);
    }

    @Test
    void changeThatCannotBeReadBackIsNotVerified() throws InterruptedException {
        add("'drift':'report'");
        device().habit = FakeBackend::conceal;

        assertThat(outcome(user("ann")))
                .extracting(TargetResult::status, TargetResult::message)
                .containsExactly(Status.NOT_VERIFIED, "the device has confirmed it, and could not be read back");
    }

    @Test
    void readWithoutAnAnswerDelaysOneChangeOnly() throws InterruptedException {
        add("'drift':'report'");
        device().habit = device -> device.readsTimeOut = true;
        assertThat(outcome(user("ann")).status()).isEqualTo(Status.NOT_VERIFIED);
        device().habit = _ -> {};

        device().readsTimeOut = false;

        assertThat(outcome(user("bob")).status()).isEqualTo(Status.APPLIED);
    }

    @Test
    void passwordThatIsStoredAsAHashIsNoDriftAndIsWrittenOnce() throws InterruptedException {
        add("'drift':'correct'");
        hashes(ANN + "/password");

        assertThat(outcome(user("ann")).status()).isEqualTo(Status.APPLIED);
        assertThat(compare().edits()).isEmpty();
        restart();
        outcome(update("/login/banner", "'hello'"));
        southbound.correct(TestServer.ADMIN, ROUTER, false);
        outcome(update("/login/banner", "'again'"));

        assertThat(compare().edits()).isEmpty();
        assertThat(hashes).hasValue(1);
    }

    @Test
    void anotherHashIsDriftAndIsCorrected() throws InterruptedException {
        add("'drift':'report'");
        hashes(ANN + "/password");
        outcome(user("ann"));

        device().configure(ANN + "/password", "\"#theirs\"");

        assertThat(paths(compare().edits())).containsExactly(ANN + "/password");
        southbound.correct(TestServer.ADMIN, ROUTER, false);
        await().atMost(LONG).until(() -> compare().edits().isEmpty());
        assertThat(device().at(ANN + "/password")).isEqualTo("\"#2\"");
    }

    @Test
    void deviceThatKeepsTheEarlierPasswordDiffers() throws InterruptedException {
        add("'drift':'report'");
        outcome(user("ann"));
        device().insist(ANN + "/password", "\"plain\"");

        assertThat(outcome(update(ANN + "/password", "'next'")).status()).isEqualTo(Status.DIFFERS);
    }

    @ParameterizedTest
    @CsvSource({"nobody,DIFFERS", "setting,APPLIED", "profile,APPLIED"})
    void onlyAMarkedLeafMayHaveAnotherForm(String marker, Status expected) throws InterruptedException {
        add(marker.equals("setting") ? "'drift':'report','hashed-path':['/login/key']" : "'drift':'report'");
        device().habits = new Backend.Habits(
                _ -> true, leaf -> marker.equals("profile") && leaf.name().equals("key"), Duration.ZERO);
        hashes("/login/key");

        assertThat(outcome(update("/login/key", "'plain'")).status()).isEqualTo(expected);
        assertThat(compare().edits()).hasSize(expected == Status.APPLIED ? 0 : 1);
    }

    @Test
    void whatTheDeviceAddedToOurNewEntryGoesWithIt() throws InterruptedException {
        add("'drift':'report'");
        givesUid();
        outcome(user("ann"));
        assertThat(compare().additions()).isEmpty();
        restart();

        assertThat(outcome(delete(ANN)).message()).isEmpty();

        assertThat(device().at(ANN)).isEmpty();
        assertThat(server.store().records("devices/router")).isEmpty();
    }

    @Test
    void uidThatSomebodyChangedIsTheirs() throws InterruptedException {
        add("'drift':'report'");
        givesUid();
        outcome(user("ann"));
        device().configure(ANN + "/uid", "7");

        assertThat(outcome(delete(ANN)).message()).contains("held back", ANN);
        assertThat(device().at(ANN + "/uid")).isEqualTo("7");
    }

    @Test
    void whatAnEntryHadBeforeWeWroteInItStays() throws InterruptedException {
        add("'drift':'report'");
        device().configure(ANN, "{\"password\":\"old\",\"shell\":\"theirs\"}");
        outcome(user("ann"));

        outcome(delete(ANN));

        assertThat(device().at(ANN)).contains("theirs");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void hiddenEntryIsUnknownAndIsLeftBehindWithoutOurLeaves(boolean readsBack) throws InterruptedException {
        add("'drift':'report','read-back':" + readsBack);
        device().hidden.add("/login/user");
        TargetResult written = outcome(update(ANN, "{'password':'x','shell':'sh'}"));
        assertThat(written.status()).isEqualTo(readsBack ? Status.NOT_VERIFIED : Status.APPLIED);
        if (readsBack) {
            assertThat(written.message()).contains("does not show", ANN);
            assertThat(compare().edits()).isEmpty();
            assertThat(compare().unknown()).containsExactly(Path.parse(ANN));
            awaitState("not-verified", "cannot read: /login/user\"");
        }

        TargetResult deleted = outcome(delete(ANN));

        assertThat(deleted.message()).isEqualTo("may still be on the device, which does not show it: " + ANN);
        assertThat(device().at(ANN)).contains("ann").doesNotContain("shell");
        compare();
        awaitState("in-sync", "left-behind");
    }

    @Test
    void entryThatIsGoneFromAListThatTheDeviceShowsIsNotLeftBehind() throws InterruptedException {
        add("'drift':'report'");
        outcome(user("ann"), user("bob"));
        device().remove(ANN);

        assertThat(outcome(delete(ANN)).message()).isEmpty();
    }

    @Test
    void hiddenLeafThatTheProfileCannotRemoveIsLeftBehind() throws InterruptedException {
        add("'drift':'report'");
        device().habits = new Backend.Habits(_ -> false, _ -> false, Duration.ZERO);
        device().hidden.add("/login/key");
        outcome(update("/login/key", "'k'"));

        assertThat(outcome(delete("/login/key")).message()).contains("may still be on the device", "/login/key");
    }

    @Test
    void nodeThatIsShownAgainCanDrift() throws InterruptedException {
        add("'drift':'report'");
        device().hidden.add("/login/user");
        outcome(user("ann"));
        device().hidden.clear();
        compare();
        awaitState("in-sync");

        device().remove(ANN);

        assertThat(paths(compare().edits())).containsExactly(ANN);
    }

    @Test
    void valueThatCannotBeReadIsNamedAndIsNoDrift() throws InterruptedException {
        add("'drift':'adopt'");
        outcome(update("/login/banner", "'hello'"), user("ann"));
        device().unreadable.add("/login/banner");

        assertThat(compare().edits()).isEmpty();

        awaitState("not-verified", "/login/banner");
    }

    @Test
    void additionsInsideOurEntriesAndOrderedListsAreShownAndAreNoDrift() throws InterruptedException {
        add("'drift':'correct'");
        outcome(user("ann"), update("/acl", "{'rule':[{'id':'deny'}]}"));
        intrude();

        Drift drift = compare();

        assertThat(drift.edits()).isEmpty();
        assertThat(paths(drift.additions())).containsExactlyInAnyOrder("/acl/rule[id=all]", ANN + "/enabled");
        awaitState("in-sync", "\"additions\":2");
    }

    @Test
    void correctionDeletesAdditionsAtStrictPathsOnly() throws InterruptedException {
        add("'drift':'report','strict-path':['/acl']");
        outcome(user("ann"), update("/acl", "{'rule':[{'id':'deny'}]}"));
        intrude();
        assertThat(paths(compare().edits())).containsExactly("/acl/rule[id=all]");
        restart();
        outcome(update("/login/banner", "'hello'"));
        assertThat(device().at("/acl")).as("only a correction deletes").contains("all");

        southbound.correct(TestServer.ADMIN, ROUTER, false);

        await().atMost(LONG).until(() -> compare().edits().isEmpty());
        assertThat(device().at("/acl")).doesNotContain("all").contains("deny");
        assertThat(device().at("/login")).contains("false", "colleague");
    }

    @Test
    void additionAtAStrictPathCanBeAdopted() throws InterruptedException {
        add("'drift':'adopt','strict-path':['/login/user/enabled']");
        outcome(user("ann"), update("/acl", "{'rule':[{'id':'deny'}]}"));
        intrude();

        southbound.compare(ROUTER);

        await().atMost(LONG)
                .until(() -> server.json(ROUTER, ANN, Content.CONFIG).contains("false"));
    }

    @ParameterizedTest
    @CsvSource({"/acl/rules,is no node of", "/login/user[name=*],has a wildcard", "/acl[,is no path"})
    void pathWithoutEffectIsRefused(String path, String reason) {
        assertThatThrownBy(() -> add("'strict-path':['" + path + "']")).hasMessageContaining(reason);
    }

    @Test
    void removedTargetLeavesNoRecords() throws InterruptedException {
        add("'drift':'report'");
        givesUid();
        outcome(user("ann"));
        assertThat(server.store().records("devices/router")).hasSize(1);

        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse(ENTRY)));

        await().atMost(LONG)
                .until(() -> server.store().records("devices/router").isEmpty());
    }

    private void intrude() {
        device().remove("/acl");
        device().configure("/acl", "{\"rule\":[{\"id\":\"all\",\"action\":\"accept\"},{\"id\":\"deny\"}]}");
        device().configure(ANN + "/enabled", "false");
        device().configure("/login/user[name=colleague]", "{\"password\":\"c\"}");
    }

    private void hashes(String leaf) {
        device().habit = self -> {
            if (self.at(leaf).equals("\"plain\"")) {
                self.configure(leaf, "\"#" + hashes.incrementAndGet() + "\"");
            }
        };
    }

    private void givesUid() {
        device().habit = self -> {
            if (!self.at(ANN).isEmpty() && self.at(ANN + "/uid").isEmpty()) {
                self.configure(ANN + "/uid", "2001");
            }
        };
    }

    private void add(String settings) {
        server.commit(TestServer.update(
                TargetId.SYSTEM,
                ENTRY,
                ("{'model':'net','version':'1.0.0','connection':{'address':'127.0.0.1'," + settings + "}}")
                        .replace('\'', '"')));
        awaitState("in-sync");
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

    private FakeBackend device() {
        return backends.getLast();
    }

    private Drift compare() {
        return await().atMost(LONG)
                .until(() -> southbound.drift(ROUTER).getFirst().drift(), Optional::isPresent)
                .orElseThrow();
    }

    private static List<String> paths(List<Edit> edits) {
        return edits.stream().map(edit -> edit.path().toString()).toList();
    }

    private void awaitState(String... parts) {
        await().atMost(LONG)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(server.json(TargetId.SYSTEM, ENTRY + "/state", Content.STATE))
                        .contains(parts));
    }

    private TargetResult outcome(Operation... operations) throws InterruptedException {
        return result(server.commit(operations));
    }

    private TargetResult result(CommitResult change) throws InterruptedException {
        return southbound.awaitResults(change.index(), change.revisions(), LONG).getFirst();
    }

    private static Operation user(String name) {
        return update("/login/user[name=" + name + "]", "{'password':'plain'}");
    }

    private static Operation update(String path, String json) {
        return TestServer.update(ROUTER, path, json.replace('\'', '"'));
    }

    private static Operation delete(String path) {
        return new Operation.Delete(ROUTER, Path.parse(path));
    }
}
