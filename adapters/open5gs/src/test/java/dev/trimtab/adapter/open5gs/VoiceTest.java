package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.objects.Translations;
import dev.trimtab.fixtures.open5gs.Apn;
import dev.trimtab.fixtures.open5gs.Operator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonDocument;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers with voice and a second APN. Where a test has {@code isOld}, release 0.5.0 has imported them. */
class VoiceTest extends DatabaseFixture {
    private static final String OPTIONS = "trimtab-open5gs:open5gs";

    @BeforeEach
    void plant() {
        acme.clear();
        for (int number : List.of(1, 2)) {
            subscribers.insertOne(Operator.subscriber(number));
            edit(number, Updates.pushEach("slice.0.session", List.of(Operator.voice(), Operator.session("admin"))));
            edit(number, Updates.set("ambr.downlink.value", 2));
        }
    }

    private void take(boolean isOld) throws BackendException {
        List<String> before = documents();
        acme.replace(
                adapter.inspector().orElseThrow().discover(ACME, acme.json()).configuration());
        if (isOld) {
            acme.asOfRelease05();
        }
        correct();
        assertThat(documents()).isEqualTo(before);
        assertThat(drift()).isEmpty();
    }

    private void report() throws BackendException {
        report(false);
    }

    private void report(boolean isUndo) throws BackendException {
        adapter.apply(
                ACME, acme.configuration(), new ChangeInfo(Optional.empty(), isUndo, false, 0, Set.of(), true, false));
    }

    private void switchOffAndOn(String group) throws BackendException {
        for (boolean isOn : List.of(false, true)) {
            acme.use(group).put("enable", isOn);
            report();
        }
    }

    private List<Apn> apns(int number) {
        return core.apns(Operator.phone(number));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newCardGetsWhatTheOthersHaveAfterAnImport(boolean isOld) throws Exception {
        take(isOld);
        assertThat(importAll()).isEmpty();
        acme.addCard(3)
                .add("/device-group/1", "device", "{'device-id': 'd3'}")
                .add("/device-group/2", "device", "{'device-id': 'd3'}");
        apply();

        assertThat(acme.at("").path("device-group")).hasSize(3);
        assertThat(apns(3)).isEqualTo(apns(1)).extracting(Apn::name).containsExactly("internet", "ims", "admin");
        assertThat(Translations.unaccounted(
                        new Open5gsTranslation(), acme.configuration().json()))
                .isEmpty();
        assertThat(attach(3)).isEqualTo(attach(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void movedGroupsKeepEverything(boolean isOld) throws Exception {
        take(isOld);
        List<Apn> before = apns(1);
        for (String group : List.of("ims-devices", "admin-devices", "internet-devices")) {
            acme.move(group, 2);
            apply();
        }

        assertThat(apns(1)).isEqualTo(before).anyMatch(Apn::hasVoice);
        assertThat(attach(1).sessions()).containsKey("2/ffffff/ims");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void groupsComeBackAfterARestartAndAnEditInTheWebUi(boolean isOld) throws Exception {
        take(isOld);
        List<Apn> before = apns(1);
        acme.use("internet-devices").put("enable", false);
        acme.use("ims-devices").put("enable", false);
        apply();
        assertThat(apns(1)).containsExactly(before.getLast());
        edit(1, Updates.set("slice.0.session.0.ue.ipv6", "2001:db8::1"));
        adapter.close();
        adapter = startAdapter();
        importAll();
        for (String group : List.of("ims-devices", "internet-devices")) {
            acme.use(group).put("enable", true);
            apply();
        }

        assertThat(apns(1)).isEqualTo(apns(2)).isEqualTo(before);
        assertThat(documents().getFirst()).contains("2001:db8::1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void editsOfOthersSurviveAMoveAndAPauseAndAreImported(boolean isOld) throws Exception {
        take(isOld);
        report();
        edit(
                1,
                Updates.combine(
                        Updates.set("slice.0.session.1.type", 1),
                        Updates.set("slice.0.session.1.qos.index", 69),
                        Updates.set("slice.0.session.1.pcc_rule", List.of()),
                        Updates.set("ambr.downlink.value", 3)));
        List<String> edited = documents();
        acme.move("ims-devices", 2);
        report();
        assertThat(attach(1).sessions()).containsKey("2/ffffff/ims");
        edit(1, Updates.combine(Updates.set("imeisv", "4370816125816151"), Updates.inc("security.sqn", -32)));
        acme.use("ims-devices").put("enable", false);
        report();
        acme.move("ims-devices", 1);
        acme.use("ims-devices").put("enable", true);
        report();
        assertThat(documents()).isEqualTo(edited);
        assertThat(drift()).hasSize(1);

        importAll();

        assertThat(drift()).isEmpty();
        assertThat(documents()).isEqualTo(edited);
    }

    @Test
    void rateThatRelease05TookFromTheTotalComesBack() throws Exception {
        subscribers.updateMany(
                Filters.empty(),
                Updates.combine(
                        Updates.popLast("slice.0.session"),
                        Updates.set("ambr.downlink", BsonDocument.parse("{value: 100, unit: 2}"))));
        take(true);
        Configuration earlier = acme.configuration();
        List<String> before = documents();
        acme.set("/device-group/0/mbr", "{'downlink': '50000000'}");
        apply();
        assertThat(apns(1).getFirst().totalDownlink()).isEqualTo(100_000_000);
        acme.set("/device-group/0/mbr", "{'downlink': '200000000'}");
        apply();
        assertThat(apns(1).getFirst().downlink()).isEqualTo(200_000_000);

        undoTo(earlier);

        assertThat(documents()).isEqualTo(before);
    }

    @Test
    void otherDefaultApnIsDrift() throws Exception {
        take(false);
        report();
        edit(
                1,
                Updates.set(
                        "slice.0.session",
                        List.of(Operator.voice(), Operator.session("internet"), Operator.session("admin"))));
        acme.set("/device-group/0/mbr", "{'downlink': '5000'}");
        report();
        assertThat(apns(1).getFirst().name()).isEqualTo("ims");
        assertThat(drift()).hasSize(1);

        correct();

        assertThat(apns(1)).isEqualTo(apns(2));
    }

    @Test
    void optionsAreWrittenAndTheirLimitsAreNamed() throws Exception {
        take(false);
        Configuration before = acme.configuration();
        acme.set("/device-group/0/" + OPTIONS, "{'dnn-order': 9, 'subscriber-mbr': {'downlink': '3000000'}}")
                .set(
                        "/device-group/1/" + OPTIONS,
                        "{'session-type': 'ipv4', 'pre-emption-vulnerability': true, 'pcc-rules': {}}");
        acme.at("/device-group/2").remove(OPTIONS);
        assertThat(adapter.forecast(ACME, before, acme.configuration(), false).warnings())
                .anyMatch(line -> line.contains("no longer sets"))
                .anyMatch(line -> line.contains("subscriber-mbr"));
        apply();

        assertThat(apns(1).getFirst()).isEqualTo(new Apn("ims", 5, 3_000_000, 3_000_000, false, false, true));
        assertThat(drift()).isEmpty();
    }

    @Test
    void importTakesDeletionsAndAFreedAddress() throws Exception {
        edit(1, Updates.set("slice.0.session.0.ue.ipv4", "10.45.0.5"));
        take(false);
        subscribers.deleteOne(Filters.eq("imsi", Operator.imsi(1)));
        edit(2, Updates.popLast("slice.0.session"));
        edit(2, Updates.set("slice.0.session.0.ue.ipv4", "10.45.0.5"));
        List<String> before = documents();

        assertThat(importAll()).singleElement().asString().contains(Operator.imsi(1), "leaves its groups");
        correct();

        assertThat(drift()).isEmpty();
        assertThat(documents()).isEqualTo(before);
    }

    @Test
    void importTakesWhatTheCoreTakes() throws Exception {
        edit(
                1,
                Updates.combine(
                        Updates.set("msisdn", List.of("1001")),
                        Updates.set("slice.0.session.0.qos.index", 82),
                        Updates.unset("slice.0.session.2.ambr"),
                        Updates.set("subscriber_status", 1)));
        edit(2, Updates.unset("slice.0.session.1.pcc_rule.0.qos.arp"));
        List<String> before = documents();

        assertThat(String.join("\n", importAll()))
                .contains("subscriber_status, which Open5GS ignores", "PCC rules of ims");

        assertThat(acme.at("").path("sim-card")).hasSize(2);
        assertThat(documents()).isEqualTo(before);
        assertThat(apns(1).getLast().downlink()).isEqualTo(2_000_000_000);
        assertThat(drift()).isEmpty();
    }

    @Test
    void addressOfAnOlderVersionStaysUntilItIsImportedAndDeleted() throws Exception {
        take(true);
        edit(1, Updates.set("slice.0.session.0.ue.addr", "10.45.0.5"));
        assertThat(drift()).isEmpty();
        acme.set("/device-group/0/mbr", "{'downlink': '5000'}");
        correct();

        assertThat(importAll()).singleElement().asString().contains("ue.addr");
        assertThat(acme.at("/device/0").findValuesAsText("address")).containsExactly("10.45.0.5");

        acme.at("/device/0").remove(DeviceAccounting.FIXED);
        apply();
        assertThat(documents().getFirst()).doesNotContain("10.45.0.5");
    }

    @Test
    void removedSessionStaysAwayUntilItIsImportedAndGivenAgain() throws Exception {
        take(false);
        edit(2, Updates.popLast("slice.0.session"));
        List<String> edited = documents();
        switchOffAndOn("admin-devices");
        assertThat(documents()).isEqualTo(edited);
        assertThat(adapter.remarks(ACME)).anyMatch(remark -> remark.reason().contains("Somebody has changed"));

        var withSession = acme.json().deepCopy();
        acme.replace(
                adapter.inspector().orElseThrow().discover(ACME, acme.json()).configuration());
        adapter.inspector().orElseThrow().prepareImport(ACME, acme.configuration());
        report();
        acme.replace(withSession);
        report();
        assertThat(apns(2)).isEqualTo(apns(1));
    }

    @Test
    void undoOfARetirementKeepsWhatOthersHaveAddedAndDeleted() throws Exception {
        take(false);
        edit(
                1,
                Updates.combine(
                        Updates.push("slice.0.session", Operator.session("mms")),
                        Updates.set("ambr.downlink.value", 7)));
        subscribers.deleteOne(Filters.eq("imsi", Operator.imsi(2)));
        List<Apn> edited = apns(1);
        var active = acme.json().deepCopy();
        acme.at("/sim-card/0").put(CardTranslation.STATUS, "retired");
        acme.at("/sim-card/1").put(CardTranslation.STATUS, "in-stock");
        report();
        acme.replace(active);
        report(true);

        assertThat(documents()).hasSize(1);
        assertThat(apns(1)).isEqualTo(edited);
        correct();
        assertThat(apns(1)).hasSize(3).isEqualTo(apns(2));
    }

    @Test
    void deletedSubscriberIsNamedByEachChangeAndNoPreviewCreatesIt() throws Exception {
        take(false);
        subscribers.deleteOne(Filters.eq("imsi", Operator.imsi(2)));
        for (int rate : List.of(5000, 6000)) {
            acme.set("/device-group/0/mbr", "{'downlink': '%d'}".formatted(rate));
            assertThatThrownBy(this::report).hasMessageContainingAll(Operator.imsi(2), "is gone");
        }
        Configuration before = acme.configuration();
        importAll();
        assertThat(adapter.preview(ACME, before, new ChangeInfo(Optional.empty(), true, false, 0, Set.of(), true, true))
                        .toString())
                .contains("skip subscriber")
                .doesNotContain("create");
    }

    @Test
    void defaultDnnIsInADefaultSliceAndANewCardIsLikeTheOthers() throws Exception {
        subscribers.updateMany(
                Filters.empty(),
                Updates.push(
                        "slice",
                        BsonDocument.parse("{sst: 2, default_indicator: false, session: [%s]}"
                                .formatted(Operator.session("iot").toJson()))));
        take(false);
        acme.addCard(3);
        List.of(1, 2, 3).forEach(group -> acme.add("/device-group/" + group, "device", "{'device-id': 'd3'}"));
        apply();
        assertThat(subscribers.countDocuments(Filters.eq("slice.1.default_indicator", false)))
                .isEqualTo(3);

        List<String> before = documents();
        var earlier = acme.json().deepCopy();
        for (String dnn : List.of("iot", "internet")) {
            if (dnn.equals("iot")) {
                acme.set("/device-group/0/" + OPTIONS, "{'dnn-order': 4}")
                        .set("/device-group/3/" + OPTIONS, "{'dnn-order': 1}");
            } else {
                acme.move("internet-devices", 2);
            }
            apply();
            assertThat(subscribers.countDocuments(Filters.and(
                            Filters.eq("slice.0.default_indicator", true), Filters.eq("slice.0.session.0.name", dnn))))
                    .isEqualTo(3);
            acme.replace(earlier.deepCopy());
            undoTo(acme.configuration());
            assertThat(documents()).isEqualTo(before);
        }
    }

    @Test
    void groupThatIsOffKeepsTheTotalRateAndTheDefaultThroughAnImport() throws Exception {
        take(false);
        acme.use("internet-devices").put("enable", false);
        apply();
        edit(1, Updates.set("slice.0.session.0.qos.index", 69));
        importAll();

        assertThat(acme.json().findValues("subscriber-mbr")).hasSize(1);
        assertThat(acme.json().findValuesAsText("dnn-order")).containsOnlyOnce("1");
    }

    @Test
    void lostBaselineIsNamed() throws Exception {
        take(false);
        acme.use("ims-devices").put("enable", false);
        apply();
        mongo.database(database).getCollection("trimtab_baselines").drop();
        acme.use("ims-devices").put("enable", true);
        apply();

        assertThat(adapter.remarks(ACME)).anyMatch(remark -> remark.reason().contains("trimtab_baselines"));
    }
}
