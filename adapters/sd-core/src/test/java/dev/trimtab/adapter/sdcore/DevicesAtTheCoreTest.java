package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.NetworkFunction;
import dev.trimtab.fixtures.sdcore.Packet;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Whether a device is let in, what it gets, and what becomes of its session. */
class DevicesAtTheCoreTest extends PhoneFixture {
    private static final String SCANNERS = HALL + "/device-group[device-group-id=hall-scanners]";
    private static final String AMF = "trimtab-aether:amf-endpoint";

    private void moveScannersToAlpha() {
        acme.at("/slice/1").remove("device-group");
        acme.add("/slice/0", "device-group", "{'device-group': 'hall-scanners'}");
    }

    private List<String> lasting() {
        return backend.remarks(acme.id).stream()
                .filter(remark -> remark.reason().contains(LASTS))
                .map(remark -> remark.path().toString())
                .toList();
    }

    private JsonNode state(int device) {
        return Works.json(backend.state(acme.id).replace("'", "")).at("/onf-site:site/0/device/" + device + "/state");
    }

    @Test
    void aDeviceGetsWhatItsGroupSays() throws Exception {
        acme.at("/device-group/0").put("traffic-class", "voice");
        ((ObjectNode) acme.root.at("/onf-traffic-class:traffic-class/1"))
                .put("pdb", 100)
                .put("pelr", 3);
        acme.at("/ip-domain/0").put("dns-secondary", "10.0.0.54");
        apply(acme);

        assertThat(attach(A))
                .extracting(
                        Attachment.Session::address,
                        Attachment.Session::dns,
                        Attachment.Session::mtu,
                        Attachment.Session::defaultFlow)
                .containsExactly("10.1.1.1", "10.0.0.53", 1492, new Attachment.Flow(7, 2, 5_000_000, 6_000_000));
        assertThat(listedPaths(acme))
                .containsExactlyInAnyOrder(
                        "/traffic-class[traffic-class-id=voice]/pdb",
                        "/traffic-class[traffic-class-id=voice]/pelr",
                        HALL + "/ip-domain[ip-domain-id=first]/dns-secondary");
    }

    @Test
    void theDefaultFlowGetsNoGuaranteedBitRate() throws Exception {
        acme.at("/device-group/1").put("traffic-class", "video");
        apply(acme);

        assertThat(attach(B).defaultFlow().fiveQi()).isEqualTo(9);
        assertThat(listed(acme))
                .extracting(remark -> remark.path().toString(), Remark::enforced)
                .containsExactly(tuple(SCANNERS + "/traffic-class", "5QI 9, ARP 4"));
    }

    @Test
    void aGroupThatJoinsASiteChangesNothingForThoseInIt() throws Exception {
        acme.at("/device-group/1").put("traffic-class", "voice");
        apply(acme);
        moveScannersToAlpha();
        apply(acme);

        assertThat(attach(A).address()).startsWith("10.1.1.");
        assertThat(attach(A).defaultFlow().fiveQi()).isEqualTo(9);
        assertThat(attach(B).address()).startsWith("10.1.1.");
        assertThat(listed(acme))
                .extracting(remark -> remark.path().toString(), Remark::enforced)
                .containsExactlyInAnyOrder(
                        tuple(SCANNERS + "/ip-domain", "subnet 10.1.1.0/24, DNS server 10.0.0.53, MTU 1492"),
                        tuple(SCANNERS + "/traffic-class", "5QI 9, ARP 6"));

        acme.at("/ip-domain/0").put("subnet", "10.1.9.0/24");
        apply(acme);
        assertThat(attach(A).address()).startsWith("10.1.9.");

        acme.at("/ip-domain/1").put("dnn", "guests");
        apply(acme);
        assertThat(attach(B).address()).startsWith("10.1.2.");
    }

    @Test
    void aGroupThatMovesKeepsTheDeviceThatJoinsItAtOnce() throws Exception {
        acme.at("/device-group/1").remove("device");
        apply(acme);

        moveScannersToAlpha();
        acme.add("/device-group/1", "device", "{'device-id': 'b'}");
        apply(acme);

        assertThat(attach(B).defaultFlow().uplink()).isEqualTo(1_000_000);
    }

    @Test
    void aDeviceInASecondGroupIsRefusedButMayMove() throws Exception {
        apply(acme);
        acme.add("/device-group/1", "device", "{'device-id': 'a'}");
        assertRefused(acme, SCANNERS, "IMSI " + A + " is in another group");
        other.at("/sim-card/0").put("imsi", A);
        assertRefused(other, "IMSI " + A + " is in another group");

        acme.at("/device-group/0/device/0").put("enable", false);
        apply(acme);

        assertThat(attach(A).address()).startsWith("10.1.2.");
    }

    @Test
    void aStoredDeviceOfTwoTargetsIsListedForBothAndServedWhenOneLetsGo() throws Exception {
        other.at("/sim-card/0").put("imsi", A);
        storeUnchecked(acme, other);
        acme.add("/device-group/0", "device", "{'device-id': 'c'}");
        apply(acme);
        assertThat(listedPaths(acme))
                .containsExactly(HALL + "/device-group[device-group-id=hall-robots]/device[device-id=a]");
        assertThat(listedPaths(other)).hasSize(1);

        other.at("/sim-card/0").put("enable", false);
        apply(other);

        assertThat(attach(A).address()).startsWith("10.1.1.");
    }

    @Test
    void aSliceWithoutAUpfIsListed() throws Exception {
        acme.at("/slice/0").remove("upf");
        apply(acme);

        assertThat(core.phones().attach(A)).isInstanceOf(Attachment.NoSession.class);
        assertThat(listed(acme))
                .extracting(remark -> remark.path().toString(), Remark::enforced)
                .containsExactly(tuple(ALPHA + "/upf", "no sessions"));
    }

    @Test
    void aChangedMncLeavesNoRecords() throws Exception {
        apply(acme);
        acme.at("/imsi-definition").put("mnc", "01");
        apply(acme);

        assertThat(core.plmns(A)).containsExactly("20801");
        assertThat(attach(A).address()).startsWith("10.1.1.");
    }

    @Test
    void theDryRunWarnsOfWhatRestartsThePools() throws Exception {
        apply(acme);
        String taken = attach(A).address();

        acme.at("/device-group/0/mbr").put("uplink", "7000000");
        acme.filter("payroll", "203.0.113.0/24", false);
        acme.add("/device-group/0", "device", "{'device-id': 'c'}");
        assertThat(preview()).contains("update network slice 'hall-alpha'");
        assertThat(warnings()).isEmpty();
        apply(acme);
        assertThat(attach("208930100000013").address()).isNotEqualTo(taken);

        acme.add("", "small-cell", "{'small-cell-id': 'mast', 'tac': '2'}");
        assertThat(warnings()).contains("restarts the address pools");
        apply(acme);
        assertThat(attach("208930100000013").address()).isEqualTo(taken);

        acme.at("/ip-domain/1").put("mtu", 1300);
        assertThat(warnings()).contains("restarts the address pools");
        apply(acme);
        acme.at("").withArrayProperty("slice").remove(1);
        assertThat(warnings()).contains("restarts the address pools");
        assertThat(preview()).contains("delete network slice 'hall-beta'");
    }

    private String warnings() {
        return String.join(
                "",
                backend.forecast(acme.id, applied, acme.configuration(), false).warnings());
    }

    private String preview() {
        return backend.preview(acme.id, acme.configuration()).getFirst().text();
    }

    @Test
    void withoutAnAmfTheSessionOfADisabledCardIsSaidToLast() throws Exception {
        apply(acme);
        attach(A);
        acme.at("/sim-card/0").put("enable", false);
        apply(acme);

        assertThat(core.phones().session(A)).isPresent();
        assertThat(lasting()).containsExactly(HALL + "/sim-card[sim-id=a]");
        assertThat(core.phones().attach(A)).isInstanceOf(Attachment.Rejected.class);

        acme.at("").withArrayProperty("slice").remove(1);
        apply(acme);
        assertThat(lasting()).containsExactly(HALL + "/sim-card[sim-id=b]");
    }

    @Test
    void changedRatesAndRulesAreSaidToWaitForTheNextAttachment() throws Exception {
        apply(acme);
        Attachment.Session before = attach(A);
        acme.add("/device-group/0", "device", "{'device-id': 'c'}");
        apply(acme);
        assertThat(lasting()).isEmpty();

        acme.at("/device-group/0/mbr").put("uplink", "7000000");
        acme.filter("payroll", "203.0.113.0/24", false);
        apply(acme);

        assertThat(core.phones().session(A)).contains(before);
        assertThat(lasting())
                .containsExactlyInAnyOrder(HALL + "/device-group[device-group-id=hall-robots]", ALPHA + "/filter");
        assertThat(attach(A).defaultFlow().uplink()).isEqualTo(7_000_000);
    }

    @Test
    void theAmfEndsTheSessionsOfThoseWhoLoseTheirServiceAndNoOthers() throws Exception {
        acme.at("/connectivity-service/core-5g").put(AMF, core.amfEndpoint());
        acme.add("/device-group/0", "device", "{'device-id': 'c'}");
        apply(acme);
        attach(A);
        attach(B);
        backend.close();
        open();

        acme.at("/sim-card/0").put("enable", false);
        acme.at("/sim-card/2").put("enable", false); // not attached
        apply(acme);
        assertThat(core.phones().session(A)).isEmpty();
        assertThat(lasting()).isEmpty();

        acme.at("/connectivity-service/core-5g").remove(AMF);
        apply(acme);
        assertThat(core.phones().session(B)).isPresent();

        acme.at("/connectivity-service/core-5g").put(AMF, core.amfEndpoint());
        apply(acme);
        acme.root.remove("onf-site:site");
        apply(acme);
        assertThat(core.phones().session(B)).isEmpty();
    }

    @Test
    void aCardIsNotAppliedWhileItsSessionCannotBeEndedAndStaysDisabled() throws Exception {
        try (var amf = SimulatedSdCore.start()) {
            acme.at("/connectivity-service/core-5g").put(AMF, amf.amfEndpoint());
            apply(acme);
            amf.register(A);
            amf.connect(A, "10.1.1.1");
            amf.stop();
            acme.at("/sim-card/0").put("enable", false);

            assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> apply(acme));
            assertThat(core.phones().attach(A)).isInstanceOf(Attachment.Rejected.class);

            amf.resume();
            apply(acme);
            assertThat(amf.isRegistered(A)).isFalse();
        }
    }

    @Test
    void anEndpointThatIsNoAmfEndsNothing() throws Exception {
        acme.at("/connectivity-service/core-5g").put(AMF, core.coreEndpoint());
        apply(acme);
        acme.at("/sim-card/0").put("enable", false);

        assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> apply(acme))
                .withMessageContaining("a session is not ended yet");
    }

    @Test
    void aChangeReachesADeviceOnlyAfterThePoll() throws Exception {
        apply(acme);
        core.phones().holdPolls();
        acme.at("/slice/0").put("default-behavior", "DENY-ALL");
        apply(acme);

        assertThat(attach(A).passes(Packet.tcp("198.51.100.7", 443))).isTrue();
        core.phones().poll();
        assertThat(attach(A).passes(Packet.tcp("198.51.100.7", 443))).isFalse();
    }

    @Test
    void addressesFromTheUserPlanesOwnPoolAreListedAndReported() throws Exception {
        acme.at("/upf/0").put("trimtab-aether:ue-pool", "10.1.2.0/25");
        core.phones().giveAddressesFrom("10.1.2.0/25");
        apply(acme);
        attach(A);
        attach(B);
        backend.resume(Map.of(acme.id, acme.configuration()));

        assertThat(listed(acme))
                .extracting(remark -> remark.path().toString(), Remark::enforced)
                .containsExactly(tuple(HALL + "/ip-domain[ip-domain-id=first]/subnet", "10.1.2.0/25"));
        await().until(() -> state(0).path("trimtab-subscribers:outside-domain").asBoolean());
        assertThat(state(1).fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("ip-address", "connected", "last-connected");
    }

    @Test
    void aCoreThatDoesNotTellOfDevicesGivesItsReason() throws Exception {
        core.hide(NetworkFunction.AMF, NetworkFunction.SMF);
        apply(acme);
        attach(A);
        backend.resume(Map.of(acme.id, acme.configuration()));
        String reason = "trimtab-subscribers:reason";

        await().untilAsserted(
                        () -> assertThat(state(0).path(reason).asText()).contains("answered 500", "registerIPv4"));
        assertThat(state(0).has("connected")).isFalse();

        core.hide(NetworkFunction.SMF);
        await().untilAsserted(() -> assertThat(state(0).path(reason).asText()).contains("No SMF Found", "nsmf-oam"));
        assertThat(state(0).path("connected").asText()).isEqualTo("Yes");

        core.hide();
        await().until(() -> state(0).has("ip-address") && !state(0).has(reason));
    }

    @Test
    void aNewOverlapOfTwoSlicesIsRefused() throws Exception {
        apply(acme);
        acme.at("/ip-domain/1").put("subnet", "10.1.1.0/25");

        assertRefused(acme, "overlaps the pool of another slice");
        assertThat(attach(A).address()).isNotEqualTo(attach(B).address());
    }

    @Test
    void anOverlapThatTheCoreHasAcceptedStaysAndIsListed() throws Exception {
        acme.at("/ip-domain/1").put("subnet", "10.1.1.0/25");
        storeUnchecked(acme);
        acme.at("/slice/1").put("default-behavior", "DENY-ALL");
        apply(acme);

        assertThat(attach(A).address()).isEqualTo(attach(B).address());
        assertThat(listedPaths(acme))
                .contains(
                        HALL + "/ip-domain[ip-domain-id=first]/subnet",
                        HALL + "/ip-domain[ip-domain-id=second]/subnet");
    }

    @Test
    void aPoolThatOverlapsThatOfAnotherTargetIsRefusedIfTheyShareAUserPlane() throws Exception {
        apply(acme);
        other.at("/ip-domain/0").put("subnet", "10.1.0.0/16");
        apply(other);
        assertThat(listed(other)).isEmpty();

        other.at("/upf/0").put("address", "upf-hall");
        assertRefused(other, "/site[site-id=yard]", "overlaps the pool");
        assertThat(backend.preview(other.id, other.configuration()).toString()).doesNotContain("hall", "10.1.1.");
    }

    @Test
    void anotherHostNameOfTheCoreLeavesNothingToSay() throws Exception {
        apply(acme);
        Attachment.Session before = attach(A);
        acme.at("/connectivity-service/core-5g")
                .put("endpoint", core.coreEndpoint().replace("127.0.0.1", "localhost"));
        assertThat(warnings()).startsWith("Nothing changes if the new address is the same core");
        apply(acme);

        assertThat(core.phones().session(A)).contains(before);
        assertThat(lasting()).isEmpty();
        assertThat(listed(acme)).isEmpty();
    }

    @Test
    void aChangedMncSaysThatSessionsLast() throws Exception {
        apply(acme);
        acme.at("/imsi-definition").put("mnc", "01");
        apply(acme);

        assertThat(lasting()).containsExactly(HALL + "/imsi-definition");
    }

    @Test
    void aSliceWithoutAUpfHadNoSessionsThatCouldLast() throws Exception {
        acme.at("/slice/0").remove("upf");
        apply(acme);
        acme.at("/slice/0").put("upf", "one");
        apply(acme);

        assertThat(backend.remarks(acme.id))
                .noneMatch(remark -> remark.enforced().contains("UPF ;"));
    }
}
