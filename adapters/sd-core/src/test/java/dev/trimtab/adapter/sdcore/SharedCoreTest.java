package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Journal;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a core and a user plane keep only once, a slow core, and a target that leaves its core. */
@Tag("rare")
class SharedCoreTest {
    private static final TargetId ACME = new TargetId("acme");
    private static final TargetId OTHER = new TargetId("other");
    private static final String BERLIN = "/onf-site:site/0";
    private static final Duration SOON = Duration.ofMillis(20);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(2), 2, SOON, SOON, Duration.ofMinutes(5), Duration.ofMinutes(5));

    private final SimulatedSdCore core = SimulatedSdCore.start();
    private final SimulatedSdCore userPlane = SimulatedSdCore.start();
    private final TestEnterprise enterprise = new TestEnterprise(core, userPlane);
    private final Path folder;
    private ObjectsBackend backend;

    SharedCoreTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.backend = SdCoreAdapter.backend(SETTINGS, folder, CoreOptions.NONE);
    }

    @AfterEach
    void close() {
        backend.close();
        core.close();
        userPlane.close();
    }

    /** Leaves a site one slice, {@code voice}, without groups, and gives its first cell the tracking area 77. */
    private static void makeNeighbour(TestEnterprise of, String site) {
        of.list(site + "/slice").remove(1);
        of.at(site + "/slice/0").put("slice-id", "voice").put("sd", "ff").remove("device-group");
        of.at(site + "/small-cell/0").put("tac", "4d");
    }

    private JsonNode siteInfo(String slice) {
        return core.object(Kind.NETWORK_SLICE, slice).orElseThrow().path("site-info");
    }

    private List<Integer> areas(String slice) {
        return siteInfo(slice).findValues("tac").stream().map(JsonNode::asInt).toList();
    }

    private List<Remark> differences() {
        return backend.remarks(ACME).stream()
                .filter(remark -> remark.status() == Remark.Status.DIFFERS)
                .filter(remark -> remark.path().toString().matches(".*/slice.*/(upf|mbr/.*)"))
                .toList();
    }

    @Test
    void twoSitesWithOneCellIdKeepTheirTrackingAreas() throws Exception {
        backend.apply(ACME, enterprise.configuration());
        List<Integer> before = areas("video");
        makeNeighbour(enterprise, enterprise.addSite(core));

        backend.apply(ACME, enterprise.configuration());

        assertThat(areas("video")).isEqualTo(before).doesNotContain(77);
        assertThat(areas("voice")).contains(77);
    }

    @Test
    void twoTargetsWithOneCellIdKeepTheirTrackingAreas() throws Exception {
        backend.apply(ACME, enterprise.configuration());
        List<Integer> before = areas("video");
        makeNeighbour(enterprise, BERLIN);
        enterprise.at(BERLIN + "/upf/0").remove("config-endpoint");

        backend.apply(OTHER, enterprise.configuration());

        assertThat(areas("video")).isEqualTo(before).doesNotContain(77);
        assertThat(areas("voice")).contains(77);
    }

    @Test
    void aSecondPortOfOneUpfDoesNotOverwriteTheFirst() throws Exception {
        backend.apply(ACME, enterprise.configuration());
        JsonNode before = siteInfo("video").path("upf");
        String lyon = enterprise.addSite(core);
        makeNeighbour(enterprise, lyon);
        enterprise.at(lyon + "/slice/0").put("slice-id", "audio");
        enterprise.at(lyon + "/upf/0").put("port", 9999);

        backend.apply(ACME, enterprise.configuration());

        assertThat(siteInfo("video").path("upf")).isEqualTo(before);
        assertThat(differences())
                .extracting(remark -> remark.path().toString())
                .contains("/site[site-id=lyon]/slice[slice-id=audio]/upf");
    }

    @Test
    void slicesOfOneUserPlaneAreLimitedTogetherAndNoneBelowItsRate() throws Exception {
        enterprise
                .at(BERLIN + "/slice/1")
                .set("upf", enterprise.at(BERLIN + "/slice/0").get("upf"));
        enterprise.at(BERLIN + "/slice/0/mbr").put("uplink", "1000").put("downlink", "5000");
        enterprise.at(BERLIN + "/slice/1/mbr").put("uplink", "200").remove("downlink");

        backend.apply(ACME, enterprise.configuration());

        assertThat(userPlane.sliceMeter().orElseThrow().path("uplinkMBR").asLong())
                .isEqualTo(1200);
        assertThat(userPlane.sliceMeter().orElseThrow().has("downlinkMBR")).isFalse();
        assertThat(differences())
                .extracting(Remark::enforced)
                .containsExactlyInAnyOrder(
                        "1200 bit/s for 2 slices together", "1200 bit/s for 2 slices together", "no limit");

        enterprise.list(BERLIN + "/slice").remove(1);
        backend.apply(ACME, enterprise.configuration());

        assertThat(userPlane.sliceMeter().orElseThrow().path("uplinkMBR").asLong())
                .isEqualTo(1000);
        assertThat(differences()).isEmpty();
    }

    @Test
    void aSecondTargetDoesNotGetTheMeterOfAUserPlane() throws Exception {
        backend.apply(ACME, enterprise.configuration());
        makeNeighbour(enterprise, BERLIN);

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> backend.apply(OTHER, enterprise.configuration()))
                .withMessageContaining("another target sets the one slice meter");
        assertThat(userPlane.objects(Kind.USER_PLANE_SLICE)).containsOnlyKeys("video");
    }

    @Test
    void targetsThatShareAUserPlaneAlreadyGoOnWithoutALimit() throws Exception {
        backend.apply(ACME, enterprise.configuration());
        backend.close();
        // The ledger of a second target, as an adapter wrote it that let two targets share a meter.
        var journal = new Journal(folder.resolve("ledgers/other.ledger"));
        journal.write("[]", () -> """
                [{"kind": "user plane slice", "endpoint": "%s", "name": "voice", "system": "%s", "origin": "/", "settled": {}}]\
                """.formatted(userPlane.userPlaneEndpoint(), core.coreEndpoint()));
        backend = SdCoreAdapter.backend(SETTINGS, folder, CoreOptions.NONE);

        backend.apply(ACME, enterprise.configuration());

        assertThat(userPlane.sliceMeter().orElseThrow().has("uplinkMBR")).isFalse();
        assertThat(differences()).extracting(Remark::enforced).containsOnly("no limit");
    }

    @Test
    void aGroupThatTakesLongerThanTheRequestTimeoutIsSentOnce() throws Exception {
        backend.close();
        backend = SdCoreAdapter.backend(
                SETTINGS.withTimeouts(Duration.ofSeconds(2), Duration.ofMinutes(1)), folder, CoreOptions.NONE);
        backend.apply(ACME, enterprise.configuration());
        int members = core.object(Kind.DEVICE_GROUP, "cameras")
                .orElseThrow()
                .path("imsis")
                .size();
        core.provisionIn(Duration.ofMillis(2200).dividedBy(members));
        enterprise.at(BERLIN + "/ip-domain/0").put("mtu", 1400);

        backend.apply(ACME, enterprise.configuration());

        assertThat(core.accepted(Kind.DEVICE_GROUP, "cameras")).hasSize(2);
    }

    @Test
    void theObjectsOfAReleasedTargetStayAndAnotherTargetGetsThem() throws Exception {
        backend.apply(ACME, enterprise.configuration());
        int writes = core.writes();

        backend.release(ACME);
        backend.close();
        backend = SdCoreAdapter.backend(SETTINGS, folder, CoreOptions.NONE);
        backend.apply(ACME, new Configuration(JsonNodeFactory.instance.objectNode()));

        assertThat(core.writes()).isEqualTo(writes);
        backend.apply(OTHER, enterprise.configuration());
        assertThat(core.objects(Kind.NETWORK_SLICE)).hasSize(2);
    }
}
