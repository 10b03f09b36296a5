package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.Translations;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.model.Violation;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One rule a test, each against the same enterprise; {@code golden/enterprise.txt} holds the whole translation of it. Run with
 * {@code -Dgolden.write=true} to write that file anew, then read the difference.
 */
class SdCoreTranslationTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final String SITE = "/onf-site:site/0";
    private static final String VIDEO = SITE + "/slice/0";
    private static final String FLEET = SITE + "/slice/1";
    private static final String CAMERAS = SITE + "/device-group/0";
    private static final String RTSP = "/onf-application:application/0/endpoint/0";

    private final JsonNode enterprise =
            JSON.readTree(RESOURCES.resolve("enterprise.json").toFile());

    SdCoreTranslationTest() throws IOException {}

    @Test
    void theWholeEnterpriseIsTranslatedAsTheGoldenFileSays() throws Exception {
        var text = new StringBuilder();
        for (WantedObject object : translate(enterprise)) {
            text.append(object.key())
                    .append('\n')
                    .append(object.body().toPrettyString())
                    .append("\n\n");
        }

        Path golden = RESOURCES.resolve("golden/enterprise.txt");
        if (Boolean.getBoolean("golden.write")) {
            Files.writeString(golden, text);
        }
        assertThat(text.toString()).isEqualTo(Files.readString(golden));
    }

    @Test
    void optionsOfOpen5gsAreNotSent() {
        at(SITE + "/device-group/0").putObject("trimtab-open5gs:open5gs").put("session-type", "ipv6");

        assertThat(Translations.remarks(new SdCoreTranslation(), enterprise))
                .anyMatch(remark -> remark.status() == Remark.Status.NOT_SENT
                        && remark.reason().startsWith("Only Open5GS"));
    }

    @Test
    void anEmptyConfigurationAsksForNothing() throws Exception {
        assertThat(translate(JSON.createObjectNode())).isEmpty();
    }

    @Test
    void groupsComeBeforeTheSlicesThatReferToThem() throws Exception {
        assertThat(translate(enterprise))
                .extracting(object -> object.key().kind().order())
                .isSorted()
                .startsWith(1)
                .endsWith(3);
    }

    @ParameterizedTest
    @CsvSource({"5g, http://webui.berlin.example:5000/config", "4g, http://core4g.berlin.example:5000/config"})
    void aSliceGoesToTheCoreOfItsGeneration(String generation, String endpoint) throws Exception {
        at(VIDEO).put("connectivity-service", generation);

        assertThat(object("network slice 'video'").key().endpoint()).hasToString(endpoint);
    }

    @Test
    void aSliceOfASiteWithoutCoreIsForTheUserPlaneOnly() throws Exception {
        at(SITE).remove("connectivity-service");

        assertThat(translate(enterprise))
                .extracting(object -> object.key().kind())
                .containsOnly(Kinds.USER_PLANE_SLICE);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "DE, 222", "ff, 255", "0, 0"})
    void theSliceTypeIsWrittenInDecimal(String hexadecimal, String decimal) throws Exception {
        at(VIDEO).put("sst", hexadecimal);

        assertThat(slice().at("/slice-id/sst").asText()).isEqualTo(decimal);
    }

    @ParameterizedTest
    @CsvSource({"010203, 010203", "6F, 00006f"})
    void theSliceDifferentiatorIsWrittenInSixDigits(String model, String core) throws Exception {
        at(VIDEO).put("sd", model);

        assertThat(slice().at("/slice-id/sd").asText()).isEqualTo(core);
    }

    @ParameterizedTest
    @CsvSource({"0001, 1", "77A5, 30629", "ffffff, 16777215"})
    void aTrackingAreaCodeIsWrittenInDecimal(String hexadecimal, int decimal) throws Exception {
        at(SITE + "/small-cell/0").put("tac", hexadecimal);

        assertThat(slice().at("/site-info/gNodeBs/0/tac").asInt()).isEqualTo(decimal);
    }

    @Test
    void aTrackingAreaCodeOfZeroIsRefused() {
        at(SITE + "/small-cell/0").put("tac", "0000");

        assertRefused("/site[site-id=berlin]/small-cell[small-cell-id=hall-north]/tac", "SD-Core starts at 1");
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 1"})
    void aCellIsToldOfWhileItIsEnabled(boolean enabled, int cells) throws Exception {
        at(SITE + "/small-cell/0").put("enable", enabled);

        assertThat(slice().at("/site-info/gNodeBs")).hasSize(cells);
    }

    @ParameterizedTest
    @CsvSource({SITE + "/device-group/0/device/0", SITE + "/sim-card/0"})
    void aSubscriberIsLeftOutWhileItsMembershipOrItsCardIsDisabled(String node) throws Exception {
        assertThat(object("device group 'cameras'").body().path("imsis")).hasSize(1);

        at(node).put("enable", false);

        assertThat(object("device group 'cameras'").body().path("imsis")).isEmpty();
    }

    @Test
    void aDeviceWithoutACardHasNoSubscriber() throws Exception {
        at(SITE + "/device/0").remove("sim-card");

        assertThat(object("device group 'cameras'").body().path("imsis")).isEmpty();
    }

    @Test
    void aGroupThatIsDisabledInItsSliceReachesNoBackend() throws Exception {
        at(VIDEO + "/device-group/0").put("enable", false);

        assertThat(translate(enterprise))
                .noneMatch(object -> object.key().name().equals("cameras"));
        assertThat(slice().path("site-device-group")).isEmpty();
        assertThat(object("user plane slice 'video'").body().path("ueResourceInfo"))
                .isEmpty();
    }

    @Test
    void theNetworkOfAGroupIsThereInBothForms() throws Exception {
        JsonNode body = object("device group 'cameras'").body();

        assertThat(body.at("/ip-domains/0/dnn").asText()).isEqualTo("video");
        assertThat(body.path("ip-domain-expanded")).isEqualTo(body.at("/ip-domains/0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1000", "999000", "1000000", "999000000", "1000000000", "65535000000000"})
    void aGroupsBitrateThatArrivesIsSent(String rate) throws Exception {
        at(CAMERAS + "/mbr").put("uplink", rate);

        JsonNode quality = object("device group 'cameras'").body().at("/ip-domains/0/ue-dnn-qos");
        assertThat(quality.path("dnn-mbr-uplink").asText()).isEqualTo(rate);
    }

    @ParameterizedTest
    @CsvSource({
        "999, 0 and 1000",
        "1001, 1000 and 2000",
        "2500000, 2000000 and 3000000",
        "1500000000, 1000000000 and 2000000000"
    })
    void aGroupsBitrateThatWouldBeCutIsRefused(String rate, String nearest) {
        at(CAMERAS + "/mbr").put("uplink", rate);

        assertRefused(
                "/site[site-id=berlin]/device-group[device-group-id=cameras]/mbr/uplink",
                "SD-Core passes on whole kbps, from 1 Mbps whole Mbps, from 1 Gbps whole Gbps; the nearest are "
                        + nearest);
    }

    @Test
    void aGroupsBitrateBeyondWhatTheNetworkFunctionsKnowIsRefused() {
        at(CAMERAS + "/mbr").put("uplink", "65536000000000");

        assertRefused(
                "/site[site-id=berlin]/device-group[device-group-id=cameras]/mbr/uplink",
                "the network functions of SD-Core know at most 65535000000000");
    }

    @Test
    void aGroupsBitrateBeyondWhatTheCoreHoldsIsRefused() {
        at(CAMERAS + "/mbr").put("uplink", "9223372036854775808");

        assertRefused(
                "/site[site-id=berlin]/device-group[device-group-id=cameras]/mbr/uplink",
                "the system holds at most 9223372036854775807");
    }

    @Test
    void anEndpointsBitrateIsSentUpToWhatTheCoreHolds() throws Exception {
        at(RTSP + "/mbr").put("uplink", "2000000000");

        assertThat(rule("video-wall-rtsp").path("app-mbr-uplink").asInt()).isEqualTo(2000000000);
    }

    @Test
    void anEndpointsBitrateThatWouldBeCutIsRefused() {
        at(RTSP + "/mbr").put("uplink", "2147483647");

        assertRefused(
                "/application[application-id=video-wall]/endpoint[endpoint-id=rtsp]/mbr/uplink",
                "SD-Core passes on whole kbps, from 1 Mbps whole Mbps, from 1 Gbps whole Gbps; the nearest are 2000000000");
    }

    @Test
    void anEndpointsBitrateBeyondWhatTheCoreHoldsIsRefused() {
        at(RTSP + "/mbr").put("uplink", "2147483648");

        assertRefused(
                "/application[application-id=video-wall]/endpoint[endpoint-id=rtsp]/mbr/uplink",
                "the system holds at most 2147483647");
    }

    @Test
    void aUserPlanesBitrateIsExactInAll64Bits() throws Exception {
        at(VIDEO + "/mbr").put("uplink", "18446744073709551615");

        JsonNode quality = object("user plane slice 'video'").body().path("sliceQos");
        assertThat(quality.path("uplinkMBR").bigIntegerValue()).isEqualTo(new BigInteger("18446744073709551615"));
    }

    @ParameterizedTest
    @CsvSource({"TCP, 6", "UDP, 17"})
    void aProtocolIsWrittenAsItsNumber(String protocol, int number) throws Exception {
        at(RTSP).put("protocol", protocol);

        assertThat(rule("video-wall-rtsp").path("protocol").asInt()).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({"true, permit", "false, deny"})
    void anApplicationWithoutEndpointsGetsARuleForItsWholeAddress(boolean allow, String action) throws Exception {
        ObjectNode application = enterprise.withObject("/onf-application:application/0");
        application.remove("endpoint");
        enterprise
                .withObject(VIDEO)
                .putArray("filter")
                .addObject()
                .put("allow", allow)
                .set("application", application.get("application-id"));

        JsonNode rule = translate(enterprise).stream()
                .filter(object -> object.key().kind().equals(Kinds.NETWORK_SLICE)
                        && object.key().name().equals("video"))
                .findFirst()
                .orElseThrow()
                .body()
                .at("/application-filtering-rules/0");

        assertThat(rule.get("endpoint")).isEqualTo(application.get("address"));
        assertThat(rule.path("action").asText()).isEqualTo(action);
        assertThat(rule.fieldNames()).toIterable().doesNotContain("protocol", "dest-port-start", "dest-port-end");
    }

    @Test
    void anEndpointWithoutLastPortHasOnePort() throws Exception {
        at(RTSP).remove("port-end");

        assertThat(rule("video-wall-rtsp").path("dest-port-end").asInt()).isEqualTo(554);
    }

    @ParameterizedTest
    @CsvSource({"true, permit", "false, deny"})
    void aFilterPermitsOrDenies(boolean allow, String action) throws Exception {
        at(VIDEO + "/filter/0").put("allow", allow);

        assertThat(rule("video-wall-rtsp").path("action").asText()).isEqualTo(action);
    }

    @Test
    void aFigureThatTheTrafficClassLeavesOutGetsTheAdaptersOwn() throws Exception {
        at("/onf-traffic-class:traffic-class/1").remove(List.of("qci", "arp", "pelr", "pdb"));

        assertThat(rule("video-wall-rtsp").path("traffic-class"))
                .isEqualTo(JSON.readTree("{\"name\":\"video\",\"qci\":9,\"arp\":9,\"pdb\":300,\"pelr\":6}"));
    }

    @Test
    void anEndpointWithoutTrafficClassGetsThatOfTheSlicesGroups() throws Exception {
        at("/onf-traffic-class:traffic-class/1").put("qci", 7);
        at(RTSP).remove("traffic-class");

        assertThat(rule("video-wall-rtsp").path("traffic-class"))
                .isEqualTo(JSON.readTree("{\"name\":\"default_video\",\"qci\":7,\"arp\":4,\"pdb\":150,\"pelr\":3}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ALLOW-ALL    | permit 0.0.0.0/0 250
            DENY-ALL     | deny 0.0.0.0/0 250
            ALLOW-PUBLIC | deny 10.0.0.0/8 250, deny 172.16.0.0/12 251, deny 192.168.0.0/16 252, permit 0.0.0.0/0 253
            """)
    void theDefaultBehaviorIsRulesAfterAllFilters(String behavior, String expected) throws Exception {
        at(VIDEO).put("default-behavior", behavior).remove("filter");

        assertThat(slice().path("application-filtering-rules")
                        .valueStream()
                        .map(rule -> rule.path("action").asText() + " "
                                + rule.path("endpoint").asText() + " "
                                + rule.path("priority").asText()))
                .containsExactly(expected.split(", ", -1));
    }

    @Test
    void whatTheCoreHasNoWordsForIsNotSent() throws Exception {
        List<WantedObject> before = translate(enterprise);

        at(VIDEO).remove(List.of("priority-traffic-rule", "xapp"));
        at(SITE + "/ip-domain/0").put("admin-status", "DISABLE");
        at("").remove("onf-template:template");

        assertThat(translate(enterprise)).isEqualTo(before);
    }

    @Test
    void theSameNameFromTwoSitesAtOneCoreIsRefused() {
        ObjectNode second = at(SITE).deepCopy();
        second.put("site-id", "lyon");
        ((ArrayNode) enterprise.path("onf-site:site")).add(second);

        assertRefused(
                "/site[site-id=lyon]/device-group[device-group-id=cameras]",
                "the same system has this name from /site[site-id=berlin]/device-group[device-group-id=cameras]");
    }

    @ParameterizedTest
    @CsvSource({"ftp://core", "core:5000", "http://", "http://a b"})
    void anEndpointThatIsNoHttpServerIsRefused(String endpoint) {
        at(SITE + "/connectivity-service/core-5g").put("endpoint", endpoint);

        assertThatExceptionOfType(UntranslatableException.class)
                .isThrownBy(() -> translate(enterprise))
                .withMessageContaining("/site[site-id=berlin]/connectivity-service/core-5g/endpoint");
    }

    @Test
    void everySliceThatCannotBeTranslatedIsNamedAtOnce() {
        at(CAMERAS + "/mbr").put("uplink", "9223372036854775808");
        at(FLEET).remove("sst");

        assertThatExceptionOfType(UntranslatableException.class)
                .isThrownBy(() -> translate(enterprise))
                .satisfies(e -> assertThat(e.violations()).hasSize(2));
    }

    private ObjectNode at(String pointer) {
        return (ObjectNode) enterprise.at(pointer);
    }

    private JsonNode slice() throws UntranslatableException {
        return object("network slice 'video'").body();
    }

    private JsonNode rule(String name) throws UntranslatableException {
        return slice().path("application-filtering-rules")
                .valueStream()
                .filter(rule -> rule.path("rule-name").asText().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private WantedObject object(String title) throws UntranslatableException {
        return translate(enterprise).stream()
                .filter(object -> object.key().toString().startsWith(title))
                .findFirst()
                .orElseThrow();
    }

    private void assertRefused(String path, String reason) {
        assertThatExceptionOfType(UntranslatableException.class)
                .isThrownBy(() -> translate(enterprise))
                .satisfies(e -> assertThat(e.violations())
                        .extracting(violation -> violation.path().toString(), Violation::message)
                        .contains(tuple(path, reason)));
    }

    private static List<WantedObject> translate(JsonNode configuration) throws UntranslatableException {
        return Translations.translate(new SdCoreTranslation(), configuration);
    }
}
