package dev.trimtab.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code record-features.sh} has left still works. The tests of one source share a server, and each changes its own part. */
@ParameterizedClass(name = "{0}, {1}")
@CsvSource({
    "VERSION_0_4_0, FOLDER",
    "VERSION_0_4_0, BACKUP",
    "VERSION_0_4_0, MEMBER",
    "FORMAT_5, FOLDER",
    "FORMAT_6, FOLDER",
    "VERSION_0_5_0, FOLDER",
    "VERSION_0_6_0, FOLDER",
    "VERSION_0_7_0, FOLDER",
    "VERSION_0_8_0, FOLDER",
    "FORMAT_8, FOLDER",
    "VERSION_0_9_0, FOLDER",
    "FORMAT_9, FOLDER"
})
@SuppressWarnings("NullAway.Init") // open() sets the static fields
@Needs("netconfd")
class StoredFeaturesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SYSTEM = "/system/v1.0.x/system/system/";
    private static final String INSTANCES = "/guest-net/v1.0.x/acme-guest-net/guest-net/";
    private static final String VLANS = "/net/v1.0.x/office/net/vlan/";

    private static Path folder;
    private static RecordedBackends backends;
    private static CurrentServer server;

    private final Release release;
    private final Source source;

    StoredFeaturesTest(Release release, Source source) {
        this.release = release;
        this.source = source;
    }

    @BeforeParameterizedClassInvocation
    static void open(Release release, Source source, @TempDir Path temporary) throws Exception {
        folder = release.unpackStored(temporary);
        backends = new RecordedBackends(release, folder);
        server = source.open(release, folder);
        await().untilAsserted(() -> server.get("/api/v1/ready"));
    }

    @AfterParameterizedClassInvocation
    static void close() {
        try (RecordedBackends _ = backends) {
            server.close();
        }
    }

    @Test
    void deletingAnInstanceRemovesItsOutputAndKeepsThePersonsShare() throws IOException {
        assertThat(server.ask("PATCH", VLANS + 850, "{'name': 'mine'}").status())
                .isEqualTo(409);
        assertThat(server.get(VLANS + 850)).isEqualTo(json("{'id': 850, 'name': 'lobby', 'mtu': 1400}"));

        server.send("DELETE", INSTANCES + "lobby", "");

        assertThat(server.get(VLANS + 850)).isEqualTo(json("{'id': 850, 'mtu': 1400}"));
    }

    @Test
    void newInstanceGetsTheNextValueOfThePool() throws IOException {
        server.send("PUT", INSTANCES + "roof", "{}");

        assertThat(server.get(INSTANCES + "yard").path("vlan").asInt()).isEqualTo(800);
        assertThat(server.get(VLANS + 801)).isEqualTo(json("{'id': 801, 'name': 'roof', 'mtu': 1400}"));
    }

    @Test
    void overrideEndsAndTheValueOfTheServiceComesBack() {
        await().untilAsserted(() ->
                assertThat(server.get(VLANS + 800).path("name").asText()).isEqualTo("yard"));

        assertThat(server.get("/api/v1/transactions").toString()).contains("their override has ended");
        assertThat(server.ask("PATCH", VLANS + 800, "{'name': 'mine'}").status())
                .isEqualTo(409);
    }

    @Test
    void loopIsStillPausedAndKeepsItsGuardRailsWhenItIsResumed() {
        String token = server.send("POST", "/api/v1/service-accounts/tuner/tokens", "{'name': 'today'}")
                .required("token")
                .asText();
        assertThat(tune(token, 1600).body().path("reason").asText()).isEqualTo("paused");

        server.send("DELETE", SYSTEM + "loops/loop/tuner/mode", "");

        assertThat(tune(token, 2001).body().path("reason").asText()).isEqualTo("range");
        assertThat(tune(token, 2000).status()).isEqualTo(200);
    }

    private static Clients.Answer tune(String token, int mtu) {
        return server.clients().restWithToken(token, "PATCH", "/net/v1.0.x/plant/net/vlan/1", "{\"mtu\": " + mtu + "}");
    }

    @Test
    void pendingCommitIsUndoneAndItsTargetIsUnlocked() {
        String radio = "/radio/v1.0.x/radio/radio?content=config";

        await().untilAsserted(() ->
                assertThat(server.get(radio).path("power").asInt()).isEqualTo(10));

        server.send("PATCH", "/radio/v1.0.x/radio/radio", "{'name': 'tower'}");
    }

    @Test
    void deviceGetsTheUndoWithTheStoredCredentials() throws IOException {
        awaitUndoAtTheDevice();
    }

    private static void awaitUndoAtTheDevice() throws IOException {
        try (Ncclient device = backends.device().client()) {
            await().untilAsserted(() ->
                    assertThat(device.read("running", "//radio/power")).containsExactly("10"));
        }
    }

    @Test
    void undoOfAStoredImportLeavesTheDeviceAlone() throws IOException {
        assumeTrue(release.compareTo(Release.VERSION_0_5_0) >= 0, "earlier recordings have no import");
        awaitUndoAtTheDevice();
        JsonNode imported =
                find(expected("transactions").required("transactions"), "comment", "imported from the backend");
        assertThat(server.get("/api/v1/transactions/" + imported.required("transaction"))
                        .findValuesAsText("imported"))
                .containsExactly("true");

        JsonNode undo =
                server.send("POST", "/api/v1/transactions/" + imported.required("transaction") + "/rollback", "");

        await().untilAsserted(() -> assertThat(server.get("/api/v1/transactions/" + undo.required("transaction"))
                        .findValuesAsText("status"))
                .contains("applied"));
        try (Ncclient device = backends.device().client()) {
            assertThat(device.read("running", "//radio/power")).containsExactly("10");
        }
    }

    /** An undo uninstalls only what the ledger has as created. After a restore the ledger is void, and the release is adopted. */
    @Test
    void releaseInTheLedgerIsUninstalled() throws IOException {
        await().untilAsserted(
                        () -> assertThat(server.get("/api/v1/targets/edge").findValuesAsText("sync"))
                                .contains("in-sync"));
        assertThat(backends.runningReleases()).containsOnlyKeys("apps/web");

        if (source == Source.BACKUP) {
            server.send("DELETE", "/lifecycle/v1.0.x/edge/deployment/hello?allow-effects=uninstall", "");
        } else {
            JsonNode install = find(expected("transactions").required("transactions"), "comment", "install hello");
            server.send(
                    "POST",
                    "/api/v1/transactions/" + install.required("transaction") + "/rollback?allow-effects=uninstall",
                    "");
        }

        await().untilAsserted(() -> assertThat(backends.runningReleases()).isEmpty());
    }

    @Test
    void keysOfASimCardReachACoreThatHasLostThem() {
        await().untilAsserted(() -> assertThat(
                        backends.core().subscriber("208930010000001").toString())
                .contains("000102030405060708090a0b0c0d0e0f", "f0e0d0c0b0a090807060504030201000"));
    }

    /** A request expires after a week, so no test can approve it. */
    @Test
    void requestKeepsItsDifferenceAndItsRuleStillHolds() throws IOException {
        JsonNode recorded = expected("request");

        JsonNode request =
                server.get("/api/v1/change-requests/" + recorded.required("id").asText());

        assertThat(request.path("status").asText()).isIn("waiting", "expired");
        assertThat(request.path("expires")).isEqualTo(recorded.required("expires"));
        assertThat(request.at("/changes/0/edits/0/after")).isEqualTo(json("{'net:note': 'asked for'}"));
        assertThat(server.ask("PATCH", "/net/v1.0.x/vault", "{'net': {'note': 'asked for'}}")
                        .body()
                        .toString())
                .contains("approval-required");
    }

    @Test
    void alarmStaysAcknowledgedAndClearsWithItsCause() {
        await().until(() -> server.get("/api/v1/alarms").path("fresh").asBoolean());
        JsonNode alarm = find(server.get("/api/v1/alarms").required("alarms"), "type", "setting-without-effect");
        assertThat(alarm.path("operatorState").asText()).isEqualTo("ack");
        assertThat(alarm.path("note").asText()).isEqualTo("I am on it");

        server.send("DELETE", SYSTEM + "alarms/shelf/typo", "");

        await().untilAsserted(() -> assertThat(server.get("/api/v1/alarms").findValuesAsText("type"))
                .doesNotContain("setting-without-effect"));
    }

    private static JsonNode find(JsonNode list, String member, String value) {
        return list.valueStream()
                .filter(one -> one.path(member).asText().equals(value))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + member + " is " + value + " in " + list));
    }

    private static JsonNode expected(String name) throws IOException {
        return JSON.readTree(folder.resolve("expected/" + name + ".json").toFile());
    }

    private static JsonNode json(String text) throws IOException {
        return JSON.readTree(text.replace('\'', '"'));
    }
}
