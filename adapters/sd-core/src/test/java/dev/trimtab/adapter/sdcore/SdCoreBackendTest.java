package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The adapter's client against a core and a user plane of its own, over real HTTP. */
class SdCoreBackendTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final TargetId ACME = new TargetId("acme");
    private static final TargetId OTHER = new TargetId("other");
    private static final Duration SOON = Duration.ofMillis(20);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(30), 2, SOON, SOON, SOON, Duration.ofMinutes(5));
    private static final SdCoreSettings IMPATIENT =
            new SdCoreSettings(Duration.ofSeconds(1), 2, SOON, SOON, SOON, Duration.ofMinutes(5));

    private final SimulatedSdCore core = SimulatedSdCore.start();
    private final SimulatedSdCore userPlane = SimulatedSdCore.start();
    private final ObjectNode configuration = new TestEnterprise(core, userPlane).at("");

    private final Path folder;
    private ObjectsBackend backend;

    SdCoreBackendTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.backend = SdCoreAdapter.backend(SETTINGS, folder, CoreOptions.NONE);
    }

    @AfterEach
    void close() {
        backend.close();
        core.close();
        userPlane.close();
    }

    @Test
    void aConfigurationReachesTheCoreTheUserPlaneAndTheInventory() throws Exception {
        apply();

        assertThat(core.objects(Kind.DEVICE_GROUP)).containsOnlyKeys("cameras", "trucks");
        assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("fleet", "video");
        assertThat(core.objects(Kind.INVENTORY_UPF)).containsOnlyKeys("10.1.8.5", "upf-video.berlin.example");
        assertThat(userPlane.objects(Kind.USER_PLANE_SLICE)).containsOnlyKeys("video");
    }

    @Test
    void aConfigurationThatIsThereAlreadyCostsNoWrite() throws Exception {
        apply();
        int writes = core.writes() + userPlane.writes();

        apply();

        assertThat(core.writes() + userPlane.writes()).isEqualTo(writes);
    }

    @Test
    void aChangeSendsWhatChangedAndNothingElse() throws Exception {
        apply();
        int writes = core.writes();

        at("/onf-site:site/0/ip-domain/0").put("dnn", "pictures");
        apply();

        assertThat(core.writes()).isEqualTo(writes + 1);
        assertThat(core.object(Kind.DEVICE_GROUP, "cameras")
                        .orElseThrow()
                        .at("/ip-domains/0/dnn")
                        .asText())
                .isEqualTo("pictures");
    }

    @Test
    void whatIsNotWantedAnyMoreIsDeletedAndTheWorkOfOthersStays() throws Exception {
        apply();
        core.tamper(Kind.DEVICE_GROUP, "by-hand", JSON.createObjectNode().put("group-name", "by-hand"));

        ((ArrayNode) configuration.at("/onf-site:site/0/slice")).remove(0);
        apply();

        assertThat(core.objects(Kind.DEVICE_GROUP)).containsOnlyKeys("by-hand", "trucks");
        assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("fleet");
    }

    @Test
    void aDeleteOfWhatIsGoneAlreadyIsASuccess() throws Exception {
        apply();
        core.restartEmpty();

        configuration.removeAll();
        apply();

        assertThat(core.objects(Kind.NETWORK_SLICE)).isEmpty();
    }

    @Test
    void aRefusalCarriesTheWordsOfTheCoreAndIsTakenBack() throws Exception {
        apply();
        at("/onf-site:site/0/ip-domain/0").put("dnn", "pictures");
        at("/onf-site:site/0/sim-card/2").put("imsi", "208931"); // the core wants more digits

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::apply)
                .withMessageContaining("device group 'trucks'")
                .withMessageContaining("400: invalid imsi");
        assertThat(core.object(Kind.DEVICE_GROUP, "cameras")
                        .orElseThrow()
                        .at("/ip-domains/0/dnn")
                        .asText())
                .isEqualTo("video");
    }

    @Test
    void aRefusalLeavesWhatOthersMadeUnderTheSameNames() throws Exception {
        apply();
        Map<String, JsonNode> groups = core.objects(Kind.DEVICE_GROUP);
        Map<String, JsonNode> slices = core.objects(Kind.NETWORK_SLICE);
        forgetEverything();
        at("/onf-site:site/0/ip-domain/0").put("dnn", "pictures");
        at("/onf-site:site/0/sim-card/2").put("imsi", "208931"); // the core wants more digits

        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(this::apply);

        assertThat(core.objects(Kind.DEVICE_GROUP)).isEqualTo(groups);
        assertThat(core.objects(Kind.NETWORK_SLICE)).isEqualTo(slices);
    }

    @Test
    void aFailureInPassingIsTriedAgain() throws Exception {
        core.failNextWrites(1, 503);
        userPlane.resetNextWrites(1);

        apply();

        assertThat(core.objects(Kind.NETWORK_SLICE)).hasSize(2);
        assertThat(userPlane.objects(Kind.USER_PLANE_SLICE)).hasSize(1);
    }

    @Test
    void aCoreThatKeepsFailingIsUnavailable() {
        core.failNextWrites(1000, 500);

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(this::apply)
                .withMessageContaining("answered 500");
    }

    @Test
    void aCoreThatDoesNotAnswerGetsOneReadEachTimeAndNoWrite() throws Exception {
        beImpatient();
        await().ignoreExceptions().untilAsserted(this::apply);
        int reads = core.reads();
        int writes = core.writes();
        at("/onf-site:site/0/ip-domain/0").put("dnn", "pictures");
        core.delay(Duration.ofSeconds(2));
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
        assertThat(core.reads()).isEqualTo(reads + 1);

        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        assertThat(core.reads()).isEqualTo(reads + 2);
        assertThat(core.writes()).isEqualTo(writes);
    }

    @Test
    void aCoreThatIsTooSlowIsUnavailable() throws Exception {
        beImpatient();
        core.delay(Duration.ofSeconds(2));

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(this::apply)
                .withMessageContaining("does not answer");
    }

    @Test
    void whatOneBackendAcceptedIsNotSentAgainWhenTheOtherFollows() throws Exception {
        userPlane.stop();
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
        int writes = core.writes();
        assertThat(core.objects(Kind.NETWORK_SLICE)).hasSize(2);

        userPlane.resume();
        apply();

        assertThat(core.writes()).isEqualTo(writes);
        assertThat(userPlane.objects(Kind.USER_PLANE_SLICE)).hasSize(1);
    }

    @Test
    void whatWasAcceptedInPartIsTakenBackWhenTheClientDoesNotReturn() throws Exception {
        reopen(SETTINGS.withSettleTime(Duration.ZERO), Map.of());
        userPlane.stop();

        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        await().untilAsserted(() -> assertThat(core.objects(Kind.NETWORK_SLICE)).isEmpty());
    }

    @Test
    void aCoreThatLostEverythingIsRepairedWithoutAClient() throws Exception {
        backend.resume(Map.of());
        apply();

        core.restartEmpty();
        userPlane.restartEmpty();

        await().untilAsserted(() -> {
            assertThat(core.objects(Kind.DEVICE_GROUP)).containsOnlyKeys("cameras", "trucks");
            assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("fleet", "video");
            assertThat(userPlane.objects(Kind.USER_PLANE_SLICE)).containsOnlyKeys("video");
        });
    }

    @Test
    void anObjectThatSomebodyChangedIsRepaired() throws Exception {
        backend.resume(Map.of());
        apply();
        var before = core.object(Kind.NETWORK_SLICE, "video").orElseThrow();

        core.tamper(Kind.NETWORK_SLICE, "video", ((ObjectNode) before.deepCopy()).put("site-info", "gone"));

        await().untilAsserted(() -> assertThat(
                        core.object(Kind.NETWORK_SLICE, "video").orElseThrow())
                .isEqualTo(before));
    }

    @Test
    void aRestartedAdapterKnowsWhatIsItsOwnToDelete() throws Exception {
        apply();

        reopen(SETTINGS, Map.of(ACME, new Configuration(configuration.deepCopy())));
        ((ArrayNode) configuration.at("/onf-site:site/0/slice")).remove(0);
        apply();

        assertThat(core.objects(Kind.NETWORK_SLICE)).containsOnlyKeys("fleet");
    }

    @Test
    void aRestartedAdapterRepairsWithoutAClient() throws Exception {
        apply();
        backend.close();
        core.restartEmpty();

        reopen(SETTINGS, Map.of(ACME, new Configuration(configuration.deepCopy())));

        await().untilAsserted(() -> assertThat(core.objects(Kind.NETWORK_SLICE)).hasSize(2));
    }

    @Test
    void anObjectOfAnotherEnterpriseIsNotTakenOver() throws Exception {
        apply();

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> backend.apply(OTHER, new Configuration(configuration.deepCopy())))
                .withMessageContaining("belongs to another target");
        assertThat(core.objects(Kind.NETWORK_SLICE)).hasSize(2);
    }

    private void apply() throws Exception {
        backend.apply(ACME, new Configuration(configuration.deepCopy()));
    }

    private void reopen(SdCoreSettings settings, Map<TargetId, Configuration> accepted) throws IOException {
        backend.close();
        backend = SdCoreAdapter.backend(settings, folder, CoreOptions.NONE);
        backend.resume(accepted);
    }

    /** The adapter's folder is lost, and with it the memory of what it made. */
    private void forgetEverything() throws IOException {
        backend.close();
        backend = SdCoreAdapter.backend(SETTINGS, folder.resolve("another"), CoreOptions.NONE);
    }

    private void beImpatient() throws Exception {
        backend.close();
        backend = SdCoreAdapter.backend(IMPATIENT, folder, CoreOptions.NONE);
    }

    private ObjectNode at(String pointer) {
        return (ObjectNode) configuration.at(pointer);
    }
}
