package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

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

    @Test
    void afterTheMoveTheSameChangesAreMade() throws Exception {
        apply(acme);
        acme.at("/slice/0").put("sst", "10");
        acme.at("/device-group/0/device/0").put("device-id", "c");

        apply(acme);

        attach("208930100000013");
    }
}
