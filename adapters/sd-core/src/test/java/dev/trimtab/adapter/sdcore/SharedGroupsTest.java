package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Others have added a DNN for voice, a P-CSCF or phone numbers to a device group. */
class SharedGroupsTest extends PhoneFixture {
    private static final String GROUP = "hall-robots";
    private static final String C = "208930100000013";

    private static ObjectNode network(String dnn) {
        return Works.json("""
                {'dnn': '%s', 'ue-ip-pool': '10.9.0.0/24', 'mtu': 1400, 'pcscf-primary': '10.0.0.60', 'ue-dnn-qos':
                 {'dnn-mbr-uplink': 1000000, 'dnn-mbr-downlink': 1000000, 'traffic-class': {'qci': 5, 'arp': 1}}}""".formatted(dnn));
    }

    private void makeByHand(String... dnns) {
        ObjectNode group = Works.json("{'group-name': '%s', 'imsis': []}".formatted(GROUP));
        for (String dnn : dnns) {
            group.withArrayProperty("ip-domains").add(network(dnn));
        }
        core.tamper(Kind.DEVICE_GROUP, GROUP, group);
    }

    private ObjectNode group() {
        return core.object(Kind.DEVICE_GROUP, GROUP).orElseThrow().deepCopy();
    }

    private List<String> dnns() {
        return group().findValuesAsText("dnn");
    }

    private JsonNode subscription(String imsi, String member) {
        return core.subscriber(imsi).orElseThrow().findPath(member);
    }

    @Test
    void takingAGroupOverKeepsItsOtherDnnAndItsPcscf() throws Exception {
        makeByHand("ims", "internet");

        apply(acme);

        assertThat(subscription(A, "dnns")).hasToString("[\"internet\",\"ims\"]");
        assertThat(group().at("/ip-domains/1")).isEqualTo(network("ims"));
        assertThat(group().at("/ip-domains/0/pcscf-primary").asText()).isEqualTo("10.0.0.60");
        assertThat(attach(A).address()).startsWith("10.1.1.");
    }

    @Test
    void aDnnOfOthersIsNoDriftAndOutlastsTheRepairOfDrift() throws Exception {
        apply(acme);
        int writes = core.writes();
        ObjectNode group = group();
        group.withArrayProperty("ip-domains").insert(0, network("ims"));
        core.tamper(Kind.DEVICE_GROUP, GROUP, group);
        backend.resume(Map.of());
        int reads = core.reads();
        await().until(() -> core.reads() > reads + 40);
        assertThat(core.writes()).isEqualTo(writes);

        ObjectNode drifted = group();
        drifted.withObject("/ip-domains/1").put("mtu", 1300);
        core.tamper(Kind.DEVICE_GROUP, GROUP, drifted);

        await().untilAsserted(() -> assertThat(group().findValuesAsText("mtu")).containsExactly("1492", "1400"));
    }

    @Test
    void trimtabStillReplacesItsOwnDnnAndRemovesItsOwnMembers() throws Exception {
        makeByHand("ims", "internet");
        apply(acme);

        acme.at("/ip-domain/0").put("dnn", "plant").remove("dns-primary");
        apply(acme);

        assertThat(dnns()).containsExactly("plant", "ims");
        assertThat(group().at("/ip-domains/0").has("dns-primary")).isFalse();
        assertThat(group().at("/ip-domains/0").has("pcscf-primary")).isTrue();
    }

    @Test
    void theDnnOfAnUnfinishedChangeIsTrimtabsAlsoAfterARestart() throws Exception {
        apply(acme);
        Works changed = acme.copy();
        changed.at("/ip-domain/0").put("dnn", "plant");
        changed.at("/slice/0").put("default-behavior", "DENY-ALL");
        core.failWritesAfter(1, 400);
        assertThatExceptionOfType(BackendException.class).isThrownBy(() -> apply(changed));
        assertThat(dnns()).containsExactly("plant");
        core.behave();
        backend.close();
        open();

        apply(acme);

        assertThat(dnns()).containsExactly("internet");
    }

    @Test
    void aChangeToTheDnnOfOthersIsRefused() throws Exception {
        makeByHand("ims", "internet");
        apply(acme);

        acme.at("/ip-domain/0").put("dnn", "ims");

        assertRefused(acme, "has the DNN ims, which Trimtab did not write", "Write another DNN");
    }

    @Test
    void aCoreWithOneDnnForEachGroupKeepsThatOfOthers() throws Exception {
        core.run(Version.OLD);
        core.tamper(Kind.DEVICE_GROUP, GROUP, Works.json("{'imsis': []}").set("ip-domain-expanded", network("ims")));

        assertRefused(acme, "has the DNN ims", "one DNN for each group");

        acme.at("/ip-domain/0").put("dnn", "ims");
        apply(acme);
        assertThat(group().at("/ip-domain-expanded/pcscf-primary").asText()).isEqualTo("10.0.0.60");
    }

    @Test
    void phoneNumbersStayWithTheirCardsAlsoWhileOneIsSuspended() throws Exception {
        acme.add("/device-group/0", "device", "{'device-id': 'c'}");
        apply(acme);
        ObjectNode group = group();
        group.putArray("msisdns").add("msisdn-1").add("msisdn-3");
        core.tamper(Kind.DEVICE_GROUP, GROUP, group);

        acme.at("/sim-card/0").put("enable", false);
        apply(acme);
        assertThat(subscription(C, "gpsis").path(0).asText()).isEqualTo("msisdn-3");

        acme.at("/sim-card/0").put("enable", true);
        apply(acme);
        assertThat(subscription(A, "gpsis").path(0).asText()).isEqualTo("msisdn-1");
        assertThat(subscription(C, "gpsis").path(0).asText()).isEqualTo("msisdn-3");
    }

    @Test
    void aDeletedGroupStaysWithoutSubscribersOnlyIfItHasPartsOfOthers() throws Exception {
        makeByHand("ims", "internet");
        apply(acme);
        Works without = acme.copy();
        without.at("").remove(List.of("slice", "device-group"));

        apply(without);

        assertThat(core.objects(Kind.DEVICE_GROUP)).containsOnlyKeys(GROUP);
        assertThat(group().path("imsis")).isEmpty();
        assertThat(core.phones().attach(A)).isInstanceOf(Attachment.Rejected.class);

        apply(acme);
        assertThat(subscription(A, "dnns")).hasSize(2);
    }

    @Test
    void theUndoOfATakeoverGivesTheGroupBackAsItWas() throws Exception {
        makeByHand("ims");
        Works without = acme.copy();
        without.at("").remove(List.of("slice", "device-group"));
        apply(without);
        apply(acme);
        assertThat(dnns()).containsExactly("internet", "ims");

        backend.apply(acme.id, without.configuration(), new ChangeInfo(Optional.empty(), true, false));

        assertThat(group().path("ip-domains")).containsExactly(network("ims"));
        assertThat(group().path("imsis")).isEmpty();
    }
}
