package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.fixtures.Followed;
import dev.trimtab.fixtures.GnmiTestClient;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.ModelData;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the adapter tells of the cores behind an enterprise with two sites. */
@Tag("rare")
class SystemsTest {
    private static final Duration SOON = Duration.ofMillis(50);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(2), 2, SOON, SOON, SOON, Duration.ofMinutes(5));
    private static final String MTU = "/site[site-id=lyon]/ip-domain[ip-domain-id=cameras]/mtu";

    private final SimulatedSdCore berlin = SimulatedSdCore.start();
    private final SimulatedSdCore lyon = SimulatedSdCore.start();
    private final SimulatedSdCore userPlane = SimulatedSdCore.start();
    private final TestEnterprise enterprise = new TestEnterprise(berlin, userPlane);
    private final AdapterServer adapter;
    private final GnmiTestClient client;
    private final Followed systems;

    SystemsTest(@TempDir Path folder) throws IOException {
        adapter = SdCoreAdapter.start(AdapterSettings.of("127.0.0.1", 0, folder), SETTINGS);
        client = new GnmiTestClient(adapter.port(), "acme");
        systems = client.follow("/trimtab-adapter:systems", Mode.STREAM);
        enterprise.addSite(lyon);
    }

    @AfterEach
    void close() {
        client.close();
        adapter.close();
        berlin.close();
        lyon.close();
        userPlane.close();
    }

    @Test
    void anAdapterNamesTheModuleOfItsSystems() {
        assertThat(client.stub()
                        .capabilities(CapabilityRequest.getDefaultInstance())
                        .getSupportedModelsList())
                .extracting(ModelData::getName)
                .contains("trimtab-adapter", "onf-site", "trimtab-subscribers");
    }

    @Test
    void aCoreIsInSyncWhenItAcceptedEverything() {
        client.replace("/", enterprise.toString());

        awaitStatus(berlin, "in-sync");
        awaitStatus(lyon, "in-sync");
        assertThat(client.get(path(lyon) + "/status")).isEqualTo("\"in-sync\"");
    }

    @Test
    void aCoreThatIsDownIsUnreachableUntilItIsBack() {
        client.replace("/", enterprise.toString());

        lyon.stop();

        awaitStatus(lyon, "unreachable");
        assertThat(systems.leaves().get(path(lyon) + "/reason")).contains("does not answer");
        assertThat(status(berlin)).isEqualTo("\"in-sync\"");
        lyon.resume();
        awaitStatus(lyon, "in-sync");
        assertThat(systems.leaves()).doesNotContainKey(path(lyon) + "/reason");
    }

    @Test
    void aRefusalCountsUntilTheCoreAcceptsAChange() {
        client.replace("/", enterprise.toString());
        lyon.failNextWrites(1, 422);
        assertThatExceptionOfType(StatusRuntimeException.class).isThrownBy(() -> client.update(MTU, "1400"));

        int reads = lyon.reads();
        await().until(() -> lyon.reads() > reads + 20);

        assertThat(status(lyon)).isEqualTo("\"refused\"");
        assertThat(systems.leaves().get(path(lyon) + "/reason")).contains("422");
        client.update(MTU, "1400");
        awaitStatus(lyon, "in-sync");
    }

    @Test
    void aCoreThatNoSiteNeedsAnyMoreIsLeftOut() {
        client.replace("/", enterprise.toString());
        awaitStatus(lyon, "in-sync");

        client.delete("/site[site-id=lyon]");

        await().untilAsserted(
                        () -> assertThat(systems.leaves().keySet()).noneMatch(leaf -> leaf.startsWith(path(lyon))));
        assertThat(status(berlin)).isEqualTo("\"in-sync\"");
    }

    @Test
    void aSubscriptionThatAsksOnceEndsWhenEverythingIsTold() {
        client.replace("/", enterprise.toString());

        Followed once = client.follow(path(lyon), Mode.ONCE);

        await().untilAsserted(() -> assertThat(once.end()).isEqualTo(Status.Code.OK));
        assertThat(once.isSynced()).isTrue();
        assertThat(once.leaves()).containsKeys(path(lyon) + "/status", path(lyon) + "/since");
    }

    private void awaitStatus(SimulatedSdCore core, String status) {
        await().untilAsserted(() -> assertThat(status(core)).isEqualTo('"' + status + '"'));
    }

    private String status(SimulatedSdCore core) {
        return systems.leaves().getOrDefault(path(core) + "/status", "none");
    }

    private static String path(SimulatedSdCore core) {
        return "/systems/system[name=" + core.coreEndpoint() + "]";
    }
}
