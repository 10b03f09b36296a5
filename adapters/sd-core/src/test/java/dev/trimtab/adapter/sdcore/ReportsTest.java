package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.fixtures.Followed;
import dev.trimtab.fixtures.GnmiTestClient;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.v1.StateOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the adapter tells of the subscribers of a core, which asks for a login. */
@Tag("rare")
class ReportsTest {
    private static final Duration SOON = Duration.ofMillis(50);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(2), 2, SOON, SOON, SOON, Duration.ofMinutes(5));
    private static final String CAMERA = "208930100000001";
    private static final String STRANGER = "208930100000099";
    private static final String CAMERA_STATE = "/site[site-id=berlin]/device[device-id=berlin-cam-1]/state";
    private static final String UNKNOWN = "/site[site-id=berlin]/unknown-subscriber[imsi=" + STRANGER + "]";

    private final SimulatedSdCore core = SimulatedSdCore.start();
    private final SimulatedSdCore userPlane = SimulatedSdCore.start();
    private final Path folder;
    private AdapterServer adapter;
    private GnmiTestClient client;
    private Followed site;

    ReportsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        core.requireLogin("trimtab", "secret");
        Files.writeString(
                folder.resolve("accounts.json"),
                "{\"http://127.0.0.1:" + core.port() + "\": {\"username\": \"trimtab\", \"password\": \"secret\"}}");
        start();
        client.replace("/", new TestEnterprise(core, userPlane).toString());
    }

    private void start() throws IOException {
        adapter = SdCoreAdapter.start(
                AdapterSettings.of("127.0.0.1", 0, folder),
                SETTINGS,
                new CoreOptions(Set.of(), Optional.of(folder.resolve("accounts.json")), Optional.empty()));
        client = new GnmiTestClient(adapter.port(), "acme");
        site = client.follow("/site", Mode.STREAM);
    }

    @AfterEach
    void close() {
        client.close();
        adapter.close();
        core.close();
        userPlane.close();
    }

    @Test
    void subscriptionMayLeaveOutTheConfiguration() {
        Followed state = client.follow("/site", Mode.STREAM, SetExtension.of(StateOnly.getDefaultInstance()));

        await().until(() -> site.isSynced()
                && state.isSynced()
                && state.leaves().keySet().stream().anyMatch(leaf -> leaf.endsWith("/readiness/ready")));
        await().untilAsserted(() -> assertThat(site.leaves().keySet()).anyMatch(leaf -> leaf.endsWith("/imsi")));
        assertThat(state.leaves().keySet()).noneMatch(leaf -> leaf.matches(".*/sim-card.*/imsi"));
    }

    @Test
    void aDeviceIsShownAsItConnectsAndLeaves() {
        core.register(CAMERA);
        awaitLeaf(CAMERA_STATE + "/connected", "\"No\"");

        core.connect(CAMERA, "10.250.0.1");
        awaitLeaf(CAMERA_STATE + "/connected", "\"Yes\"");
        assertThat(site.leaves()).containsEntry(CAMERA_STATE + "/ip-address", "\"10.250.0.1\"");
        assertThat(site.leaves()).containsKey(CAMERA_STATE + "/last-connected");

        core.idle(CAMERA);
        awaitLeaf(CAMERA_STATE + "/connected", "\"Idle\"");
        core.leave(CAMERA);
        awaitLeaf(CAMERA_STATE + "/connected", "\"No\"");
    }

    @Test
    void aDeviceWithoutACardIsNotConnected() {
        client.update("/site[site-id=berlin]/device[device-id=bare]", "{\"description\": \"no card\"}");

        awaitLeaf("/site[site-id=berlin]/device[device-id=bare]/state/connected", "\"No\"");
    }

    @Test
    void nobodyIsSaidToBeConnectedWhileTheCoreIsDown() {
        core.connect(STRANGER, "10.250.0.9");
        awaitLeaf(UNKNOWN + "/connected", "\"Yes\"");

        core.stop();

        await().untilAsserted(() -> assertThat(site.leaves()).doesNotContainKey(UNKNOWN + "/connected"));
        assertThat(site.leaves()).containsKey(UNKNOWN + "/first-seen");
    }

    @Test
    void anOddSubscriberHidesNoOther() {
        core.register("12345");
        core.connect(STRANGER, "");
        core.register(CAMERA);
        core.connect(CAMERA, "10.250.0.1");

        awaitLeaf(CAMERA_STATE + "/connected", "\"Yes\"");
        awaitLeaf(UNKNOWN + "/connected", "\"Yes\"");
    }

    @Test
    void aSubscriberWithoutADeviceIsListedUntilADeviceHasTheCard() {
        core.register(STRANGER);
        awaitLeaf(UNKNOWN + "/connected", "\"No\"");

        client.update("/site[site-id=berlin]/sim-card[sim-id=new]", "{\"imsi\": \"" + STRANGER + "\"}");
        client.update("/site[site-id=berlin]/device[device-id=new]", "{\"sim-card\": \"new\"}");

        await().untilAsserted(() -> assertThat(site.leaves().keySet()).noneMatch(leaf -> leaf.startsWith(UNKNOWN)));
        awaitLeaf("/site[site-id=berlin]/device[device-id=new]/state/connected", "\"No\"");
    }

    @Test
    void aSubscriberThatFitsNoSiteIsListedUnlessTheCoreServesOthersToo() {
        String foreign = "/site[site-id=berlin]/unknown-subscriber[imsi=999990100000099]/connected";
        core.register("999990100000099");
        awaitLeaf(foreign, "\"No\"");

        core.tamper(
                Kind.SUBSCRIBER,
                "imsi-999990200000001",
                JsonNodeFactory.instance
                        .objectNode()
                        .put("ueId", "imsi-999990200000001")
                        .put("plmnID", "99999"));

        await().untilAsserted(() -> assertThat(site.leaves()).doesNotContainKey(foreign));
    }

    @Test
    void aRestartedAdapterRemembersWhenItSawASubscriberFirst() throws IOException {
        core.register(STRANGER);
        awaitLeaf(UNKNOWN + "/connected", "\"No\"");
        String first = site.leaves().get(UNKNOWN + "/first-seen");
        client.close();
        adapter.close();

        start();

        awaitLeaf(UNKNOWN + "/first-seen", String.valueOf(first));
    }

    @Test
    void theAdapterLogsInAgainWhenItsLoginHasExpired() {
        core.expireLogin();

        client.update("/site[site-id=berlin]/ip-domain[ip-domain-id=cameras]/mtu", "1400");

        assertThat(core.object(Kind.DEVICE_GROUP, "cameras")
                        .orElseThrow()
                        .findPath("mtu")
                        .asInt())
                .isEqualTo(1400);
    }

    private void awaitLeaf(String path, String value) {
        await().untilAsserted(() -> assertThat(site.leaves()).containsEntry(path, value));
    }
}
