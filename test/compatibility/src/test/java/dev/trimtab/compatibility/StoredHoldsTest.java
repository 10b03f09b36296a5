package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.runtime.CloseStack;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.net.Ports;
import dev.trimtab.fixtures.net.Relay;
import dev.trimtab.fixtures.netconf.HomeCall;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.SimulatedProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code record-delivery.sh} has left still works. The tests share a server, and each has its own target. */
@Tag("integration")
@SuppressWarnings("NullAway.Init") // open() sets the static fields
class StoredHoldsTest {
    private static final Release RELEASE = Release.VERSION_0_6_0;
    private static final CloseStack PARTS = new CloseStack();

    private static Path folder;
    private static SimulatedDevice device;
    private static CurrentServer server;
    private static int callHomePort;

    /** One device stands for both recorded ones. It has what a colleague had configured there. */
    @BeforeAll
    static void open(@TempDir Path temporary) throws IOException {
        folder = RELEASE.unpackStored(temporary);
        device = PARTS.keep(NetDevice.start());
        for (String target : List.of("returned", "managed", "unimported", "watched")) {
            device.configure(target, "/net", "{\"note\": \"theirs\"}");
        }
        // With the value that another target has imported, it would pass for that target's device.
        device.configure("moved", "/net", "{\"note\": \"theirs, too\"}");
        device.configure("migrated", "/net", "{\"note\": \"theirs\", \"vlan\": [{\"id\": 7}]}");
        device.configure("remote", "/net", "{\"note\": \"through the proxy\"}");
        relay(19339, device.port());
        relay(19340, device.port());
        relay(
                19380,
                PARTS.keep(new SimulatedProxy(Map.of("10.0.0.1:9339", device.port())))
                        .url()
                        .getPort());
        callHomePort = Ports.freeBlock();
        server = PARTS.keep(new CurrentServer(
                folder.resolve("delivery"), Map.of("call-home-port", Integer.toString(callHomePort))));
    }

    @AfterAll
    static void close() {
        PARTS.close();
    }

    private static void relay(int recordedPort, int port) {
        PARTS.keep(Relay.from(new InetSocketAddress(RELEASE.backendHost(), recordedPort), port));
    }

    private static JsonNode state(String target) {
        return server.get("/api/v1/targets/" + target).path("state");
    }

    private static String atDevice(String target) {
        return device.configuration(target).orElse("");
    }

    @ParameterizedTest
    @CsvSource({
        "moved, its new address, theirs",
        "returned, the undo of its removal, theirs",
        "managed, the switch to managing it, theirs",
        "unimported, the undo of its import, theirs",
        "migrated, its migration, vlan"
    })
    void holdLastsUntilACorrection(String target, String event, String kept) {
        await().untilAsserted(() -> assertThat(state(target).toString()).contains("held since " + event));
        assertThat(atDevice(target)).contains(kept);

        server.send("POST", "/api/v1/targets/" + target + "/drift/correct", "");

        await().untilAsserted(() -> assertThat(atDevice(target)).doesNotContain(kept));
    }

    @Test
    void targetWithoutFilesIsStillNotRestored() {
        await().untilAsserted(() -> assertThat(state("unrestored").toString()).contains("trimtab git release"));
    }

    @Test
    void observedTargetIsImportedAndRefusesChanges() {
        await().untilAsserted(() ->
                assertThat(server.get("/net/v1.0.x/watched").toString()).contains("theirs"));

        assertThat(server.ask("PATCH", "/net/v1.0.x/watched/net", "{'note': 'ours'}")
                        .body()
                        .toString())
                .contains("observed");
    }

    @Test
    void waivedRuleIsNotChecked() {
        server.send("PUT", "/system/v1.0.x/system/system/targets/target/old", "{'model': 'net', 'version': '0.9.0'}");

        server.send("PATCH", "/net/v0.9.x/old", "{'net': {'alias': 'of no note'}}");

        assertThat(server.get("/system/v1.0.x/system/system/models").toString()).contains("any alias will do");
    }

    @Test
    void changeGoesThroughTheProxyWithItsLogin() {
        server.send("PATCH", "/net/v1.0.x/remote/net", "{'note': 'today'}");

        await().untilAsserted(() -> assertThat(atDevice("remote")).contains("today"));
    }

    @Test
    @Needs("netconfd")
    void adoptedCallerGetsChanges() throws Exception {
        try (var radio = RecordedBackends.startDevice(folder.resolve("backends"));
                HomeCall _ = new HomeCall(radio.port(), callHomePort);
                Ncclient client = radio.client()) {
            server.send("PATCH", "/radio/v1.0.x/caller/radio", "{'name': 'tower'}");

            await().untilAsserted(() ->
                    assertThat(client.read("running", "//radio/name")).containsExactly("tower"));
        }
    }

    @Test
    void openRequestToInstallIsWithdrawn() throws IOException {
        String installation = "/provisioning/v1.0.x/sites/site/berlin/device/node1/installation";
        assertThat(folder.resolve("delivery/installation.json")).content().contains("requested");
        String input = "{'mac-address': '00:00:5e:00:53:0b', 'fingerprint': '%s'}"
                .formatted(
                        Files.readString(folder.resolve("delivery/fingerprint")).strip());

        await().untilAsserted(() ->
                assertThat(server.get(installation).path("status").asText()).isEqualTo("overdue"));

        assertThat(server.ask("POST", installation + "/claim", input).body().toString())
                .contains("no open request");
    }
}
