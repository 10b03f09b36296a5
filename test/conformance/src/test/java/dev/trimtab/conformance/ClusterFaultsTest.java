package dev.trimtab.conformance;

import static dev.trimtab.conformance.ClusterFaults.Fault.ROLLING_RESTART;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cluster.ClusterException;
import dev.trimtab.cluster.NodeCommand;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.fixtures.server.LocalCluster;
import dev.trimtab.testing.Scale;
import dev.trimtab.testing.Seed;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three processes under load, while one fault follows another. Afterwards every member has the same history, and it explains all that the clients saw.
 * Then all nodes are lost, and the same holds of the cluster that is restored.
 *
 * <p>{@code -Dtrimtab.faults.rounds=N} and {@code -Dtrimtab.faults.seed=S} repeat a run, {@code -Dtrimtab.faults.minutes=M} ends it earlier, and
 * {@code -Dtrimtab.faults.only=REGEX} selects faults. {@code -Dtrimtab.faults.paced=true} gives a thorough run the usual run's lighter load. With {@code -Dtrimtab.faults.from=CHECKOUT} the nodes begin with that built release, and
 * the first round upgrades them, if rolling restarts are selected. After a failure the nodes' logs and threads stay in the folder that is printed.
 */
@Tag("integration")
class ClusterFaultsTest {
    private static final @Nullable String ONLY = System.getProperty("trimtab.faults.only");
    private static final List<ClusterFaults.Fault> FAULTS = Stream.of(ClusterFaults.Fault.values())
            .filter(fault -> ONLY == null
                    ? Scale.isThorough() || fault.isUsual()
                    : fault.name().matches(ONLY))
            .toList();
    private static final int ROUNDS = Integer.getInteger("trimtab.faults.rounds", Scale.of(FAULTS.size(), 30));
    private static final @Nullable String EARLIER_RELEASE = System.getProperty("trimtab.faults.from");
    private static final Duration LONGEST =
            Duration.ofMinutes(Long.getLong("trimtab.faults.minutes", Integer.MAX_VALUE));
    private static final long SEED = Seed.VALUE;
    private static final Duration SETTLED = FaultyCluster.SETTLED;
    private static final String SITE = "/site[site-id=berlin]";

    private final Random random = new Random(SEED);
    private int round;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void nothingAcknowledgedIsLostNothingRefusedAppearsAndBackendsEndInSync() throws Exception {
        System.out.println("cluster faults with -Dtrimtab.faults.seed=" + SEED + " in " + folder);
        try (var core = SimulatedSdCore.start();
                var faulty = new FaultyCluster(folder)) {
            if (EARLIER_RELEASE != null) {
                faulty.beginWith(Path.of(EARLIER_RELEASE));
            }
            faulty.cluster().create();
            try {
                runAndCheck(faulty, core);
            } catch (Exception | AssertionError e) {
                faulty.keepThreads();
                throw e;
            }
        }
    }

    private void runAndCheck(FaultyCluster faulty, SimulatedSdCore core) throws Exception {
        RegisterClients load = runUnderLoad(faulty, core);
        assertThat(load.surprises()).as("seed " + SEED).isEmpty();
        assertInSync(faulty.cluster(), core);
        List<JsonNode> history = historyOfEveryMember(faulty);
        assertThat(history.getFirst().path("transaction").asLong())
                .as("the history has no gap")
                .isEqualTo(history.size());
        assertLinearizable(load.history(), history);
        assertAudited(faulty, history);

        restoreAndGoOn(faulty, core);
    }

    private void restoreAndGoOn(FaultyCluster faulty, SimulatedSdCore core) throws Exception {
        LocalCluster cluster = faulty.cluster();
        String token = faulty.untilAnswered(cluster.nodes(), clients -> {
                    clients.rest(
                            "POST",
                            "/api/v1/service-accounts",
                            "{\"name\": \"restorer\", \"groups\": [\"administrator\"]}",
                            "");
                    return clients.rest(
                            "POST",
                            "/api/v1/service-accounts/restorer/tokens",
                            "{\"name\": \"" + UUID.randomUUID() + "\"}",
                            "");
                })
                .required("token")
                .asText(); // a restore ends a login
        var restore = new ClusterRestore(faulty, folder, token);
        ClusterRestore.Lost lost = restore.loseAllNodes();
        var load = new RegisterClients(cluster, token);
        try (load) {
            replaceDeviceGroup(faulty, round++);

            load.awaitWritesAt(cluster.nodes());
        }
        assertThat(load.surprises()).isEmpty();
        assertInSync(cluster, core);
        await().atMost(SETTLED).ignoreExceptions().untilAsserted(() -> restore.assertIsGone(lost));
        List<JsonNode> history = historyOfEveryMember(faulty);
        assertLinearizable(load.history(), history);
        assertAudited(faulty, history);
    }

    private static void assertAudited(FaultyCluster faulty, List<JsonNode> history) {
        int pages = history.size() / 1000 + 1;
        await("every transaction has an event")
                .atMost(SETTLED.multipliedBy(pages))
                .untilAsserted(() -> {
                    Set<Long> without = history.stream()
                            .map(one -> one.path("transaction").asLong())
                            .collect(Collectors.toCollection(TreeSet::new));
                    all(faulty, 1, "/api/v1/audit?outcome=done&limit=1000", "events")
                            .forEach(event ->
                                    without.remove(event.path("transaction").asLong()));
                    assertThat(without).isEmpty();
                });
    }

    private RegisterClients runUnderLoad(FaultyCluster faulty, SimulatedSdCore core) throws Exception {
        LocalCluster cluster = faulty.cluster();
        try (var clients = new Clients(cluster.process(1))) {
            configure(clients, core);
            try (var workflows = new CountingWorkflows(clients, Scale.of(1, 2));
                    var orders = new ServiceOrders(faulty, clients)) {
                var load = new RegisterClients(cluster, login(clients));
                try (load) {
                    var faults = new ClusterFaults(faulty, cluster, load, random);
                    runRounds(faults);
                    try (var afterwards = new Clients(cluster.process(cluster.awaitReady()))) {
                        // A busy machine can cause an election at any time.
                        await().atMost(SETTLED.multipliedBy(2))
                                .ignoreExceptions()
                                .untilAsserted(() -> workflows.check(afterwards));
                        orders.check(afterwards);
                    }
                    faults.putClockAhead(cluster.awaitReady());
                }
                return load;
            }
        }
    }

    private static String login(Clients clients) {
        return clients.rest("POST", "/api/v1/login", "", "")
                .body()
                .path("token")
                .asText();
    }

    private static void configure(Clients clients, SimulatedSdCore core) {
        clients.set("system", "/system/targets/target[name=acme]", """
                {"model": "aether", "version": "2.1.0", "connection": {"adapter": "sd-core"},
                 "adapter-access": {"host": ["127.0.0.1:%d"]}}""".formatted(core.port()));
        clients.set("acme", "/traffic-class[traffic-class-id=gold]", "{\"qci\": 9}");
        clients.set("acme", SITE, """
                {"imsi-definition": {"mcc": "208", "mnc": "93", "enterprise": 1, "format": "CCCNNEEESSSSSSS"},
                 "connectivity-service": {"core-5g": {"endpoint": "%s"}},
                 "ip-domain": [{"ip-domain-id": "pool", "dnn": "internet", "subnet": "10.1.0.0/16"}],
                 "slice": [{"slice-id": "video", "sst": "1", "sd": "010203", "default-behavior": "ALLOW-ALL"}]}""".formatted(core.coreEndpoint()));
    }

    private void runRounds(ClusterFaults run) throws Exception {
        LocalCluster cluster = run.cluster();
        List<ClusterFaults.Fault> faults = new ArrayList<>();
        Instant end = Instant.now().plus(LONGEST);
        for (; round < ROUNDS && Instant.now().isBefore(end); round++) {
            if (faults.isEmpty()) {
                faults.addAll(FAULTS);
                Collections.shuffle(faults, random);
            }
            boolean isUpgrade = round == 0 && EARLIER_RELEASE != null && FAULTS.contains(ROLLING_RESTART);
            ClusterFaults.Fault fault = isUpgrade ? ROLLING_RESTART : faults.removeLast();
            replaceDeviceGroup(run.faulty(), round);
            int leader = cluster.awaitReady();
            System.out.println(Instant.now() + " round " + round + ": " + fault + ", node " + leader + " leads");
            try {
                run.cause(fault, leader);
                run.load().awaitWritesAt(cluster.nodes());
            } catch (AssertionError | ConditionTimeoutException e) {
                throw new AssertionError(fault + " while node " + leader + " led: " + e.getMessage(), e);
            }
        }
    }

    /** The core must lose the group of the round before, which only the adapter's ledger still knows. */
    private static void replaceDeviceGroup(FaultyCluster faulty, int round) {
        String group = SITE + "/device-group[device-group-id=round-%d]";
        String member = SITE + "/slice[slice-id=video]/device-group[device-group=round-%d]";
        String body = """
                {"operations": [{"operation": "delete", "target": "acme", "path": "%s"},
                 {"operation": "update", "target": "acme", "path": "%s", "value": {"enable": true}},
                 {"operation": "delete", "target": "acme", "path": "%s"},
                 {"operation": "update", "target": "acme", "path": "%s",
                  "value": {"ip-domain": "pool", "mbr": {"uplink": "0", "downlink": "0"}, "traffic-class": "gold"}}]}""".formatted(
                        member.formatted(round + 1000),
                        member.formatted(round + 1001),
                        group.formatted(round + 1000),
                        group.formatted(round + 1001));
        faulty.untilAnswered(
                faulty.cluster().nodes(), clients -> clients.rest("POST", "/api/v1/transactions", body, ""));
    }

    private void assertInSync(LocalCluster cluster, SimulatedSdCore core) {
        await().atMost(SETTLED).ignoreExceptions().untilAsserted(() -> {
            try (var clients = new Clients(cluster.process(1))) {
                assertThat(clients.get("system", "/system/targets/target[name=acme]/state"))
                        .contains("sync\":\"in-sync\"");
            }
            assertThat(core.objects(Kind.DEVICE_GROUP).keySet()).containsExactly("round-" + (round + 1000));
        });
    }

    /** Each member leads in turn, and shows the history from its own files and the configuration from its own trees. */
    private List<JsonNode> historyOfEveryMember(FaultyCluster faulty) {
        LocalCluster cluster = faulty.cluster();
        List<List<JsonNode>> histories = new ArrayList<>();
        Set<JsonNode> configurations = new HashSet<>();
        for (int node : cluster.nodes()) {
            await().atMost(SETTLED).ignoreException(ClusterException.class).untilAsserted(() -> {
                cluster.send(node, new NodeCommand.TransferLeader("node-" + node));
                long term = cluster.describe(cluster.awaitReady()).orElseThrow().term();
                List<JsonNode> history = history(faulty, node);
                JsonNode configuration = faulty.untilAnswered(
                        List.of(node), clients -> clients.rest("GET", "/aether/v2.1.x/acme?content=config", "", ""));
                assertThat(cluster.describe(node))
                        .hasValueSatisfying(status -> assertThat(List.of(status.role(), status.term()))
                                .containsExactly(Role.LEADER, term));
                histories.add(history);
                configurations.add(configuration);
            });
        }
        List<JsonNode> first = histories.getFirst();

        histories.forEach(other -> assertThat(other.equals(first))
                .as("the members have one history")
                .isTrue());
        assertThat(configurations).hasSize(1);
        return first;
    }

    private static List<JsonNode> history(FaultyCluster faulty, int node) {
        List<JsonNode> all = all(faulty, node, "/api/v1/transactions?limit=500", "transactions");
        // What the backend answered is noted later, and is no part of the transaction.
        all.forEach(one ->
                one.path("targets").forEach(target -> ((ObjectNode) target).retain("name", "target", "revision")));
        return all;
    }

    /** The entries of all pages. */
    private static List<JsonNode> all(FaultyCluster faulty, int node, String firstPage, String member) {
        List<JsonNode> all = new ArrayList<>();
        String before = "";
        do {
            String path = firstPage + before;
            JsonNode page = faulty.untilAnswered(List.of(node), clients -> clients.rest("GET", path, "", ""));
            page.path(member).forEach(all::add);
            before = page.has("next") ? "&before=" + page.path("next").asText() : "";
        } while (!before.isEmpty());
        return all;
    }

    private void assertLinearizable(RegisterHistory seen, List<JsonNode> history) {
        Map<String, List<Long>> committed = history.stream()
                .filter(one -> one.path("comment").asText().startsWith(RegisterClients.COMMENT))
                .collect(Collectors.groupingBy(
                        one -> one.path("comment").asText().substring(RegisterClients.COMMENT.length()),
                        Collectors.mapping(one -> one.path("transaction").asLong(), Collectors.toList())));
        Stream.of(RegisterHistory.Kind.values()).forEach(kind -> System.out.println(kind + ": " + seen.count(kind)));
        assertThat(seen.count(RegisterHistory.Kind.READ)).isPositive();
        assertThat(seen.violations(committed)).as("seed " + SEED).isEmpty();
    }
}
