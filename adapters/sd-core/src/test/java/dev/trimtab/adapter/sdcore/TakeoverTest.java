package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.fixtures.sdcore.Kind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A core at which ROC's adapter has left the slice {@code hall-alpha} with its group. */
class TakeoverTest extends PhoneFixture {
    @BeforeEach
    void leaveAsRocDoes() {
        core.tamper(Kind.DEVICE_GROUP, "hall-robots", Works.json("""
                {'imsis': ['%s'], 'ip-domain-name': 'first', 'site-info': 'hall',
                 'ip-domains': [{'dnn': 'internet', 'ue-ip-pool': '10.1.1.0/24', 'dns-primary': '10.0.0.53', 'mtu': 1492,
                   'ue-dnn-qos': {'dnn-mbr-uplink': 5000000, 'dnn-mbr-downlink': 6000000, 'bitrate-unit': 'bps',
                     'traffic-class': {'name': 'plain', 'qci': 9, 'arp': 6}}}]}""".formatted(A)));
        core.tamper(Kind.NETWORK_SLICE, "hall-alpha", Works.json("""
                {'slice-id': {'sst': '10', 'sd': '00001A'}, 'site-device-group': ['hall-robots'],
                 'site-info': {'site-name': 'hall', 'plmn': {'mcc': '208', 'mnc': '93'}, 'gNodeBs': [{'name': 'roof', 'tac': 1}],
                   'upf': {'upf-name': 'upf-hall', 'upf-port': 8805}},
                 'application-filtering-rules': [{'rule-name': 'ALLOW-ALL', 'priority': 250, 'action': 'permit',
                   'endpoint': '0.0.0.0/0', 'traffic-class': {'name': '', 'qci': 9, 'arp': 6}}]}"""));
        acme.at("/slice/0").put("sst", "a").put("sd", "1a");
    }

    private String preview() {
        return backend.preview(acme.id, acme.configuration()).getFirst().text();
    }

    @Test
    void previewShowsEachDifferenceAndWhatIsNew() throws Exception {
        assertThat(preview())
                .containsPattern("take over device group 'hall-robots' .*, which stays as it is")
                .contains(
                        "take over network slice 'hall-alpha'",
                        "  cells: [roof] -> [hall-roof]\n",
                        "create network slice 'hall-beta'")
                .doesNotContain("  rule", "  slice", "  user plane");

        acme.at("/device-group/0").put("traffic-class", "voice");
        assertThat(preview()).containsPattern("rule ALLOW-ALL: .*5QI 9, ARP 6.* -> .*5QI 7, ARP 2");

        apply(acme);
        attach(A);
    }

    @Test
    void sstThatRocHasSentAsTextStopsTheMove() {
        acme.at("/slice/0").put("sst", "10");

        assertRefused(acme, ALPHA, "SST 10", "SST 16", "set sst a");
    }

    @Test
    void allLossesOfASliceAreNamedAtOnce() {
        acme.at("/imsi-definition").put("mnc", "01");
        acme.at("/small-cell/0").put("tac", "2");
        acme.at("/slice/0").put("default-behavior", "DENY-ALL").remove(List.of("upf", "device-group"));

        assertRefused(
                acme,
                "mobile network 20893",
                "tac of [1]",
                "groups [hall-robots]",
                "user plane upf-hall",
                "new rules [DENY-ALL]",
                "lose the rules [ALLOW-ALL]");
    }

    @Test
    void cardThatOnlyTheCoreHasStopsTheMove() {
        acme.at("/device-group/0/device/0").put("device-id", "c");

        assertRefused(acme, "1 of the IMSIs", "would lose their service");
        assertThat(preview()).doesNotContain(A);
    }

    @Test
    void denialThatRocHasNotSentStopsTheMove() {
        acme.filter("printers", "10.9.0.0/16", false); // ROC makes rules only of endpoints

        assertRefused(acme, "new rules [printers_all]");
    }

    private ObjectNode held(Kind kind, String name) {
        return core.object(kind, name).orElseThrow().deepCopy();
    }

    @Test
    void disabledCardIsNoLoss() throws Exception {
        acme.at("/sim-card/0").put("enable", false);

        assertThat(preview()).contains("IMSIs: 1 -> 0");
        apply(acme);

        assertThat(held(Kind.DEVICE_GROUP, "hall-robots").path("imsis")).isEmpty();
    }

    @Test
    void suspensionReachesTheCoreWhileTheMoveIsRefused() throws Exception {
        ObjectNode group = held(Kind.DEVICE_GROUP, "hall-robots");
        group.withArrayProperty("imsis").add("208930100000013");
        core.tamper(Kind.DEVICE_GROUP, "hall-robots", group);
        acme.add("/device-group/0", "device", "{'device-id': 'c'}");
        acme.at("/ip-domain/0").put("mtu", 1300);
        acme.at("/slice/0").put("sst", "10");
        acme.at("/sim-card/0").put(SimCards.STATUS, "suspended");

        assertThatThrownBy(() -> apply(acme))
                .hasMessageContainingAll("set sst a", "its suspensions are in effect")
                .hasMessageNotContaining("of the IMSIs");

        assertThat(Bodies.imsis(held(Kind.DEVICE_GROUP, "hall-robots"))).containsExactly("208930100000013");
        assertThat(held(Kind.DEVICE_GROUP, "hall-robots").findValuesAsText("mtu"))
                .containsExactly("1492");
        acme.at("/slice/0").put("sst", "a");
        apply(acme);
    }

    @Test
    void objectsOfARemovedTargetAreComparedToo() throws Exception {
        apply(acme);
        backend.release(acme.id);
        acme.at("/slice/0").put("sst", "10");
        acme.at("/device-group/0/device/0").put("device-id", "c");

        assertRefused(acme, "set sst a", "1 of the IMSIs");
    }

    @Test
    void groupInNoSliceIsComparedToo() {
        core.tamper(
                Kind.DEVICE_GROUP, "hall-scanners", Works.json("{'imsis': ['%s', '208930100000099']}".formatted(B)));

        assertRefused(acme, "hall-scanners", "1 of the IMSIs");
    }

    @Test
    void emptyListDoesNotHideWhatTheCoreHas() {
        core.listNothing();
        acme.at("/slice/0").put("sst", "10");

        assertRefused(acme, "set sst a");
    }

    @Test
    void changeWaitsForAnObjectThatWasNotRead() {
        core.tamper(Kind.NETWORK_SLICE, "hall-alpha", Works.json("{}"));

        assertThat(preview()).contains("cannot be read").doesNotContain("set sst");
        assertThatThrownBy(() -> apply(acme))
                .isInstanceOf(BackendUnavailableException.class)
                .hasMessageContaining("without the object");
        assertThat(core.writes()).isZero();
    }

    private String previewWithNamesOfAcme() {
        other.at("/slice/0").put("slice-id", "hall-alpha");
        other.at("/slice/0/device-group/0").put("device-group", "hall-robots");
        other.at("/device-group/0").put("device-group-id", "hall-robots");
        return backend.preview(other.id, other.configuration()).getFirst().text();
    }

    @Test
    void objectsWithOtherSubscribersAreNeitherShownNorTakenOver() {
        assertThat(previewWithNamesOfAcme()).doesNotContain("SST", "1a", "upf-hall", "10.1.1.0", "IMSIs");

        assertRefused(other, "by a network slice that has none of your SIM cards", "by a device group that has none");
    }

    @Test
    void previewSaysThatAnObjectBelongsToAnotherTarget() throws Exception {
        apply(acme);

        assertThat(previewWithNamesOfAcme()).doesNotContain("update");
        assertRefused(other, "belongs to another target");
    }

    @Test
    void emptyDnsServerIsNoDifference() {
        ObjectNode group = held(Kind.DEVICE_GROUP, "hall-robots");
        group.withObject("/ip-domains/0").put("dns-primary", "");
        core.tamper(Kind.DEVICE_GROUP, "hall-robots", group);
        acme.at("/ip-domain/0").remove("dns-primary");

        assertThat(preview()).doesNotContain("DNS server");
    }

    @Test
    void afterTheMoveTheSameChangesAreMade() throws Exception {
        apply(acme);
        acme.at("/slice/0").put("sst", "10");
        acme.at("/device-group/0/device/0").put("device-id", "c");

        apply(acme);

        attach("208930100000013");
    }
}
