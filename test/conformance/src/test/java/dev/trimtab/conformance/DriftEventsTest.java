package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.DeviceModel;
import dev.trimtab.fixtures.netconf.Habit;
import dev.trimtab.fixtures.netconf.SimulatedDevice;
import dev.trimtab.fixtures.netconf.Vendor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A device's events show its drift, with the author. The timer's interval is a week, so it finds nothing here. */
@SuppressWarnings("NullAway.Init") // each test starts its device
@Tag("integration")
class DriftEventsTest {
    private static final String WEEKLY = ",'drift-interval':604800";
    private static final String REPORT = ",'drift':'report'";
    private static final String ALICE = "the device names the author alice from 192.0.2.1";

    private static AcmeServer server;
    private static Clients clients;

    private SimulatedDevice device;
    private RouterTarget target;

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = AcmeServer.startEmpty(folder);
        clients = server.clients();
        RouterTarget.addModel(clients);
    }

    @AfterAll
    static void stopServer() {
        clients.close();
        server.close();
    }

    @AfterEach
    void stopDevice() throws IOException {
        target.close();
        if (device != null) {
            device.close();
        }
    }

    @Test
    void unsavedEditOfAColleagueIsSavedOnlyOnRequestOrByThem() throws IOException {
        manage(REPORT, Habit.NOTIFICATIONS, Habit.INTERLEAVE);
        awaitState("\"drift-detection\":\"events\"");
        rename("experiment");
        awaitState("drifted");

        JsonNode change = setZone("UTC");

        assertThat(change.toString()).contains("applied", "somebody else has edited", target.name() + "]/save");
        assertThat(device.read("startup", "//host-name | //zone")).doesNotContain("experiment", "UTC");
        target.awaitWords("/api/v1/alarms", "backend-not-saved");

        target.send("POST", "/system/v1.0.x/system/system/targets/target/" + target.name() + "/save", "{}");
        assertThat(device.read("startup", "//host-name | //zone")).contains("experiment", "UTC");
        setZone("CET");
        assertThat(device.read("startup", "//zone")).containsExactly("CET");

        rename("kept");
        target.awaitWords(target.entry() + "/drift", "kept");
        device.ask("<copy-config><target><startup/></target><source><running/></source></copy-config>");
        setZone("EET");
        assertThat(device.read("startup", "//zone")).containsExactly("EET");
    }

    @Test
    void unsavedEditThatOnlyTheArchiveHasSeenIsNotSaved() throws IOException {
        manage(REPORT);
        target.awaitWords("/api/v1/targets/" + target.name() + "/device?read=true", "checked");
        device.configure("<clock><zone>experiment</zone></clock>");
        target.awaitWords("/api/v1/targets/" + target.name() + "/device?read=true", "experiment");

        JsonNode change = clients.rest("PUT", target.url("/configuration"), "{\"host-name\":\"b\"}", "wait=60")
                .body();

        assertThat(change.toString()).contains("applied", "somebody else has edited");
        assertThat(device.read("startup", "//host-name | //zone")).containsExactly("a");
    }

    @Test
    void authorStandsInTheDriftTheAlarmAndTheAdoption() throws IOException {
        manage(REPORT, Habit.NOTIFICATIONS, Habit.INTERLEAVE);
        awaitState("\"drift-detection\":\"events\"");

        target.apply("PUT", "/clock", "{'zone':'UTC'}");
        rename("b");

        awaitState("drifted", ALICE + '"');
        target.awaitWords("/api/v1/alarms", target.name() + " differs from the configuration: 1 difference; " + ALICE);
        assertThat(target.send("GET", target.entry() + "/drift", "").at("/changed-by/authors"))
                .hasToString("[{\"user\":\"alice\",\"source\":\"192.0.2.1\"}]");
        JsonNode adoption = target.send("POST", target.entry() + "/drift/adopt", "");
        target.awaitWords(
                "/api/v1/transactions/" + adoption.path("transaction"), "taken over from the backend; " + ALICE);
    }

    @Test
    void archiveNamesTheAuthorOfAnEditThatTrimtabDoesNotManageAndTakesItBack() throws IOException {
        manage(REPORT, Habit.NOTIFICATIONS, Habit.INTERLEAVE);
        awaitState("\"drift-detection\":\"events\"");
        target.send("GET", target.entry() + "/drift", "");
        String before =
                target.send("GET", target.entry() + "/device", "").path("time").asText();

        device.configure(
                "<configuration><host-name>b</host-name></configuration><clock><zone>CET</zone></clock>",
                "alice",
                "192.0.2.1");
        awaitState("drifted", ALICE);
        target.send("GET", target.entry() + "/drift", "");

        JsonNode version = target.send("GET", target.entry() + "/versions", "").at("/versions/0");
        assertThat(version.path("authors")).hasToString("[{\"user\":\"alice\",\"source\":\"192.0.2.1\"}]");
        assertThat(version.path("device-edits").findValuesAsText("path")).contains("/clock/zone");
        target.send(
                "POST",
                "/api/v1/transactions",
                "{'go-back':{'target':'%s','at':'%s'}}".formatted(target.name(), before));
        target.awaitInSync();
        assertThat(device.read("running", "//host-name | //zone")).containsExactly("a");
    }

    @Test
    void observedDeviceIsImportedWithItsAuthor() throws IOException {
        start(",'observe-only':true", Habit.NOTIFICATIONS, Habit.INTERLEAVE);

        rename("b");

        target.awaitWords("/api/v1/transactions?target=" + target.name(), "observed at the device; " + ALICE + '"');
        target.awaitWords("/api/v1/history?kind=edit&principal=alice&target=" + target.name(), ALICE);
        assertThat(target.send("GET", target.url("/configuration"), "").toString())
                .contains("\"b\"");
    }

    @Test
    void firstConfigurationOfAnEmptyObservedDeviceHasItsAuthor() throws IOException {
        device = new SimulatedDevice(
                Vendor.STANDARD, Map.of("router", RouterTarget.yang()), Habit.NOTIFICATIONS, Habit.INTERLEAVE);
        target = RouterTarget.add(
                clients, device.credentials(device.port()), device.port(), ",'observe-only':true" + WEEKLY);
        awaitState("\"drift-detection\":\"events\"", "it shows nothing");

        rename("b");

        target.awaitWords("/api/v1/transactions?target=" + target.name(), "observed at the device; " + ALICE);
    }

    @Test
    void correctionIsAtOnceOnlyOnRequest() throws IOException {
        manage("", Habit.NOTIFICATIONS, Habit.INTERLEAVE);
        rename("b");
        awaitState("drifted", ALICE, "awaits-policy");
        assertThat(device.read("running", "//host-name")).containsExactly("b");
        assertThat(target.send("GET", "/api/v1/alarms", "").toString()).doesNotContain(target.name() + " differs");

        target.close();
        target = RouterTarget.add(
                clients, device.credentials(device.port()), device.port(), WEEKLY + ",'drift-events':'at-once'");
        target.apply("PUT", "/configuration", "{'host-name':'a'}");
        rename("c");

        await().until(() -> device.read("running", "//host-name").contains("a"));
    }

    @Test
    void changeWhileTheSubscriptionIsLostIsFoundWithoutAnAuthor() throws IOException {
        manage(REPORT, Habit.NOTIFICATIONS, Habit.INTERLEAVE);

        device.configure("<configuration><host-name>b</host-name></configuration>");
        device.dropSubscribers();

        awaitState("drifted", "the device names no author", "\"drift-detection\":\"events\"");
    }

    @Test
    void thirdSessionIsOpenedWhereASettingAsks() throws IOException {
        manage(REPORT + ",'netconf':{'notification-session':true}", Habit.NOTIFICATIONS);
        awaitState("\"drift-detection\":\"events\"");

        rename("b");

        awaitState("drifted", ALICE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "\"\" | INTERLEAVE | INTERLEAVE | the device has no notifications",
                "\"\" | NOTIFICATIONS | NOTIFICATIONS | connection/netconf/notification-session",
                ",'drift-events':'off' | NOTIFICATIONS | INTERLEAVE | connection/drift-events is off"
            })
    void targetSaysWhyItHasOnlyTheTimer(String settings, Habit one, Habit other, String reason) throws IOException {
        manage(settings, one, other);

        awaitState("\"drift-detection\":\"timer\"", reason);
        assertThat(device.operations()).doesNotContain("create-subscription");
    }

    @Test
    void junosIsNotSubscribedInItsSessionForReadsAlthoughItAnnouncesInterleave() throws IOException {
        device = new SimulatedDevice(
                Vendor.JUNOS, Map.of("router", RouterTarget.yang()), Habit.NOTIFICATIONS, Habit.INTERLEAVE);
        target = RouterTarget.add(clients, device.credentials(device.port()), device.port(), REPORT + WEEKLY);
        target.apply("PUT", "/configuration", "{'host-name':'a'}");

        awaitState("\"drift-detection\":\"timer\"", "connection/netconf/notification-session");
        assertThat(device.operations()).doesNotContain("create-subscription");
    }

    @Test
    void deviceThatDropsSubscribersIsStillRead() throws IOException {
        manage(REPORT, Habit.NOTIFICATIONS, Habit.INTERLEAVE, Habit.DROPS_SUBSCRIBERS);

        awaitState("the subscription to notifications has failed");
        rename("b");
        assertThat(target.send("GET", target.entry() + "/drift", "").path("edits"))
                .hasSize(1);
    }

    @Test
    void streamedValueShowsDriftAndItsEnd() throws IOException {
        try (var streaming = dev.trimtab.fixtures.device.SimulatedDevice.startSwitch()) {
            target = new RouterTarget(clients, "streaming");
            assertThat(clients.rest(
                                    "PUT",
                                    "/api/v1/models/switch/1.0.0",
                                    DeviceModel.ofSwitch().upload(),
                                    "")
                            .status())
                    .isBetween(200, 299);
            target.send(
                    "POST",
                    "/api/v1/targets",
                    "{'name':'streaming','model':'switch','version':'1.0.0','connection':{'address':'127.0.0.1','port':%d,'tls':false%s}}"
                            .formatted(streaming.port(), REPORT + WEEKLY));
            target.send("PUT", target.entry() + "/data?path=/system/hostname", "'a'");
            target.awaitInSync();
            awaitState("\"drift-detection\":\"events\"");

            streaming.configure("streaming", "/system/hostname", "\"b\"");
            awaitState("drifted", "the device names no author");
            streaming.configure("streaming", "/system/hostname", "\"a\"");
            target.awaitInSync();
        }
    }

    private void start(String settings, Habit... habits) throws IOException {
        device = new SimulatedDevice(Vendor.STANDARD, Map.of("router", RouterTarget.yang()), habits);
        device.configure("<configuration><location>roof</location></configuration>");
        target = RouterTarget.add(clients, device.credentials(device.port()), device.port(), settings + WEEKLY);
        target.awaitInSync();
    }

    private void manage(String settings, Habit... habits) throws IOException {
        start(settings, habits);
        target.apply("PUT", "/configuration", "{'host-name':'a'}");
    }

    /** Waits for the device's answer, whether or not it has drifted. */
    private JsonNode setZone(String zone) {
        return clients.rest("PUT", target.url("/clock"), "{\"zone\":\"" + zone + "\"}", "wait=60")
                .body();
    }

    private void rename(String name) {
        device.configure("<configuration><host-name>" + name + "</host-name></configuration>", "alice", "192.0.2.1");
    }

    private void awaitState(String... words) {
        target.awaitWords(target.entry(), words);
    }
}
