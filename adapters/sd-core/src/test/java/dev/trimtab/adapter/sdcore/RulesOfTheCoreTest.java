package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.fixtures.sdcore.Version;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What real cores do that nobody would expect, and what becomes of an enterprise's subscribers all the same. */
class RulesOfTheCoreTest {
    private static final TargetId ACME = new TargetId("acme");
    private static final String CAMERA = "208930100000001";
    private static final String TRUCK = "208930100000003";
    private static final String SITE = "/onf-site:site/0";
    private static final String CAMERAS = SITE + "/device-group/0";
    private static final String TRUCKS = SITE + "/device-group/1";
    private static final String VIDEO = SITE + "/slice/0";
    private static final String FLEET = SITE + "/slice/1";
    private static final Duration SOON = Duration.ofMillis(20);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(2), 2, SOON, SOON, SOON, Duration.ofMinutes(5));

    private final SimulatedSdCore core = SimulatedSdCore.start();
    private final SimulatedSdCore userPlane = SimulatedSdCore.start();
    private final TestEnterprise enterprise = new TestEnterprise(core, userPlane);
    private final ObjectsBackend backend;

    RulesOfTheCoreTest(@TempDir Path folder) throws IOException {
        backend = SdCoreAdapter.backend(SETTINGS, folder, CoreOptions.NONE);
    }

    @AfterEach
    void close() {
        backend.close();
        core.close();
        userPlane.close();
    }

    @ParameterizedTest
    @CsvSource({CAMERAS + "," + TRUCKS + "," + CAMERA, TRUCKS + "," + CAMERAS + "," + TRUCK})
    void aDeviceThatMovesToAnotherGroupIsStillServed(String from, String to, String imsi) throws Exception {
        core.register(imsi);
        apply();
        assertServed(imsi);

        enterprise.move(from + "/device", 0, to + "/device");
        apply();

        assertServed(imsi);
    }

    @Test
    void devicesThatChangePlacesAreStillServed() throws Exception {
        core.register(CAMERA);
        core.register(TRUCK);
        apply();

        enterprise.move(CAMERAS + "/device", 0, TRUCKS + "/device");
        enterprise.move(TRUCKS + "/device", 0, CAMERAS + "/device");
        apply();

        assertServed(CAMERA);
        assertServed(TRUCK);
    }

    @ParameterizedTest
    @CsvSource({VIDEO + "," + FLEET + "," + CAMERA, FLEET + "," + VIDEO + "," + TRUCK})
    void aGroupThatMovesToAnotherSliceIsStillServed(String from, String to, String imsi) throws Exception {
        core.register(imsi);
        apply();

        enterprise.move(from + "/device-group", 0, to + "/device-group");
        apply();

        assertServed(imsi);
    }

    @Test
    void aGroupWhoseSliceIsDeletedIsStillServedByAnother() throws Exception {
        core.register(CAMERA);
        apply();

        enterprise.move(VIDEO + "/device-group", 0, FLEET + "/device-group");
        enterprise.list(SITE + "/slice").remove(0);
        apply();

        assertServed(CAMERA);
    }

    @Test
    void aMoveThatIsBrokenOffIsFinishedByTheNextCall() throws Exception {
        core.register(TRUCK);
        apply();
        enterprise.move(TRUCKS + "/device", 0, CAMERAS + "/device");
        core.failWritesAfter(2, 500); // both groups are written, the repetition is not

        assertThatExceptionOfType(dev.trimtab.adapter.kit.BackendUnavailableException.class)
                .isThrownBy(this::apply);
        core.behave();
        apply();

        assertServed(TRUCK);
    }

    @Test
    void aSubscriberWhoseSimKeysComeAfterTheGroupIsServed() throws Exception {
        backend.resume(Map.of());
        apply();

        core.register(CAMERA);

        await().untilAsserted(() -> assertServed(CAMERA));
        assertNothingIsWrittenAgain();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1000, 999_000, 1_000_000, 20_000_000, 1_000_000_000, 65_535_000_000_000L})
    void theNetworkFunctionsAreToldTheBitRateOfTheModel(long rate) throws Exception {
        core.register(CAMERA);
        enterprise.at(CAMERAS + "/mbr").put("uplink", Long.toString(rate));

        apply();

        String told = core.subscriber(CAMERA).orElseThrow().findPath("uplink").asText();
        assertThat(bitsPerSecond(told)).isEqualTo(rate);
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0 and 1000",
        "1500, 1000 and 2000",
        "2500000, 2000000 and 3000000",
        "1500000000, 1000000000 and 2000000000"
    })
    void aBitRateThatWouldNotArriveIsRefusedWithItsNeighbours(String rate, String neighbours) {
        enterprise.at(CAMERAS + "/mbr").put("uplink", rate);

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::apply)
                .withMessageContaining("/device-group[device-group-id=cameras]/mbr/uplink")
                .withMessageContaining("the nearest are " + neighbours);
    }

    @Test
    void anOldCoreGetsTheNetworkOfAGroupInItsOwnForm() throws Exception {
        core.run(Version.OLD);
        core.register(CAMERA);
        backend.resume(Map.of());

        apply();

        assertServed(CAMERA);
        assertThat(core.object(Kind.DEVICE_GROUP, "cameras")
                        .orElseThrow()
                        .at("/ip-domain-expanded/dnn")
                        .asText())
                .isEqualTo("video");
        assertNothingIsWrittenAgain();
    }

    @Test
    void twoSlicesOfOneUserPlaneAreLeftAloneOnceTheyAreThere() throws Exception {
        enterprise.at(FLEET).put("upf", "upf-video");
        backend.resume(Map.of());

        apply();

        assertNothingIsWrittenAgain();
    }

    private void apply() throws Exception {
        backend.apply(ACME, enterprise.configuration());
    }

    private void assertServed(String imsi) {
        assertThat(core.subscriber(imsi).orElseThrow().path("plmnID").asText()).isEqualTo("20893");
    }

    /** Lets several checks pass. */
    private void assertNothingIsWrittenAgain() {
        int reads = core.reads();
        await().until(() -> core.reads() > reads + 20);
        int writes = core.writes();
        await().until(() -> core.reads() > reads + 60);
        assertThat(core.writes()).isEqualTo(writes);
    }

    private static long bitsPerSecond(String told) {
        String[] parts = told.split(" ", 2);
        long unit = switch (parts[1]) {
            case "Gbps" -> 1_000_000_000;
            case "Mbps" -> 1_000_000;
            case "Kbps" -> 1000;
            default -> 1;
        };
        return Long.parseLong(parts[0]) * unit;
    }
}
