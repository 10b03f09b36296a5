package dev.trimtab.feature.services;

import static dev.trimtab.feature.services.Lab.ADMIN;
import static dev.trimtab.feature.services.Lab.ALICE;
import static dev.trimtab.feature.services.Lab.GREG;
import static dev.trimtab.feature.services.Lab.delete;
import static dev.trimtab.feature.services.Lab.net;
import static dev.trimtab.feature.services.Lab.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.access.policy.PolicyAuthorizer;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.FakeBackend;
import dev.trimtab.southbound.Southbound;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.driver.SetAsideRecord;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One tenant cannot stop the device {@code core}, which refuses the number 666. */
@Tag("rare")
class TenantIsolationTest {
    private static final TargetId CORE = new TargetId("core");
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final String TEMPLATE = Lab.HEAD + """
          - {name: vlan, target: core, path: "/vlan[id={vlan}]", value: {kind: service, mtu: "{mtu}"}}
          - {name: trunk, target: core, path: "/port[name=up]/tagged", value: ["{vlan}"]}
          - {name: acl, target: core, path: "/acl[name={$enterprise}-{vlan}]", order: "{vlan}"}
          - {name: secret, target: core, path: /uplink/password, value: "{password}"}
        """;

    private final Lab lab = new Lab();
    private final List<FakeBackend> backends = new CopyOnWriteArrayList<>();
    private Southbound southbound;

    private synchronized Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        var backend = backends.isEmpty()
                ? new FakeBackend(lab.targets.require(CORE).model(), settings, onSession)
                : device().again(settings, onSession);
        backend.refuseWhatHas("666");
        backends.add(backend);
        backend.connect(1);
        return backend;
    }

    @BeforeEach
    void define() {
        lab.commit(Lab.service("net", TEMPLATE), put("core", "/port[name=up]", "{}"));
        southbound = new Southbound(lab.store, lab.targets, this::connect, Clock.systemUTC(), "server-1");
        southbound.start(new Supervisor(), lab.transactions);
    }

    private void addTheDevice(boolean isExclusive) throws InterruptedException {
        lab.commit(put(
                "system",
                "/system/targets/target[name=core]/connection",
                "{'address':'127.0.0.1','exclusive':" + isExclusive + "}"));
        assertThat(shutdown("first")).isEqualTo(Status.APPLIED);
    }

    @AfterEach
    void stop() {
        southbound.close();
        lab.close();
    }

    @Test
    void refusedInstanceIsSetAsideAndTheOthersGoOn() throws InterruptedException {
        addTheDevice(false);

        TargetResult refused = result(lab.commit(ALICE, net("a", "{'vlan':10,'mtu':666}")));

        assertThat(refused.status()).isEqualTo(Status.REFUSED);
        assertThat(refused.message()).contains("not 666", "set aside");
        int sets = device().changes().size();
        assertThat(shutdown("p1")).isEqualTo(Status.APPLIED);
        assertThat(result(lab.commit(GREG, theirs("{'vlan':20}"))).status()).isEqualTo(Status.APPLIED);
        assertThat(device().changes()).hasSize(sets + 2);
        assertThat(device().at("/")).contains("globex-20", "p1").doesNotContain("10");
        assertThat(SetAsideRecord.entries(lab.store, CORE)
                        .map(SetAsideRecord.Entry::instance)
                        .toList())
                .extracting(RenderInput::entry)
                .containsExactly("/net[name=a]");
        assertThat(drift()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deviceKeepsAllEarlierValuesOfTheInstanceUntilItIsCorrected(boolean isExclusive) throws InterruptedException {
        addTheDevice(isExclusive);
        lab.commit(GREG, theirs("{'vlan':20}"));
        result(lab.commit(ALICE, net("a", "{'vlan':10,'mtu':1400}")));
        String acl = device().at("/acl");
        CommitResult refused = lab.commit(ALICE, net("a", "{'vlan':666}"));
        result(refused);

        restart();

        assertThat(shutdown("p1")).isEqualTo(Status.APPLIED);
        assertThat(device().at("/acl")).isEqualTo(acl);
        assertThat(device().at("/vlan[id=10]")).contains("1400");
        assertThat(device().at("/port[name=up]/tagged")).contains("10", "20");
        assertThat(result(refused).status()).isEqualTo(Status.REFUSED);
        assertThat(result(lab.commit(ALICE, net("a", "{'vlan':30}"))).status()).isEqualTo(Status.APPLIED);
        assertAsIntended();
    }

    @Test
    void otherTenantsWhoShareItsNodesAreNotBlamed() throws InterruptedException {
        addTheDevice(false);
        result(lab.commit(ALICE, net("a", "{'vlan':10,'mtu':666}")));
        assertThat(result(lab.commit(GREG, theirs("{'vlan':10}"))).status()).isEqualTo(Status.APPLIED);
        int sets = device().changes().size();

        assertThat(result(lab.commit(GREG, put("globex", "/net[name=h]", "{'vlan':20}")))
                        .status())
                .isEqualTo(Status.APPLIED);

        assertThat(device().changes()).hasSize(sets + 1);
        assertThat(device().at("/vlan[id=10]")).contains("service").doesNotContain("mtu");
    }

    @Test
    void valuesOfOthersInALeafListOutliveAValueThatWaitsForItsRemoval() throws InterruptedException {
        addTheDevice(false);
        device().configure("/port[name=up]/tagged", "[5]");
        result(lab.commit(ALICE, net("a", "{'vlan':10}")));
        result(lab.commit(ALICE, net("a", "{'vlan':666}")));

        restart();
        result(lab.commit(GREG, theirs("{'vlan':20}")));

        assertThat(device().at("/port[name=up]/tagged").split("\\D+")).containsOnly("", "5", "10", "20");
    }

    @Test
    void deletingAnInstanceThatNeverArrivedLeavesTheSameValuesOfOthers() throws InterruptedException {
        addTheDevice(false);
        device().configure("/vlan[id=10]", "{\"kind\":\"theirs\"}");
        result(lab.commit(ALICE, net("a", "{'vlan':10,'mtu':666}")));
        restart();

        assertThat(result(lab.commit(ALICE, delete("acme", "/net"))).status()).isEqualTo(Status.APPLIED);

        assertThat(device().at("/vlan[id=10]")).contains("theirs");
        shutdown("p1");
        assertThat(lab.store.records("services/set-aside/")).isEmpty();
    }

    @Test
    void ofChangesThatWaitedTogetherOnlyTheRefusedOneIsSetAside() throws InterruptedException {
        addTheDevice(false);
        device().connect(0);
        List<CommitResult> changes = new ArrayList<>();
        for (int vlan : List.of(10, 11, 666, 12, 13)) {
            changes.add(lab.commit(ALICE, net("n" + vlan, "{'vlan':" + vlan + "}")));
        }
        changes.add(lab.commit(put("core", "/port[name=p1]", "{}")));

        device().connect(2);

        for (CommitResult change : changes) {
            assertThat(result(change).status())
                    .isEqualTo(change.equals(changes.get(2)) ? Status.REFUSED : Status.APPLIED);
        }
        assertThat(device().at("/port[name=up]/tagged")).contains("10", "11", "12", "13");
    }

    @Test
    void firstConfigurationOfADeviceArrivesWithoutTheRefusedInstance() throws InterruptedException {
        lab.commit(net("a", "{'vlan':666}"), net("b", "{'vlan':11}"));

        addTheDevice(false);

        await().atMost(LONG).untilAsserted(() -> assertThat(device().at("/")).contains("acme-11", "first"));
    }

    @Test
    void valueAtWhichTheDeviceEndsTheSessionIsSetAsideAndNotTriedAgain() throws InterruptedException {
        addTheDevice(false);
        device().fatalText = "777";
        CommitResult fatal = lab.commit(ALICE, net("a", "{'vlan':777}"));

        assertThat(shutdown("p1")).isEqualTo(Status.APPLIED);

        await().atMost(LONG)
                .untilAsserted(() -> assertThat(result(fatal).message()).contains("no answer", "set aside"));
        device().connect(100);
        assertThat(shutdown("p2")).isEqualTo(Status.APPLIED);
        assertThat(shutdown("p3")).isEqualTo(Status.APPLIED);
        assertThat(device().session()).isEqualTo(100);
    }

    @Test
    void manyRefusedInstancesEndWithExactlyThoseSetAside() throws InterruptedException {
        addTheDevice(false);

        lab.commit(
                ALICE,
                IntStream.range(0, 60)
                        .mapToObj(i -> net("n" + i, "{'vlan':" + (100 + i) + (i % 2 == 0 ? ",'mtu':666}" : "}")))
                        .toArray(Operation[]::new));

        assertThat(shutdown("p1")).isEqualTo(Status.APPLIED);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> device().at("/port[name=up]/tagged").split(",", -1).length == 30);
        await().atMost(LONG)
                .until(() -> SetAsideRecord.entries(lab.store, CORE)
                                .map(SetAsideRecord.Entry::instance)
                                .toList()
                                .size()
                        == 30);
    }

    @ParameterizedTest
    @CsvSource({"detached,false", "detached,true", "suspended,true"})
    void entriesOfAnOwnedListReturnAlsoAfterARefusal(String mode, boolean isRefused) throws InterruptedException {
        lab.commit(Lab.service(
                "net", Lab.HEAD + "  - {name: acl, target: core, path: \"/acl[name=m1]\", owns-list: true}"));
        addTheDevice(false);
        device().configure("/acl[name=theirs]", "{}");
        result(lab.commit(put("core", "/acl[name=p1]", "{}")));
        result(lab.commit(net("a", "{'vlan':10}")));
        assertThat(device().at("/acl")).doesNotContain("theirs");
        device().refuseWhatHas(isRefused ? "theirs" : "666");

        TargetResult first = result(lab.commit(put("acme", "/net[name=a]/service/mode", "'" + mode + "'")));
        device().refuseWhatHas("666");
        shutdown("p1");
        southbound.correct(TestServer.ADMIN, CORE, false);

        assertThat(first.status()).as(first.message()).isEqualTo(isRefused ? Status.REFUSED : Status.APPLIED);
        await().atMost(LONG).untilAsserted(() -> assertThat(device().at("/acl")).containsSubsequence("theirs", "p1"));
        if (mode.equals("detached")) {
            assertThat(device().at("/acl")).containsSubsequence("m1", "theirs");
        }
    }

    @Test
    void correctionTriesItAgain() throws InterruptedException {
        addTheDevice(false);
        CommitResult change = lab.commit(ALICE, net("a", "{'vlan':666}"));
        result(change);
        shutdown("p1");
        device().refuseWhatHas("nothing any more");

        southbound.correct(TestServer.ADMIN, CORE, false);

        await().atMost(LONG).until(() -> result(change).status() == Status.APPLIED);
        assertAsIntended();
    }

    @Test
    void refusalOfAPersonsValueOrOfATransactionWithOneStandsAsAWhole() throws InterruptedException {
        addTheDevice(false);

        CommitResult mixed = lab.commit(net("a", "{'vlan':666}"), put("core", "/port[name=p1]", "{}"));

        assertThat(result(mixed).status()).isEqualTo(Status.REFUSED);
        assertThat(device().at("/")).doesNotContain("p1");
        result(lab.undo(ADMIN, mixed));
        assertThat(shutdown("666")).isEqualTo(Status.REFUSED);
        assertThat(result(lab.commit(GREG, theirs("{'vlan':20}"))).status()).isEqualTo(Status.REFUSED);
        assertThat(SetAsideRecord.entries(lab.store, CORE)
                        .map(SetAsideRecord.Entry::instance)
                        .toList())
                .isEmpty();
    }

    @Test
    void earlierSecretOfAnInstanceGoesWithItAlsoAfterARestart() throws InterruptedException {
        addTheDevice(false);
        result(lab.commit(ALICE, net("a", "{'vlan':10,'password':'the old one'}")));
        result(lab.commit(ALICE, net("a", "{'vlan':666,'password':'the new one'}")));
        assertThat(device().at("/uplink")).contains("the old one");
        restart();

        result(lab.commit(ALICE, delete("acme", "/net")));

        assertThat(device().at("/uplink")).doesNotContain("one");
    }

    @Test
    void statusNamesWhatIsSetAsideOnlyToThoseWhoReadAllOfTheDevice() throws InterruptedException {
        lab.commit(
                put(
                        "system",
                        "/system/roles/role[name=few]",
                        "{'permission':[{'name':'p','target':['core'],'action':['read'],'allow':['/port']}]}"),
                put(
                        "system",
                        "/system/bindings/binding[name=few]",
                        "{'role':'few','user':['greg'],'target':['core']}"));
        addTheDevice(false);
        var reads = new ReadService(lab.targets, PolicyAuthorizer.inProcess(lab.targets));
        Function<Principal, String> status =
                reader -> reads.observed(reader, TargetCatalog.entry(CORE)).orElse("");

        CommitResult refused = lab.commit(ALICE, net("a", "{'vlan':666}"));

        await().until(() -> status.apply(ADMIN).contains("transaction " + refused.index() + ": not 666"));
        assertThat(status.apply(new Principal("viewer", Set.of("operator@core"), "test")))
                .contains("set-aside");
        assertThat(status.apply(GREG)).contains("partly-in-effect").doesNotContain("set-aside");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 16, 17, 30})
    void anySequenceEndsWithTheIntendedConfiguration(int seed) throws InterruptedException {
        var random = new Random(seed);
        // Without these ports, the instances would be most of the device, and their deletion would need consent.
        lab.commit(IntStream.range(0, 60)
                .mapToObj(port -> put("core", "/port[name=spare" + port + "]", "{}"))
                .toArray(Operation[]::new));
        addTheDevice(seed % 2 == 0);
        for (int step = 0; step < 40; step++) {
            int instance = random.nextInt(4);
            int vlan = 10 * (1 + random.nextInt(3)) + instance;
            switch (random.nextInt(8)) {
                case 0 -> lab.commit(delete("acme", "/net[name=n" + instance + "]"));
                case 1 -> lab.commit(net("n" + instance, "{'vlan':" + (6660 + instance) + "}"));
                case 2 -> lab.commit(net("n" + instance, "{'vlan':" + vlan + ",'mtu':666}"));
                case 3 -> restart();
                case 4 -> assertThat(shutdown("p" + step)).as("step %d", step).isEqualTo(Status.APPLIED);
                default -> lab.commit(net("n" + instance, "{'vlan':" + vlan + ",'mtu':" + (1400 + step) + "}"));
            }
        }
        CommitResult last = lab.commit(delete("acme", "/net"), net("last", "{'vlan':1}"));

        assertThat(result(last).status()).as(result(last).message()).isEqualTo(Status.APPLIED);
        assertThat(device().at("/vlan")).isEqualTo("[{\"id\":1,\"kind\":\"service\"}]");
        assertAsIntended();
    }

    @Test
    void confirmedCommitOfATenantLocksOnlyTheirOwnTarget() {
        var marks = new RevisionMarks(lab.store, lab.targets);
        lab.commit(put("system", "/system/targets/target[name=core]/connection", "{'address':'127.0.0.1'}"));
        confirmed(ALICE, "alice", net("a", "{'vlan':10}"));

        lab.commit(GREG, theirs("{'vlan':20}"));
        lab.commit(put("core", "/port[name=p1]", "{}"));

        assertThat(lab.refusal(ALICE, net("b", "{'vlan':11}"))).contains("locked");
        Revision newest = lab.targets.require(CORE).snapshot().revision();
        assertThat(marks.deadline(CORE, newest))
                .as("no device gets the deadline")
                .isEmpty();
        assertThat(marks.hasUnconfirmed(CORE, newest))
                .as("adapters destroy nothing yet")
                .isTrue();
        lab.transactions.confirmedCommits().cancel(ALICE, "alice", null);
        assertThat(lab.get("core", "/port[name=up]/tagged")).isEqualTo("[20]");
        assertThat(marks.isUnconfirmed(CORE, newest)).isFalse();
        assertThat(marks.hasUnconfirmed(CORE, newest)).isTrue();
        assertThat(marks.hasUnconfirmed(
                        CORE, lab.targets.require(CORE).snapshot().revision()))
                .isFalse();
    }

    @Test
    void authorWithRightsOnTheDeviceLocksItAndATenantsUndoWaitsForThat() {
        confirmed(ALICE, "alice", net("a", "{'vlan':10}"));
        confirmed(ADMIN, "admin", theirs("{'vlan':20}"));

        assertThat(lab.refusal(put("core", "/port[name=p1]", "{}"))).contains("locked");
        assertThatThrownBy(() -> lab.transactions.confirmedCommits().cancel(ALICE, "alice", null))
                .hasMessageContaining("locked");

        lab.transactions.confirmedCommits().confirm(ADMIN, "admin", null);
        lab.transactions.confirmedCommits().cancel(ALICE, "alice", null);
        assertThat(lab.get("core", "/port[name=up]/tagged")).isEqualTo("[20]");
    }

    private CommitResult confirmed(Principal author, String id, Operation change) {
        return lab.transactions.commit(
                new Command(author, List.of(change)).awaiting(new Confirmation(id, Duration.ofHours(1))));
    }

    private static Operation theirs(String json) {
        return put("globex", "/net[name=g]", json);
    }

    private Status shutdown(String port) throws InterruptedException {
        return result(lab.commit(put("core", "/port[name=" + port + "]", "{}"))).status();
    }

    private TargetResult result(CommitResult change) throws InterruptedException {
        Revision revision =
                change.hidden().getOrDefault(CORE, change.revisions().get(CORE));
        return southbound
                .awaitResults(change.index(), Map.of(CORE, revision), LONG)
                .getFirst();
    }

    private List<Edit> drift() {
        return await().atMost(LONG)
                .until(() -> southbound.drift(CORE).getFirst().drift(), Optional::isPresent)
                .orElseThrow()
                .edits();
    }

    private void assertAsIntended() {
        assertThat(drift()).isEmpty();
        assertThat(SetAsideRecord.entries(lab.store, CORE)
                        .map(SetAsideRecord.Entry::instance)
                        .toList())
                .isEmpty();
        for (String path : List.of("/acl", "/vlan[id=10]")) {
            assertThat(device().at(path).replace('"', '\'').replace("box:", "")).isEqualTo(lab.get("core", path));
        }
    }

    private void restart() {
        int before = backends.size();
        southbound.close();
        lab.restart(targets ->
                southbound = new Southbound(lab.store, targets, this::connect, Clock.systemUTC(), "server-1"));
        southbound.start(new Supervisor(), lab.transactions);
        await().until(() -> backends.size() > before);
    }

    private FakeBackend device() {
        return backends.getLast();
    }
}
