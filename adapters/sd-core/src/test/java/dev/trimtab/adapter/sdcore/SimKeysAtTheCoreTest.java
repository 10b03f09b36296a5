package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("rare")
class SimKeysAtTheCoreTest extends KeysFixture {

    @Test
    void aPhoneAttachesWithTheKeysOfItsCardAfterOneWriteOfItsGroup() throws BackendException {
        keys.put("op", OP).put("first-sqn", "000000001000").remove("opc");

        apply();

        assertThat(sqn()).isEqualTo(0x1000);
        assertAttaches();
        assertThat(core.accepted(Kind.DEVICE_GROUP, "hall-robots")).hasSize(1);
        assertThat(listed()).isEmpty();
    }

    @Test
    void aDeviceWhoseKeysNobodyHasIsListedUntilItGetsThem() throws BackendException {
        card.remove(SimCards.KEYS);
        apply();
        assertThat(listed()).containsExactly("not-sent /site[site-id=hall]/device[device-id=a]");

        card.set(SimCards.KEYS, keys);
        apply();

        assertThat(listed()).isEmpty();
        assertAttaches();
    }

    @Test
    void anotherEnterpriseGivesNoKeysToAMemberOfAGroup() throws BackendException {
        card.remove(SimCards.KEYS);
        apply();
        Works other = new Works("other").addSite("yard", 2, core);
        other.at("")
                .withArrayProperty("sim-card")
                .addObject()
                .put("sim-id", "x")
                .put("imsi", IMSI)
                .set(SimCards.KEYS, keys);

        assertThatThrownBy(() -> backend.apply(other.id, other.configuration()))
                .hasMessageContaining(IMSI + " is in a group of another target");
        assertThat(core.sequenceNumber(IMSI)).isEmpty();
    }

    @Test
    void anotherEnterpriseGivesNoServiceToASuspendedCardUntilItsOwnerLetsGo() throws BackendException {
        card.put(SimCards.STATUS, "suspended");
        apply();
        Works other = new Works("other").addSite("yard", 2, core);
        other.at("/sim-card/0").put("imsi", IMSI);

        assertThatThrownBy(() -> backend.apply(other.id, other.configuration()))
                .hasMessageContaining(IMSI + " has its keys at the core from another target");
        assertThat(attach()).isNotInstanceOf(Attachment.Session.class);

        card.put(SimCards.STATUS, "retired");
        apply();
        other.at("/sim-card/0").set(SimCards.KEYS, keys);
        backend.apply(other.id, other.configuration());
        assertAttaches();
    }

    @ParameterizedTest
    @ValueSource(strings = {"abel", "other"}) // the core is checked for the targets in the order of their names
    void ofKeysAndGroupThatWaitForTheCoreOnlyOneArrives(String name) {
        card.remove(SimCards.KEYS);
        Works other = new Works(name).addSite("yard", 2, core);
        other.at("")
                .withArrayProperty("sim-card")
                .addObject()
                .put("sim-id", "x")
                .put("imsi", IMSI)
                .set(SimCards.KEYS, keys);
        core.stop();
        assertThatThrownBy(this::apply).isInstanceOf(BackendUnavailableException.class);
        assertThatThrownBy(() -> backend.apply(other.id, other.configuration()))
                .isInstanceOf(BackendUnavailableException.class);

        core.resume();
        watch();

        await().until(() -> statuses.stream().anyMatch(status -> status.contains("so only that target may"))
                || attach() instanceof Attachment.Session);
        assertThat(attach()).isNotInstanceOf(Attachment.Session.class);
    }

    @Test
    void anotherAmfIsListed() throws BackendException {
        keys.put("amf", "8000");
        apply();
        assertThat(listed()).isEmpty();

        keys.put("amf", "9001");
        apply();

        assertThat(listed()).containsExactly("differs " + CARD + "/keys/amf");
    }

    @Test
    void aCoreThatLostItsDatabaseGetsTheKeysAgainAboveTheLastNumberAndIsNotInSyncBefore() throws BackendException {
        apply();
        core.register(IMSI, K, OPC, "000000500000");
        assertAttaches();
        watch();
        await().until(() -> context.storage().read("client/").toString().contains("\"margins\":80"));
        core.failWritesAfter(0, 503);
        statuses.clear();

        core.restartEmpty();

        await().until(() -> status().contains("answered 503"));
        core.behave();
        await().until(() -> status().equals("in-sync"));
        assertThat(sqn()).isBetween(0x500001 + KeyRecords.MARGIN, 0x500001 + 2 * KeyRecords.MARGIN);
        assertAttaches();
        // A check that meets the restart shows the outage until the keys are there.
        assertThat(statuses)
                .anyMatch(status -> status.startsWith("waiting sending SIM keys")
                        || status.matches("unreachable .*(no connections|does not answer).*"));
    }

    @Test
    void theSessionOfADeletedCardIsCounted() throws BackendException {
        apply();
        assertAttaches();
        watch();
        card.put(SimCards.STATUS, "suspended");
        apply();

        acme.at("/device-group/0").withArrayProperty("device").remove(0);
        apply();
        acme.at("").withArrayProperty("device").remove(0);
        apply();
        acme.at("").withArrayProperty("sim-card").remove(0);
        apply();

        await().untilAsserted(() -> assertThat(site().toString()).contains("\"without-card\":1"));
    }

    @Test
    void oneLostSubscriberIsRegisteredAndServedAgain() throws BackendException {
        apply();
        watch();

        core.loseSubscriber(IMSI);

        await().untilAsserted(this::assertAttaches);
    }

    @Test
    void noEditUndoRestoreOrChangeOfLeaderTouchesTheSequenceNumber() throws Exception {
        apply();
        Map<String, String> backup = context.storage().read("");
        assertAttaches();
        long number = sqn();

        keys.put("first-sqn", "000000000001");
        apply();
        keys.put("k", OTHER_K);
        apply();
        assertThat(core.subscriber(IMSI).orElseThrow().toString()).contains(OTHER_K);
        keys.put("k", K);
        backend.apply(acme.id, acme.configuration(), new ChangeInfo(Optional.empty(), true, false));
        changeLeader();
        backend.prepareCorrection(acme.id);
        apply();
        restore(backup);
        apply();
        restore(Map.of());
        apply();

        assertThat(sqn()).isEqualTo(number);
        assertAttaches();
    }

    @Test
    void theKeysOfASuspendedCardStayAndCanBeReplaced() throws BackendException {
        keys.put("k", OTHER_K);
        apply();
        core.register(IMSI, OTHER_K, OPC, "000000700000");
        card.put(SimCards.STATUS, "suspended");
        apply();

        keys.put("k", K);
        apply();

        assertThat(sqn()).isEqualTo(0x700000);
        assertThat(attach()).isEqualTo(new Attachment.Rejected("cause 7: 5GS services not allowed"));
        card.put(SimCards.STATUS, "active");
        apply();
        assertAttaches();
    }

    @ParameterizedTest
    @ValueSource(strings = {"retired", "in-stock"})
    void aCardOutOfUseIsNotAtTheCoreAndComesBackAboveItsLastNumber(String status) throws Exception {
        apply();
        core.register(IMSI, K, OPC, "000000900000");
        assertAttaches();
        card.put(SimCards.STATUS, status);
        assertThat(backend.preview(acme.id, acme.configuration()).getFirst().text())
                .contains("delete the SIM keys of IMSI " + IMSI);

        apply();

        assertThat(core.subscriber(IMSI)).isEmpty();
        assertThat(listed()).isEmpty();
        changeLeader();
        card.put(SimCards.STATUS, "active");
        apply();
        assertThat(sqn()).isGreaterThanOrEqualTo(0x900001 + KeyRecords.MARGIN);
        assertAttaches();
    }

    @Test
    void keysThatAreRemovedFromTheCardLeaveTheCoreAlsoAfterAChangeOfLeader() throws Exception {
        apply();
        changeLeader();

        card.remove(SimCards.KEYS);
        apply();

        assertThat(core.subscriber(IMSI)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {K, OTHER_K})
    void keysOfOthersAreNeitherChangedNorDeleted(String theirs) throws BackendException {
        core.register(IMSI, theirs, OPC, "000000000100");
        apply();
        assertThat(listed()).hasSize(theirs.equals(K) ? 0 : 1);

        keys.put("opc", OTHER_OPC);
        apply();
        assertThat(listed()).containsExactly("differs " + CARD + "/keys");
        assertThat(status()).startsWith("waiting").contains("other keys", CARD);
        card.put(SimCards.STATUS, "retired");
        apply();

        assertThat(core.subscriber(IMSI).orElseThrow().toString()).contains(theirs, OPC, "000000000100");
    }

    @Test
    void keysThatSomebodyHasReplacedAreTheirs() throws BackendException {
        apply();
        core.register(IMSI, OTHER_K, OTHER_OPC, "000000000100");
        watch();
        await().until(() -> status().contains("other keys"));

        card.put(SimCards.STATUS, "retired");
        apply();

        assertThat(core.subscriber(IMSI).orElseThrow().toString()).contains(OTHER_K);
    }

    @Test
    void whenOthersDeleteTheirKeysTheCardGetsItsOwn() throws BackendException {
        core.register(IMSI, OTHER_K, OTHER_OPC, "000000000100");
        apply();
        watch();

        core.loseSubscriber(IMSI);

        await().untilAsserted(this::assertAttaches);
    }

    @Test
    void aChangeThatTheCoreRefusesLeavesNoKeysThere() {
        core.failWritesAfter(1, 400);
        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(this::apply);
        core.behave();

        watch();

        await().until(() -> core.subscriber(IMSI).isEmpty());
    }

    @Test
    void aDeposedLeaderRegistersNothing() {
        context.lead(false);

        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(this::apply);

        assertThat(core.writes()).isZero();
    }

    @Test
    void keysFollowTheirDeviceToTheCoreOfItsSlice() throws BackendException {
        apply();
        assertAttaches();
        long number = sqn();
        try (var own = SimulatedSdCore.start()) {
            acme.at("/slice/0").putObject(SdCoreTranslation.ISOLATED).put("core-endpoint", own.coreEndpoint());
            acme.at("/slice/0").put("connectivity-service", "5g");

            apply();

            assertThat(own.sequenceNumber(IMSI).orElseThrow()).isGreaterThan(number);
            assertThat(own.phones().attach(IMSI, K, OPC)).isInstanceOf(Attachment.Session.class);
            assertThat(core.subscriber(IMSI)).isEmpty();
            assertThat(backend.remarks(acme.id).toString()).doesNotContain("gives no reason");
        }
    }

    @ParameterizedTest
    @CsvSource({"true, ended", "false, lasts"})
    void aSuspendedCardSaysWhatBecameOfItsSession(boolean hasAmf, String session) throws BackendException {
        if (hasAmf) {
            acme.at("/connectivity-service/core-5g").put(Registrations.ENDPOINT, core.amfEndpoint());
        }
        apply();
        assertAttaches();
        watch();
        await().until(() -> site().at("/device/0/state/connected").asText().equals("Yes"));

        card.put(SimCards.STATUS, "suspended");
        apply();

        assertThat(core.isRegistered(IMSI)).isEqualTo(!hasAmf);
        assertThat(backend.remarks(acme.id).stream()
                        .anyMatch(remark -> remark.reason().contains(PhoneFixture.LASTS)))
                .isEqualTo(!hasAmf);
        await().until(() ->
                site().at("/sim-card/0/trimtab-sim-cards:session").asText().equals(session));
        assertThat(site().at("/device/0/trimtab-sim-cards:readiness").has("last-seen"))
                .isTrue();
    }

    /** The workflow device-onboarding would make a device of each. */
    @Test
    void neitherACardWithKeysNorOneThatIsNotActiveIsAnUnknownSubscriber() throws BackendException {
        acme.at("")
                .withArrayProperty("device")
                .removeIf(device -> !device.path("device-id").asText().equals("b"));
        acme.at("/device-group/0").withArrayProperty("device").remove(0);
        acme.at("/sim-card/2").put(SimCards.STATUS, "suspended");
        apply();

        watch();

        await().untilAsserted(() -> assertThat(
                        site().path("trimtab-subscribers:unknown-subscriber").findValuesAsText("imsi"))
                .containsExactly("208930100000011", "208930100000014"));
        assertThat(core.subscriber(IMSI)).isPresent();
    }
}
