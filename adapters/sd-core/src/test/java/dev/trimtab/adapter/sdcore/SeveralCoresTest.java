package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.objects.ObjectsBackend;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An enterprise with a site at each of two cores, of which one gives trouble. */
@Tag("rare")
class SeveralCoresTest {
    private static final TargetId ACME = new TargetId("acme");
    private static final String BERLIN = "/onf-site:site/0";
    private static final Duration SOON = Duration.ofMillis(20);
    private static final SdCoreSettings SETTINGS =
            new SdCoreSettings(Duration.ofSeconds(1), 2, SOON, SOON, SOON, Duration.ofMinutes(5));

    private final SimulatedSdCore berlin = SimulatedSdCore.start();
    private final SimulatedSdCore lyon = SimulatedSdCore.start();
    private final SimulatedSdCore userPlane = SimulatedSdCore.start();
    private final TestEnterprise enterprise = new TestEnterprise(berlin, userPlane);
    private final String lyonSite = enterprise.addSite(lyon);
    private final Path folder;
    private ObjectsBackend backend;

    SeveralCoresTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.backend = SdCoreAdapter.backend(SETTINGS, folder, CoreOptions.NONE);
    }

    @BeforeEach
    void bothSitesAreServed() throws Exception {
        apply();
        assertThat(mtu(berlin)).isEqualTo(1492);
        assertThat(mtu(lyon)).isEqualTo(1492);
    }

    @AfterEach
    void close() {
        backend.close();
        berlin.close();
        lyon.close();
        userPlane.close();
    }

    @Test
    void aRefusalIsRepeatedOnlyIfNothingIsNewForTheCoreThatRefuses() {
        enterprise.at(lyonSite + "/device-group/0/mbr").put("uplink", "1500000000");
        assertThat(refusal().isRepeated()).isFalse();

        enterprise.at(BERLIN + "/ip-domain/0").put("mtu", 1300);
        assertThat(refusal().isRepeated()).isTrue();
        assertThat(mtu(berlin)).isEqualTo(1300);

        enterprise.at(lyonSite + "/ip-domain/0").put("mtu", 1300);
        assertThat(refusal().isRepeated()).isFalse();
    }

    private BackendRefusedException refusal() {
        return assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::apply)
                .actual();
    }

    @Test
    void aCoreThatRefusesKeepsNoOtherFromTheChange() throws Exception {
        lyon.failNextWrites(1, 422);
        changeMtu();

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::apply)
                .withMessageContaining(lyon.coreEndpoint())
                .withMessageNotContaining(berlin.coreEndpoint());

        backend.resume(Map.of());
        awaitChecks(berlin);
        awaitChecks(lyon);
        assertThat(mtu(berlin)).isEqualTo(1400);
        assertThat(mtu(lyon)).isEqualTo(1492);
    }

    @Test
    void aCoreThatIsDownKeepsNoOtherFromTheChangeAndGetsItWhenItIsBack() {
        backend.resume(Map.of());
        lyon.stop();
        changeMtu();

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(this::apply)
                .withMessageContaining(lyon.coreEndpoint());

        assertThat(mtu(berlin)).isEqualTo(1400);
        lyon.resume();
        await().untilAsserted(() -> assertThat(mtu(lyon)).isEqualTo(1400));
    }

    @Test
    void aCoreThatDoesNotAnswerDelaysNoOther() {
        berlin.delay(Duration.ofSeconds(2));
        changeMtu();
        var change = CompletableFuture.runAsync(() ->
                assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply));

        await().untilAsserted(() -> assertThat(mtu(lyon)).isEqualTo(1400));

        assertThat(change).isNotDone();
        change.join();
    }

    @Test
    void aCoreThatLostItsDataIsRepairedWhileAnotherIsDown() {
        backend.resume(Map.of());
        lyon.stop();
        changeMtu();
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        berlin.restartEmpty();

        await().untilAsserted(() -> {
            assertThat(berlin.objects(Kind.DEVICE_GROUP)).hasSize(2);
            assertThat(berlin.objects(Kind.NETWORK_SLICE)).hasSize(2);
        });
        assertThat(mtu(berlin)).isEqualTo(1400);
    }

    @Test
    void whatSdCoreHasNoWordsForAtOneSiteKeepsNoOtherFromTheChange() {
        changeMtu();
        enterprise.at(lyonSite + "/device-group/0/mbr").put("uplink", "1500000000");

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::apply)
                .withMessageContaining("/site[site-id=lyon]/device-group[device-group-id=cameras]/mbr/uplink");

        assertThat(mtu(berlin)).isEqualTo(1400);
        assertThat(mtu(lyon)).isEqualTo(1492);
    }

    @Test
    void aSiteWhoseCoreCannotBeToldStaysWhereItIsAndKeepsNoOtherFromTheChange() {
        changeMtu();
        enterprise.at(lyonSite + "/connectivity-service/core-5g").put("endpoint", "htp:/lyon");

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::apply)
                .withMessageContaining("/site[site-id=lyon]/connectivity-service/core-5g/endpoint");

        assertThat(mtu(berlin)).isEqualTo(1400);
        assertThat(lyon.objects(Kind.NETWORK_SLICE)).hasSize(2);
    }

    @Test
    void whatACoreAcceptedStaysWhenTheAdapterIsRestarted() throws Exception {
        Configuration before = enterprise.configuration();
        lyon.failNextWrites(1, 422);
        changeMtu();
        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(this::apply);

        reopen(before, Set.of());
        awaitChecks(berlin);

        assertThat(mtu(berlin)).isEqualTo(1400);
    }

    @Test
    void aRestartWritesNothingAgain() throws Exception {
        int writes = berlin.writes() + lyon.writes();

        reopen(enterprise.configuration(), Set.of());
        apply();
        awaitChecks(berlin);

        assertThat(berlin.writes() + lyon.writes()).isEqualTo(writes);
    }

    @Test
    void aSiteStaysAtItsOldCoreUntilTheNewOneHasIt() throws Exception {
        try (var next = SimulatedSdCore.start()) {
            next.stop();
            enterprise.serve(1, next);

            assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
            assertThat(lyon.objects(Kind.NETWORK_SLICE)).hasSize(2);

            next.resume();
            apply();
            assertThat(next.objects(Kind.NETWORK_SLICE)).hasSize(2);
            assertThat(lyon.objects(Kind.NETWORK_SLICE)).isEmpty();
            assertThat(lyon.objects(Kind.DEVICE_GROUP)).isEmpty();
        }
    }

    @Test
    void aSiteIsDeletedAtItsCoreWhileAnotherIsDown() {
        berlin.stop();
        changeMtu();
        enterprise.list("/onf-site:site").remove(1);

        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        assertThat(lyon.objects(Kind.NETWORK_SLICE)).isEmpty();
    }

    @Test
    void aCoreThatIsGoneForGoodIsForgottenWhenTheOperatorSaysSo() throws Exception {
        try (var next = SimulatedSdCore.start()) {
            lyon.stop();
            changeMtu();
            assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);
            enterprise.serve(1, next);

            assertThatExceptionOfType(BackendUnavailableException.class)
                    .isThrownBy(this::apply)
                    .withMessageContaining("--forget " + lyon.coreEndpoint());
            assertThat(next.objects(Kind.NETWORK_SLICE)).hasSize(2);

            reopen(enterprise.configuration(), Set.of(URI.create(lyon.coreEndpoint())));
            apply();
            reopen(enterprise.configuration(), Set.of());
            apply();
        }
    }

    @Test
    void aForgottenCoreThatAnswersIsClearedAllTheSame() throws Exception {
        enterprise.list("/onf-site:site").remove(1);
        reopen(enterprise.configuration(), Set.of(URI.create(lyon.coreEndpoint())));

        apply();

        assertThat(lyon.objects(Kind.NETWORK_SLICE)).isEmpty();
    }

    @Test
    void aForgottenCoreThatASiteNeedsIsStillWaitedFor() throws Exception {
        reopen(enterprise.configuration(), Set.of(URI.create(lyon.coreEndpoint())));
        lyon.stop();
        changeMtu();

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(this::apply)
                .withMessageNotContaining("--forget");
    }

    private void apply() throws Exception {
        backend.apply(ACME, enterprise.configuration());
    }

    private void reopen(Configuration accepted, Set<URI> forgotten) throws IOException {
        backend.close();
        backend =
                SdCoreAdapter.backend(SETTINGS, folder, new CoreOptions(forgotten, Optional.empty(), Optional.empty()));
        backend.resume(Map.of(ACME, accepted));
    }

    private void changeMtu() {
        enterprise.at(BERLIN + "/ip-domain/0").put("mtu", 1400);
        enterprise.at(lyonSite + "/ip-domain/0").put("mtu", 1400);
    }

    private static int mtu(SimulatedSdCore core) {
        return core.object(Kind.DEVICE_GROUP, "cameras")
                .orElseThrow()
                .findPath("mtu")
                .asInt();
    }

    private static void awaitChecks(SimulatedSdCore core) {
        int reads = core.reads();
        await().until(() -> core.reads() > reads + 20);
    }
}
