package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.conformance.FaultyChain.Fault;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.testing.Scale;
import dev.trimtab.testing.Seed;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Everything breaks in random order while changes go on. Run with {@code -Dtrimtab.faults.rounds=50
 * -Dtrimtab.faults.seed=7} for longer, and to repeat a run that failed.
 */
@Tag("integration")
class FaultsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int ROUNDS = Scale.of(1, 2);
    private static final long SEED = Seed.VALUE;
    private static final Duration SETTLED = Duration.ofSeconds(90);
    private static final List<String> SITES = List.of("berlin", "lyon");

    private final Random random = new Random(SEED);
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final Queue<String> lies = new ConcurrentLinkedQueue<>();
    private final AtomicInteger compared = new AtomicInteger();

    @TempDir
    private Path folder;

    @Test
    void everythingIsInSyncInTheEndAndNothingWasCalledAppliedTooEarly() throws Exception {
        System.out.println("faults with -Dtrimtab.faults.seed=" + SEED);
        try (var chain = new FaultyChain(folder)) {
            configure(chain);
            set(chain, 1299);
            Thread watch = Thread.ofVirtual().start(() -> watch(chain));
            await("the watch sees what is applied").atMost(SETTLED).until(() -> compared.get() > 0);
            Thread changes = Thread.ofVirtual().start(() -> change(chain));
            for (int round = 0; round < ROUNDS; round++) {
                breakEverything(chain, round);
            }
            isOver.set(true);
            changes.join();
            watch.join();

            set(chain, 9000);
            await("seed " + SEED).atMost(SETTLED).untilAsserted(() -> assertAsIntended(chain));
            assertThat(lies).as("seed " + SEED).isEmpty();

            assertUndoneAtBothCoresWhenOneRefuses(chain);
        }
    }

    private static void assertUndoneAtBothCoresWhenOneRefuses(FaultyChain chain) {
        chain.core(1).failNextWrites(1, 422);
        String transaction =
                JSON.createObjectNode().set("operations", everywhere(1280)).toString();

        Clients.Answer answer =
                chain.clients().rest("POST", "/api/v1/transactions?undo-if-refused=true", transaction, "");

        assertThat(answer.body().path("undone-by").asLong()).as("%s", answer).isPositive();
        await().atMost(SETTLED).untilAsserted(() -> assertAsIntended(chain));
    }

    private void configure(FaultyChain chain) {
        chain.clients()
                .commit("system", "/system/targets/target[name=acme]", """
                {"model": "aether", "version": "2.1.0",
                 "connection": {"address": "127.0.0.1", "port": %d, "tls": false, "exclusive": true}}""".formatted(chain.adapterPort()), SETTLED);
        ArrayNode operations = JSON.createArrayNode();
        operation(operations, "create", "/traffic-class[traffic-class-id=gold]", "{}");
        for (int i = 0; i < SITES.size(); i++) {
            operation(operations, "create", site(i), """
                    {"imsi-definition": {"mcc": "208", "mnc": "93", "enterprise": 1, "format": "CCCNNEEESSSSSSS"},
                     "connectivity-service": {"core-5g": {"endpoint": "%s"}},
                     "ip-domain": [{"ip-domain-id": "pool", "dnn": "internet", "subnet": "10.1.0.0/16"}]}""".formatted(chain.coreEndpoint(i)));
            slice(operations, i, "always", 1);
            for (int round = 0; round < ROUNDS; round++) {
                slice(operations, i, "orphan-" + round, 2 + round);
            }
        }
        commit(chain, operations, "begin");
    }

    private static void slice(ArrayNode operations, int site, String name, int sd) {
        operation(operations, "create", site(site) + "/device-group[device-group-id=" + name + "]", """
                {"ip-domain": "pool", "mbr": {"uplink": "0", "downlink": "0"}, "traffic-class": "gold"}""");
        operation(operations, "create", site(site) + "/slice[slice-id=" + name + "]", """
                {"sst": "1", "sd": "%x", "default-behavior": "ALLOW-ALL", "device-group": [{"device-group": "%s"}]}""".formatted(sd, name));
    }

    private static void deleteSlice(ArrayNode operations, int site, String name) {
        operation(operations, "delete", site(site) + "/slice[slice-id=" + name + "]", "");
        operation(operations, "delete", site(site) + "/device-group[device-group-id=" + name + "]", "");
    }

    private static String site(int number) {
        return "/site[site-id=" + SITES.get(number) + "]";
    }

    private static void operation(ArrayNode operations, String operation, String path, String value) {
        ObjectNode added = operations
                .addObject()
                .put("operation", operation)
                .put("target", "acme")
                .put("path", path);
        if (!value.isEmpty()) {
            try {
                added.set("value", JSON.readTree(value));
            } catch (com.fasterxml.jackson.core.JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Each fault once, at one of the cores, with a moment of trouble. */
    private void breakEverything(FaultyChain chain, int round) throws InterruptedException {
        List<Fault> faults = new ArrayList<>(Arrays.asList(Fault.values()));
        Collections.shuffle(faults, random);
        for (Fault fault : faults) {
            int core = random.nextInt(SITES.size());
            fault.begin(chain, core);
            if (fault == Fault.ADAPTER_RESTARTS_EMPTY) {
                deleteEverywhere(chain, "orphan-" + round); // the next adapter has never heard of it
            }
            Thread.sleep(random.nextInt(400)); // the trouble itself, not a wait for something
            fault.end(chain, core);
        }
    }

    private static void deleteEverywhere(FaultyChain chain, String slice) {
        ArrayNode operations = JSON.createArrayNode();
        for (int i = 0; i < SITES.size(); i++) {
            deleteSlice(operations, i, slice);
        }
        commit(chain, operations, "slices");
    }

    /** One change after the other: another MTU at both sites each time, and slices that come and go. */
    private void change(FaultyChain chain) {
        var dice = new Random(SEED + 1);
        for (int mtu = 1300; !isOver.get(); mtu++) {
            try {
                set(chain, mtu);
                ArrayNode operations = JSON.createArrayNode();
                int extra = dice.nextInt(3);
                String name = "extra-" + extra;
                int site = dice.nextInt(SITES.size());
                if (dice.nextBoolean()) {
                    slice(operations, site, name, 0xe000 + extra);
                } else {
                    deleteSlice(operations, site, name);
                }
                commit(chain, operations, "slices");
            } catch (UncheckedIOException | IllegalStateException e) {
                pause(); // the server is killed, or the slice is there already: the next change comes
            }
        }
    }

    private static void set(FaultyChain chain, int mtu) {
        commit(chain, everywhere(mtu), "mtu " + mtu);
    }

    private static ArrayNode everywhere(int mtu) {
        ArrayNode operations = JSON.createArrayNode();
        for (int i = 0; i < SITES.size(); i++) {
            operation(operations, "update", site(i) + "/ip-domain[ip-domain-id=pool]/mtu", Integer.toString(mtu));
        }
        return operations;
    }

    private static void commit(FaultyChain chain, ArrayNode operations, String comment) {
        ObjectNode transaction = JSON.createObjectNode().put("comment", comment);
        transaction.set("operations", operations);
        send(chain.clients(), "POST", "/api/v1/transactions", transaction.toString());
    }

    private static void send(Clients clients, String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path, body, "");
        if (answer.status() / 100 != 2) {
            throw new IllegalStateException(method + " " + path + ": " + answer);
        }
    }

    /** Holds every transaction that is said to be applied against what the cores have accepted by then. */
    private void watch(FaultyChain chain) {
        while (!isOver.get()) {
            try {
                JsonNode newest = chain.clients()
                        .rest("GET", "/api/v1/transactions?limit=20&target=acme", "", "")
                        .body();
                for (JsonNode transaction : newest.path("transactions")) {
                    String comment = transaction.path("comment").asText();
                    if (comment.startsWith("mtu ")
                            && transaction.at("/targets/0/status").asText().equals("applied")) {
                        compare(chain, Integer.parseInt(comment.substring(4)));
                    }
                }
                pause();
            } catch (UncheckedIOException | IllegalStateException e) {
                pause(); // the server is away
            }
        }
    }

    /** Leaves the processor to the others. */
    private static void pause() {
        LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }

    private void compare(FaultyChain chain, int mtu) {
        compared.incrementAndGet();
        for (int i = 0; i < SITES.size(); i++) {
            int accepted = chain.core(i).accepted(Kind.DEVICE_GROUP, "always").stream()
                    .mapToInt(FaultsTest::mtu)
                    .max()
                    .orElse(0);
            if (accepted < mtu) {
                lies.add(Instant.now() + ": mtu " + mtu + " is called applied; " + SITES.get(i) + " has accepted "
                        + accepted);
            }
        }
    }

    private static int mtu(JsonNode group) {
        return group.findPath("mtu").asInt();
    }

    private static void assertAsIntended(FaultyChain chain) throws Exception {
        for (int i = 0; i < SITES.size(); i++) {
            JsonNode site = JSON.readTree(chain.clients().get("acme", site(i)));
            SimulatedSdCore core = chain.core(i);
            Set<String> slices = new TreeSet<>(site.findValuesAsText("slice-id"));
            assertThat(core.objects(Kind.NETWORK_SLICE).keySet()).isEqualTo(slices);
            assertThat(core.objects(Kind.DEVICE_GROUP).keySet()).isEqualTo(slices);
            assertThat(core.objects(Kind.DEVICE_GROUP).values()).allMatch(group -> mtu(group) == 9000);
        }
        String state = chain.clients().get("system", "/system/targets/target[name=acme]/state");
        assertThat(state).contains("sync\":\"in-sync\"");
    }
}
