package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.conformance.FaultyProxy.Fault;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.fixtures.netconf.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Vendor;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.proto.gnmi.Encoding;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.Scale;
import dev.trimtab.testing.Seed;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random changes under random faults: whenever the server says "in sync", the device's own content equals the configuration, order
 * included. {@code -Dtrimtab.faults.seed} repeats a run.
 */
@Tag("integration")
class InSyncTest {
    private static final long SEED = Seed.VALUE;
    private static final int ROUNDS = Scale.of(7, 35);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Path YANG = Program.HOME.resolve("test/conformance/src/test/resources/device.yang");
    private static final List<Fault> FAULTS = List.of(Fault.values());

    @TempDir
    private static Path folder;

    private static ServerProcess server;
    private static Clients clients;

    private final Random random = new Random(SEED);

    /** Something that a test does to a device. */
    @FunctionalInterface
    private interface Action {
        void run() throws Exception;
    }

    @BeforeAll
    static void start() throws IOException {
        System.out.println("seed " + SEED);
        server = Program.startServer(folder.resolve("server"));
        clients = new Clients(server);
        addModel(clients);
    }

    @AfterAll
    static void stop() {
        clients.close();
        server.close();
    }

    @Test
    void secondTrimtab() throws Exception {
        try (ServerProcess second = Program.startServer(folder.resolve("second"));
                var device = new Clients(second)) {
            addModel(device);
            for (String settings : List.of("correct false", "report false", "report true")) {
                String name = settings.replace(' ', '-');
                send(
                        device,
                        "POST",
                        "/api/v1/targets",
                        "{\"name\":\"%s\",\"model\":\"device\",\"version\":\"1.0.0\"}".formatted(name));
                run(name, () -> device.stub(TIMEOUT), () -> send(device, "PUT", "/device/v1.0.x/" + name, "{}"));
            }
        }
    }

    @ParameterizedTest
    @Tag("thorough")
    @ValueSource(strings = {"lemming-correct-false", "lemming-report-false", "lemming-report-true"})
    @Needs("lemming")
    void lemming(String name) throws Exception {
        try (var device = new LemmingDevice(Program.installed("lemming"), folder)) {
            run(name, () -> device.stub(TIMEOUT), () -> {
                device.stop();
                device.startEmpty();
            });
        }
    }

    @Test
    @Needs("netconfd")
    void netconfd() throws Exception {
        netconfd("correct", false, "candidate");
    }

    @ParameterizedTest
    @Tag("thorough")
    @CsvSource({"report, false, running", "report, true, candidate"})
    @Needs("netconfd")
    void netconfd(String drift, boolean exclusive, String datastore) throws Exception {
        String name = "netconfd-" + drift + "-" + exclusive;
        Path files = Files.createDirectory(folder.resolve(name));
        Files.copy(YANG, files.resolve("device.yang"));
        var configuration = new RandomConfiguration(random, name);
        Runnable change = () -> send(clients, "POST", "/api/v1/transactions", configuration.nextTransaction());
        try (var device = new Netconfd(Program.HOME, files, "--module=device", "--target=" + datastore);
                var relay = Relay.to(device.port())) {
            addNetconfTarget(name, device.credentials(relay.port()), relay.port(), drift, exclusive);
            for (int round = 0; round < Scale.of(5, 20); round++) {
                switch (round % 5) {
                    case 1 -> {
                        change.run();
                        relay.cut();
                    }
                    case 2 -> {
                        change.run();
                        device.restartEmpty();
                    }
                    case 3 -> {
                        relay.block();
                        change.run();
                        awaitState(name, "unreachable");
                        relay.unblock();
                    }
                    case 4 -> {
                        try (Ncclient other = device.client()) {
                            await().atMost(TIMEOUT)
                                    .ignoreExceptions()
                                    .untilAsserted(() -> other.run(Ncclient.LOCK.replace("candidate", datastore)));
                            change.run();
                            awaitState(name, "cannot be locked");
                        }
                    }
                    default -> change.run();
                }
                change.run();
                awaitInSync(name, round % 5 == 2 && drift.equals("report"));
                try (Ncclient reader = device.client()) {
                    assertThat(RandomConfiguration.content(reader::read))
                            .as("%s after round %d, seed %d", name, round, SEED)
                            .isEqualTo(configuration.content());
                }
            }
            send(clients, "DELETE", "/api/v1/targets/" + name, "");
        }
    }

    @ParameterizedTest
    @EnumSource(Vendor.class)
    void simulated(Vendor vendor) throws Exception {
        String name = "simulated-" + vendor.name().toLowerCase(Locale.ROOT).replace('_', '-');
        var configuration = new RandomConfiguration(random, name);
        Runnable change = () -> send(clients, "POST", "/api/v1/transactions", configuration.nextTransaction());
        try (var device = new SimulatedDevice(vendor, Map.of("device", Files.readString(YANG)));
                var relay = Relay.to(device.port())) {
            addNetconfTarget(name, device.credentials(relay.port()), relay.port(), "correct", false);
            String lock = Ncclient.LOCK.replace("candidate", "running");
            for (int round = 0; round < Scale.of(4, 20); round++) {
                change.run();
                switch (round % 4) {
                    case 1 -> relay.cut();
                    case 2 -> device.restartEmpty();
                    case 3 -> {
                        await().atMost(TIMEOUT).until(() -> device.ask(lock).equals("<ok/>"));
                        change.run();
                        device.ask(lock.replace("lock>", "unlock>"));
                    }
                    default -> {}
                }
                change.run();
                awaitInSync(name);

                assertThat(RandomConfiguration.content(device::read))
                        .as("%s after round %d, seed %d", name, round, SEED)
                        .isEqualTo(configuration.content());
            }
            send(clients, "DELETE", "/api/v1/targets/" + name, "");
        }
    }

    private static void addNetconfTarget(String name, JsonNode credentials, int port, String drift, boolean exclusive) {
        send(
                clients,
                "PUT",
                "/system/v1.0.x/system/system/credentials/credential/" + name + "/files",
                credentials.toString());
        send(clients, "POST", "/api/v1/targets", """
                {"name": "%s", "model": "device", "version": "1.0.0", "connection": {"protocol": "netconf", "address": "127.0.0.1",
                 "port": %d, "credentials": "%s", "request-timeout": 2, "drift": "%s", "exclusive": %s}}""".formatted(name, port, name, drift, exclusive));
        awaitInSync(name);
    }

    private static void awaitState(String name, String words) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(target(name).path("state").toString()).contains(words));
    }

    /** @param name ends with the target's settings {@code drift} and {@code exclusive} */
    private void run(String name, Supplier<gNMIGrpc.gNMIBlockingStub> device, Action wipe) throws Exception {
        var configuration = new RandomConfiguration(random, name);
        try (var proxy = new FaultyProxy(device)) {
            send(clients, "POST", "/api/v1/targets", """
                    {"name": "%s", "model": "device", "version": "1.0.0",
                     "connection": {"address": "127.0.0.1", "port": %d, "tls": false, "request-timeout": 2,
                                    "drift": "%s", "exclusive": %s}}""".formatted(
                            name, proxy.port(), name.contains("report") ? "report" : "correct", name.endsWith("true")));
            Runnable change = () -> send(clients, "POST", "/api/v1/transactions", configuration.nextTransaction());
            List<Integer> kinds = new ArrayList<>(
                    IntStream.range(0, ROUNDS).map(round -> round % 7).boxed().toList());
            Collections.shuffle(kinds, random);
            for (int kind : kinds) {
                disturb(kind, name, proxy, change, wipe);
                awaitInSync(name);

                assertThat(RandomConfiguration.content(read(device.get(), name)))
                        .as("%s after disturbance %d, seed %d", name, kind, SEED)
                        .isEqualTo(configuration.content());
            }
            send(clients, "DELETE", "/api/v1/targets/" + name, "");
        }
    }

    /** A fault of the proxy, a restart of the device without its configuration, a new connection, or only changes. */
    private void disturb(int kind, String name, FaultyProxy proxy, Runnable change, Action wipe) throws Exception {
        if (kind < FAULTS.size()) {
            proxy.spoilNext(FAULTS.get(kind));
            change.run();
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(proxy.hasSpoiled())
                            .as("%s", target(name).path("state"))
                            .isTrue());
            change.run();
            proxy.release();
        } else if (kind < 6) {
            proxy.cut();
            await().atMost(TIMEOUT)
                    .until(() -> target(name).at("/state/sync").asText().equals("unreachable"));
            if (kind == 4) {
                wipe.run();
            }
            change.run();
            proxy.resume();
        } else {
            change.run();
            change.run();
        }
    }

    private static void awaitInSync(String name) {
        awaitInSync(name, false);
    }

    /** Corrects drift as an operator would. A device that was wiped may also refuse a difference, for lack of what it refers to. */
    private static void awaitInSync(String name, boolean isWiped) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(50)).untilAsserted(() -> {
            JsonNode target = target(name);
            String sync = target.at("/state/sync").asText();
            if (target.at("/state/drift/differences").asInt() > 0 || (isWiped && sync.equals("refused"))) {
                send(clients, "POST", "/api/v1/targets/" + name + "/drift/correct", "");
            }
            assertThat(sync + " " + target.at("/state/applied-revision").asText())
                    .as("%s, seed %d", target.path("state"), SEED)
                    .isEqualTo("in-sync " + target.path("revision").asText());
        });
    }

    /** Asks the device itself for every leaf. */
    private static List<Notification> read(gNMIGrpc.gNMIBlockingStub device, String name) throws Exception {
        var call = device.getChannel().newCall(gNMIGrpc.getSubscribeMethod(), device.getCallOptions());
        var request = SubscriptionList.newBuilder()
                .setPrefix(
                        dev.trimtab.proto.gnmi.Path.newBuilder().setTarget(name).setOrigin("openconfig"))
                .setMode(SubscriptionList.Mode.ONCE)
                .setEncoding(Encoding.PROTO)
                .addSubscription(Subscription.newBuilder().setPath(GnmiPaths.encode(dev.trimtab.model.Path.ROOT)));
        var answers = ClientCalls.blockingServerStreamingCall(
                call, SubscribeRequest.newBuilder().setSubscribe(request).build());
        List<Notification> reported = new ArrayList<>();
        answers.forEachRemaining(answer -> reported.add(answer.getUpdate()));
        return reported;
    }

    private static void addModel(Clients to) throws IOException {
        var model = JsonNodeFactory.instance.objectNode();
        model.putArray("source")
                .addObject()
                .put("file-name", "device.yang")
                .put("implemented", true)
                .put("text", Files.readString(YANG));
        send(to, "PUT", "/api/v1/models/device/1.0.0", model.toString());
    }

    private static JsonNode target(String name) {
        return send(clients, "GET", "/api/v1/targets/" + name, "");
    }

    private static JsonNode send(Clients to, String method, String path, String body) {
        Clients.Answer answer = to.rest(method, path, body, "");
        assertThat(answer.status()).as("%s %s: %s", method, path, answer.body()).isBetween(200, 299);
        return answer.body();
    }
}
