package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.fixtures.GnmiTestClient;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From gNMI on a real channel to a core and a user plane over real HTTP. */
class SdCoreOverGnmiTest {
    private static final Duration SOON = Duration.ofMillis(50);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(2), 2, SOON, SOON, SOON, Duration.ofMinutes(5));

    private final SimulatedSdCore core = SimulatedSdCore.start();
    private final SimulatedSdCore userPlane = SimulatedSdCore.start();
    private final String enterprise = new TestEnterprise(core, userPlane).toString();
    private final Path folder;
    private AdapterServer adapter;
    private final GnmiTestClient client;

    SdCoreOverGnmiTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.adapter = SdCoreAdapter.start(AdapterSettings.of("127.0.0.1", 0, folder), SETTINGS);
        this.client = new GnmiTestClient(adapter.port(), "acme");
    }

    @AfterEach
    void close() {
        client.close();
        adapter.close();
        core.close();
        userPlane.close();
    }

    @Test
    void anEnterpriseReachesTheCoreAndTheUserPlane() {
        client.replace("/", enterprise);

        assertThat(core.objects(Kind.DEVICE_GROUP)).containsOnlyKeys("cameras", "trucks");
        assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("fleet", "video");
        assertThat(userPlane.objects(Kind.USER_PLANE_SLICE)).containsOnlyKeys("video");
    }

    @Test
    void aChangedLeafReachesTheCore() {
        client.replace("/", enterprise);

        client.update("/site[site-id=berlin]/ip-domain[ip-domain-id=cameras]/mtu", "1400");

        assertThat(core.object(Kind.DEVICE_GROUP, "cameras")
                        .orElseThrow()
                        .at("/ip-domains/0/mtu")
                        .asInt())
                .isEqualTo(1400);
    }

    @Test
    void aDeletedSliceIsDeletedInTheCoreWithItsGroups() {
        client.replace("/", enterprise);

        client.delete("/site[site-id=berlin]/slice[slice-id=video]");

        assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("fleet");
        assertThat(core.objects(Kind.DEVICE_GROUP)).containsOnlyKeys("trucks");
    }

    @Test
    void whatTheCoreRefusesIsAbortedWithItsWordsAndTheTreeIsAsBefore() {
        client.replace("/", enterprise);
        core.failNextWrites(1, 422);

        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> client.update("/site[site-id=berlin]/ip-domain[ip-domain-id=cameras]/mtu", "1400"))
                .satisfies(e -> {
                    assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.ABORTED);
                    assertThat(e.getStatus().getDescription()).contains("cameras", "422");
                });
        assertThat(client.get("/site[site-id=berlin]/ip-domain[ip-domain-id=cameras]/mtu"))
                .isEqualTo("1492");
    }

    @Test
    void whatCannotBeTranslatedIsAbortedWithItsPath() {
        client.replace("/", enterprise);

        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> client.update(
                        "/site[site-id=berlin]/device-group[device-group-id=cameras]/mbr/uplink",
                        "\"18446744073709551615\""))
                .satisfies(e -> assertThat(e.getStatus().getDescription())
                        .contains("/site[site-id=berlin]/device-group[device-group-id=cameras]/mbr/uplink"));
    }

    @Test
    void oneBackendOutOfReachIsUnavailableAndTheSameRequestSucceedsLater() {
        userPlane.stop();
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> client.replace("/", enterprise))
                .satisfies(e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));

        userPlane.resume();
        client.replace("/", enterprise);

        assertThat(userPlane.objects(Kind.USER_PLANE_SLICE)).containsOnlyKeys("video");
    }

    @Test
    void aRestartedAdapterGoesOnFromWhatWasAccepted() throws IOException {
        client.replace("/", enterprise);
        int port = adapter.port();
        adapter.close();
        core.restartEmpty();

        adapter = SdCoreAdapter.start(AdapterSettings.of("127.0.0.1", port, folder), SETTINGS);

        await().untilAsserted(() -> assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("fleet", "video"));
        assertThat(client.get("/site[site-id=berlin]/slice[slice-id=video]/sd")).isEqualTo("\"010203\"");
    }

    @Test
    void aCoreThatLostItsDataIsRepairedWithNoClientDoingAnything() {
        client.replace("/", enterprise);

        core.restartEmpty();

        await().untilAsserted(() -> {
            assertThat(core.objects(Kind.DEVICE_GROUP)).containsOnlyKeys("cameras", "trucks");
            assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("fleet", "video");
        });
    }
}
