package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.sdcore.SdCoreAdapter;
import dev.trimtab.adapter.sdcore.SdCoreSettings;
import dev.trimtab.fixtures.AetherEnterprise;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** The workflows that come with the server, on a server process with the SD-Core adapter and two simulated cores. */
@Tag("rare")
class WorkflowLibraryTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration SOON = Duration.ofMillis(100);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(2), 2, SOON, SOON, SOON, Duration.ofMinutes(5));
    private static final String INSTANCES = "/api/v1/workflow-instances";
    private static final int SITES = 10;

    @TempDir
    private static Path folder;

    private static SimulatedSdCore core;
    private static SimulatedSdCore otherCore;
    private static AdapterServer adapter;
    private static AcmeServer server;
    private static Clients clients;

    @BeforeAll
    static void start() throws IOException {
        core = SimulatedSdCore.start();
        otherCore = SimulatedSdCore.start();
        adapter = SdCoreAdapter.start(AdapterSettings.of("127.0.0.1", 0, folder.resolve("adapter")), SETTINGS);
        server = AcmeServer.startEmpty(folder.resolve("server"));
        clients = server.clients();
        clients.set("system", "/system/targets/target[name=acme]", """
                {"model":"aether","version":"2.1.0",
                 "connection":{"address":"127.0.0.1","port":%d,"tls":false,"exclusive":true}}""".formatted(adapter.port()));
        clients.set("acme", "/", enterprise().toString());
        install(
                "device-onboarding",
                Map.of("group", "cameras", "approvers", "administrator", "within", "PT1M", "settle", "PT0.01S"));
        install("slice-from-template", Map.of("capacity", "1000000000", "within", "PT1M", "settle", "PT0.01S"));
        install("rolling-change", Map.of("soak", "PT0.2S", "within", "PT15S"));
    }

    @AfterAll
    static void stop() {
        clients.close();
        server.close();
        adapter.close();
        core.close();
        otherCore.close();
    }

    /** Berlin at one core, and small sites with a camera each at the other one. */
    private static ObjectNode enterprise() throws IOException {
        ObjectNode enterprise = AetherEnterprise.configuration(core.coreEndpoint(), core.userPlaneEndpoint());
        ArrayNode sites = (ArrayNode) enterprise.get("onf-site:site");
        for (int i = 0; i < SITES; i++) {
            ObjectNode site = (ObjectNode) JSON.readTree("""
                    {"site-id":"small-%1$d",
                     "imsi-definition":{"mcc":"208","mnc":"93","enterprise":%2$d,"format":"CCCNNEESSSSSSSS"},
                     "connectivity-service":{"core-5g":{"endpoint":"%3$s"}},
                     "sim-card":[{"sim-id":"card","imsi":"%4$s"}],
                     "device":[{"device-id":"camera","sim-card":"card"}]}""".formatted(i, 10 + i, otherCore.coreEndpoint(), imsi(i)));
            if (i == 0) { // the adapter asks only cores that have a slice
                site.set("slice", JSON.readTree("""
                        [{"slice-id":"any","sst":"1","sd":"000001","default-behavior":"DENY-ALL"}]"""));
            }
            sites.add(site);
            otherCore.register(imsi(i));
            otherCore.connect(imsi(i), "10.9.0." + (i + 1));
        }
        return enterprise;
    }

    private static String imsi(int site) {
        return "20893" + (10 + site) + "00000001";
    }

    private static void install(String name, Map<String, String> settings) throws IOException {
        Path file = Program.HOME.resolve("workflow/library").resolve(name + ".yaml");
        Map<String, Object> document = new Yaml().load(Files.readString(file));
        ObjectNode entry = JSON.valueToTree(document.get("value"));
        ArrayNode list = entry.putArray("setting");
        settings.forEach((key, value) -> list.addObject().put("name", key).put("value", value));
        clients.set("system", String.valueOf(document.get("path")), entry.toString());
    }

    private static JsonNode start(String workflow, String input) {
        Clients.Answer started = clients.rest("POST", "/api/v1/workflows/" + workflow + "/instances", input, "");
        assertThat(started.status()).as("%s", started.body()).isEqualTo(201);
        return started.body();
    }

    private static String url(JsonNode instance) {
        return INSTANCES + "/" + instance.path("id").asText();
    }

    private static JsonNode get(String url) {
        return clients.rest("GET", url, "", "").body();
    }

    private static JsonNode end(JsonNode started) {
        return await().atMost(Duration.ofMinutes(3))
                .until(
                        () -> get(url(started)),
                        one -> !one.path("status").asText().equals("running"));
    }

    private static JsonNode onboarding(String imsi, String status) {
        return await().until(() -> find(imsi, status), JsonNode::isObject);
    }

    private static JsonNode find(String imsi, String status) {
        for (JsonNode one :
                get(INSTANCES + "?workflow=device-onboarding&status=" + status).path("instances")) {
            if (one.path("key").asText().contains(imsi)) {
                return one;
            }
        }
        return MissingNode.getInstance();
    }

    private static boolean isServed(String imsi) {
        return core.object(Kind.DEVICE_GROUP, "cameras")
                .filter(group -> group.path("imsis").toString().contains(imsi))
                .isPresent();
    }

    @Test
    void aSimThatTheCoreReportsBecomesADeviceAndOneThatDoesNotFitWaitsForApproval() {
        String fitting = "208930100000077";
        String foreign = "999990100000078";
        core.register(fitting);
        core.register(foreign);

        onboarding(fitting, "completed");
        await().until(() -> isServed(fitting));
        JsonNode asking = onboarding(foreign, "running");
        assertThat(asking.at("/waiting/question").asText()).contains(foreign + " does not fit site berlin");
        assertThat(isServed(foreign)).isFalse();

        clients.rest("POST", url(asking) + "/approval", "{\"approved\": true}", "");

        assertThat(end(asking).path("status").asText()).isEqualTo("completed");
        await().until(() -> isServed(foreign));
    }

    @Test
    void aSliceIsReadyWhenEveryBackendOfTheSiteHasIt() {
        core.failNextWrites(1000, 503);
        JsonNode started = start("slice-from-template", """
                {"target":"acme","site":"berlin","name":"gate","template":"video-slice","values":{"upf":"upf-video","sd":"010204"}}""");
        await().until(() -> get(url(started)).at("/waiting/for").asText().contains("the backends to confirm"));
        assertThat(core.object(Kind.NETWORK_SLICE, "gate")).isEmpty();

        core.behave();

        JsonNode ready = end(started);
        assertThat(ready.at("/output/ready").asBoolean()).as("%s", ready).isTrue();
        assertThat(core.object(Kind.NETWORK_SLICE, "gate")).isPresent();
        JsonNode twin = end(start("slice-from-template", """
                {"target":"acme","site":"berlin","name":"twin","template":"video-slice","values":{"sd":"10203"}}"""));
        assertThat(twin.at("/error/detail").asText()).as("%s", twin).contains("the slice video has them");
        JsonNode full = end(start("slice-from-template", """
                {"target":"acme","site":"berlin","name":"more","template":"video-slice","values":{"mbr":{"uplink":"700000000"}}}"""));
        assertThat(full.at("/error/title").asText()).isEqualTo("The site has no capacity for it");
    }

    private static JsonNode rollOut() {
        ObjectNode input = JSON.createObjectNode();
        ArrayNode places = input.putArray("places");
        for (int i = 0; i < SITES; i++) {
            places.addObject().put("target", "acme").put("path", "/site[site-id=small-" + i + "]");
        }
        input.putObject("value").put("description", "rolled out");
        input.putObject("health")
                .put("path", "/device[device-id=camera]/state/connected")
                .put("condition", ". == \"Yes\"");
        return end(start("rolling-change", input.toString()));
    }

    private static long changed() {
        return IntStream.range(0, SITES)
                .filter(i ->
                        clients.get("acme", "/site[site-id=small-" + i + "]").contains("rolled out"))
                .count();
    }

    @Test
    void aChangeGoesOutInWavesAndIsTakenBackWhenACameraOfTheLastOneIsAway() {
        otherCore.leave(imsi(7));
        JsonNode taken = rollOut();

        assertThat(taken.path("status").asText()).as("%s", taken).isEqualTo("compensated");
        assertThat(taken.at("/error/detail").asText()).contains("did not hold");
        assertThat(changed()).isZero();

        otherCore.connect(imsi(7), "10.9.0.8");
        JsonNode done = rollOut();

        assertThat(done.path("status").asText()).as("%s", done).isEqualTo("completed");
        assertThat(done.at("/output/waves").asInt()).isEqualTo(3);
        assertThat(changed()).isEqualTo(SITES);
    }
}
