package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.device.Vendor;
import dev.trimtab.fixtures.device.VendorDevice;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The health and the ports of a router that was never imported are those of the router, and not those of its model. */
@Tag("integration")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start sets the fields
class DeviceHealthTest {
    private static final String YANG = """
        module box { yang-version 1.1; namespace "urn:box"; prefix b;
          container interfaces { list interface { key name; leaf name { type string; }
            leaf enabled { type boolean; default true; } leaf mtu { type uint16; default 1500; }
            leaf oper-status { config false; type string; } } }
          container bgp { list neighbor { key name; leaf name { type string; } leaf session { config false; type string; } } } }""";

    private static final String HINTS = """
        {"hint": [
          {"model": "box", "path": "/interfaces/interface", "health": [
            {"title": "up", "leaf": "oper-status", "value": "up", "tone": "good"},
            {"title": "switched off", "leaf": "enabled", "value": "false", "tone": "unused"},
            {"title": "down", "leaf": "oper-status", "value": "down", "tone": "bad"}]},
          {"model": "box", "path": "/bgp/neighbor", "alarm-on-loss": true, "health": [
            {"title": "up", "leaf": "session", "value": "up", "tone": "good"}]}]}""";

    private static final LoadedModel MODEL = LoadedModel.load(
            new ModelDescription(new ModelId("box", "1.0.0"), "", List.of(new YangSource("box.yang", YANG, true))));

    private AcmeServer server;
    private Clients clients;
    private SimulatedDevice device;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
        device = SimulatedDevice.start(MODEL, (_, configuration) -> state(configuration));
        ObjectNode upload = JsonNodeFactory.instance.objectNode();
        upload.withArrayProperty("source")
                .addObject()
                .put("file-name", "box.yang")
                .put("implemented", true)
                .put("text", YANG);
        send("PUT", "/api/v1/models/box/1.0.0", upload.toString());
        send("PATCH", "/api/v1/targets/system/data?path=/system/hints", HINTS);
    }

    @AfterAll
    void stop() {
        clients.close();
        server.close();
        device.close();
    }

    private static ObjectNode state(JsonNode configuration) {
        ObjectNode state = JsonNodeFactory.instance.objectNode();
        configuration
                .at("/box:interfaces/interface")
                .forEach(port -> state.withArray("/box:interfaces/interface")
                        .addObject()
                        .put("name", port.path("name").asText())
                        .put("oper-status", port.path("enabled").asBoolean(true) ? "up" : "down"));
        configuration
                .at("/box:bgp/neighbor")
                .forEach(peer -> state.withArray("/box:bgp/neighbor")
                        .addObject()
                        .put("name", peer.path("name").asText())
                        .put("session", "up"));
        return state;
    }

    @Test
    void portThatOnlyTheDeviceHasSwitchedOffIsShownSoAndIsNotDown() {
        device.configure("ports", "/interfaces/interface[name=eth1]", "{\"enabled\": false, \"mtu\": 9000}");
        device.configure("ports", "/interfaces/interface[name=eth2]", "{}");
        connect("ports", "");
        read("ports");

        await().untilAsserted(() -> assertThat(ports("ports")).contains("down", "9000", "false"));
        JsonNode target = send("GET", "/api/v1/targets?counts=true&selector=trimtab/name=ports", "");
        assertThat(target.findValuesAsText("ports-down")).containsExactly("0");
        assertThat(health("ports")).isEqualTo("healthy");
    }

    @Test
    void portOfADeviceWithoutAnArchiveHasNoDefaults() {
        device.configure("unread", "/interfaces/interface[name=eth1]/mtu", "9000");
        connect("unread", ", \"archive\": false");

        await().untilAsserted(() -> assertThat(ports("unread")).contains("eth1").doesNotContain("1500", "true"));
        send("PUT", "/api/v1/targets/unread/data?path=/interfaces/interface[name=eth1]/enabled", "true");
        String rows = "/api/v1/rows?selector=trimtab/name=unread&path=/interfaces/interface&fields=enabled,mtu";
        assertThat(send("GET", rows, "").at("/rows/0/values")).hasSize(2);
        assertThat(send("GET", rows + "&defaults=false", "").at("/rows/0/values"))
                .hasToString("{\"enabled\":\"true\"}");
    }

    @Test
    void onlyNeighbourThatIsDeletedAtTheConsoleIsLostAlthoughTheSamplesFallSilent() throws IOException {
        SimulatedDevice inside = SimulatedDevice.start(MODEL, (_, configuration) -> state(configuration));
        inside.configure(VendorDevice.TARGET, "/interfaces/interface[name=eth1]", "{}");
        inside.configure(VendorDevice.TARGET, "/bgp/neighbor[name=upstream]", "{}");
        try (var router = new VendorDevice(Vendor.EOS, MODEL, inside)) {
            connect("peer", router.port(), ", \"telemetry-interval\": 1");
            read("peer");
            await().until(() -> losses().path("working").asInt() == 1);
            assertThat(health("peer")).isEqualTo("healthy");

            inside.delete(VendorDevice.TARGET, "/bgp/neighbor[name=upstream]");
            read("peer");

            await().until(() -> health("peer").equals("degraded"));
            assertThat(losses().findValuesAsText("state")).containsExactly("gone");
        }
    }

    @Test
    void shelvedAlarmMakesNothingHealthy() {
        device.configure("shelved", "/interfaces/interface[name=eth1]/mtu", "1400");
        connect("shelved", "");
        read("shelved");
        device.delete("shelved", "/interfaces");
        read("shelved"); // the loss raises an alarm
        JsonNode alarm = await().until(
                        () -> send("GET", "/api/v1/alarms?target=shelved", "").findParents("type"),
                        all -> !all.isEmpty())
                .getFirst();

        send("POST", alarm.path("url").asText() + "/shelve", "{\"minutes\": 60}");

        assertThat(health("shelved")).isEqualTo("degraded");
        assertThat(send("GET", "/api/v1/overview?target=shelved", "").toString())
                .contains("degraded");
    }

    private JsonNode losses() {
        return send("GET", "/api/v1/targets/peer/losses", "");
    }

    private void connect(String name, String settings) {
        connect(name, device.port(), settings);
    }

    private void connect(String name, int port, String settings) {
        send("POST", "/api/v1/targets", """
            {"name": "%s", "model": "box", "version": "1.0.0",
             "connection": {"address": "127.0.0.1", "port": %d, "tls": false%s}}""".formatted(name, port, settings));
        await().until(() -> send("GET", "/api/v1/targets/" + name, "")
                .at("/state/sync")
                .asText()
                .equals("in-sync"));
    }

    private void read(String name) {
        await().until(
                        () -> clients.rest("GET", "/api/v1/targets/" + name + "/device?read=true", "", "")
                                .body(),
                        answer -> answer.has("checked") && !answer.has("problem"));
    }

    private String ports(String name) {
        return send("GET", "/api/v1/targets/" + name + "/data?device=true&path=/interfaces/interface", "")
                .toString();
    }

    private String health(String name) {
        return send("GET", "/api/v1/targets?counts=true&selector=trimtab/name=" + name, "")
                .at("/targets/0/health")
                .asText();
    }

    private JsonNode send(String method, String path, String body) {
        Clients.Answer answer = clients.rest(method, path.replace("[", "%5B").replace("]", "%5D"), body, "");
        assertThat(answer.status()).as("%s", answer).isBetween(200, 299);
        return answer.body();
    }
}
