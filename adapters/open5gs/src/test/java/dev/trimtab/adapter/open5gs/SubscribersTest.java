package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.fixtures.open5gs.Attach;
import dev.trimtab.fixtures.open5gs.Operator;
import dev.trimtab.fixtures.open5gs.Phone;
import dev.trimtab.fixtures.open5gs.SimulatedOpen5gs;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubscribersTest extends DatabaseFixture {
    private static final long GIGABIT = 1_000_000_000;
    private static final String INTERNET = "1/ffffff/internet";
    private static final String UNKNOWN = "Cannot find IMSI in DB";

    @Test
    void phoneGetsWhatItsGroupsSay() throws Exception {
        acme.addCard(1)
                .addSecondSlice("iot")
                .set("/sim-card/0", "{'trimtab-sim-cards:msisdn': '4915112345'}")
                .set("/device-group/0/mbr", "{'uplink': '2500000'}")
                .set(
                        "/device/0",
                        "{'trimtab-addresses:fixed-address': [{'ip-domain': 'pool', 'address': '10.45.0.5', 'network': [{'prefix': '192.168.7.0/24'}]}]}");
        apply();

        assertThat(attach(1))
                .isEqualTo(new Attach(
                        "",
                        List.of("4915112345"),
                        Map.of(
                                INTERNET,
                                new Attach.PduSession(
                                        9, 8, 2_500_000, GIGABIT, "10.45.0.5", List.of("192.168.7.0/24"), 0),
                                "10/00002b/iot",
                                new Attach.PduSession(9, 8, 64_000, 64_000, "", List.of(), 0))));

        acme.at("/device/0").remove("trimtab-addresses:fixed-address");
        acme.at("/sim-card/0").remove("trimtab-sim-cards:msisdn");
        acme.set("/slice/0/device-group/0", "{'enable': false}");
        apply();

        assertThat(attach(1))
                .isEqualTo(new Attach(
                        "",
                        List.of(),
                        Map.of("10/00002b/iot", new Attach.PduSession(9, 8, 64_000, 64_000, "", List.of(), 0))));
        assertThat(drift()).isEmpty();
    }

    /** The keys are those of test set 1 in 3GPP TS 35.207. */
    @Test
    void cardMayChangeFromAnOpcToAnOp() throws Exception {
        acme.addCard(1);
        apply();
        acme.set(
                "/sim-card/0",
                "{'trimtab-sim-cards:keys': {'k': '465b5ce8b199b49faa5f0a2ee238a6bc', 'op': 'cdc202d5123e20f62b6d676ac72cb318'}}");
        apply();

        assertThat(attach(1).rejection()).isEqualTo("MAC failure");
        assertThat(core.attach(new Phone(
                                Operator.imsi(1),
                                "465b5ce8b199b49faa5f0a2ee238a6bc",
                                "cd63cb71954a9f4e48a5994e37a02baf"))
                        .rejection())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /sim-card/0              | {'trimtab-sim-cards:status': 'suspended'}
            /sim-card/0              | {'enable': false}
            /device-group/0/device/0 | {'enable': false}
            /slice/0/device-group/0  | {'enable': false}""")
    void suspensionBarsThePhoneAndLosesNothing(String node, String change) throws Exception {
        subscribers.insertOne(Operator.subscriber(1));
        acme.addCard(1);
        apply();
        Configuration active = acme.configuration();
        List<String> before = documents();

        acme.set(node, change);
        assertThat(adapter.forecast(ACME, active, acme.configuration(), false).warnings())
                .containsExactly(ChangeEffects.SESSION_LASTS);
        apply();
        core.reportEquipment(Operator.phone(1));

        assertThat(attach(1).rejection()).isEqualTo(UNKNOWN);
        assertThat(adapter.remarks(ACME)).extracting(Remark::reason).contains(ChangeEffects.SESSION_LASTS);
        assertThat(drift()).isEmpty();

        undoTo(active);
        assertThat(documents()).isEqualTo(before);
        assertThat(adapter.remarks(ACME)).extracting(Remark::reason).doesNotContain(ChangeEffects.SESSION_LASTS);
    }

    @Test
    void sequenceNumberNeverGoesBack() throws Exception {
        Phone phone = Operator.phone(1);
        Configuration without = acme.configuration();
        acme.addCard(1).set("/sim-card/0/trimtab-sim-cards:keys", "{'first-sqn': '000000000100'}");
        apply();
        assertThat(subscribers.countDocuments(Filters.eq("security.sqn", 256))).isOne();
        assertAttaches(phone);

        subscribers.drop();
        correct();
        assertAttaches(phone);

        edit(1, Updates.set("security.sqn", 5_000_000L));
        assertAttaches(phone);
        acme.set("/device-group/0/mbr", "{'uplink': '5000'}")
                .set("/sim-card/0/trimtab-sim-cards:keys", "{'amf': '9001'}");
        apply();
        assertAttaches(phone);

        Map<String, String> backup = context.storage().read("");
        edit(1, Updates.set("security.sqn", 9_000_000L));
        assertAttaches(phone);
        undoTo(without);
        assertThat(documents()).isEmpty();
        adapter.close();
        context.restore(backup);
        adapter = startAdapter();
        apply();
        assertAttaches(phone);

        edit(1, Updates.set("security.sqn", 20_000_000L));
        assertAttaches(phone);
        acme.at("/connectivity-service").remove("core-5g");
        apply();
        acme.set(
                "/connectivity-service",
                "{'core-5g': {'endpoint': '%s'}}".formatted(mongo.endpoint(database + "-new")));
        apply();
        try (var moved = new SimulatedOpen5gs(mongo.subscribers(database + "-new"))) {
            assertThat(moved.attach(phone).rejection()).isEmpty();
        }
    }

    private void assertAttaches(Phone phone) {
        assertThat(core.attach(phone).rejection()).isEmpty();
    }

    @Test
    void voiceIsNotTheDefaultDnn() throws Exception {
        acme.addCard(1).addSecondSlice("ims").set("/slice/1", "{'sst': '1', 'sd': 'ffffff'}");
        apply();

        assertThat(documents().getFirst()).containsSubsequence("\"internet\"", "\"ims\"");
    }

    @Test
    void suspendedCardThatSomebodyAddsAgainIsAMajorAlarm() throws Exception {
        acme.addCard(1).set("/sim-card/0", "{'enable': false}");
        apply();
        subscribers.insertOne(Operator.subscriber(1));

        assertThat(drift()).singleElement().asString().contains("it can attach", "2 documents");
        await().until(() -> adapter.state(ACME).contains("barred-card-can-attach"));
    }

    @Test
    void renamedSliceAndDnnKeepTheOperatorsRules() throws Exception {
        subscribers.insertOne(Operator.subscriber(1));
        acme.addCard(1).set("/slice/0", "{'sd': '7'}").set("/ip-domain/0", "{'dnn': 'web'}");
        apply();

        assertThat(attach(1).sessions())
                .isEqualTo(Map.of("1/000007/web", new Attach.PduSession(9, 8, GIGABIT, GIGABIT, "", List.of(), 1)));
        assertThat(documents().getFirst()).contains("shelf 1", "64b7f0c2a1b2c3d4e5f60001");
    }

    @Test
    void foreignSubscribersAreNotTakenOver() {
        subscribers.insertMany(List.of(
                Operator.subscriber(1), Operator.subscriber(2), Operator.subscriber(3), Operator.subscriber(5)));
        edit(5, Updates.set("security.opc", Operator.k(9)));
        edit(1, Updates.set("security.k", Operator.k(9)));
        edit(2, Updates.push("slice.0.session", Operator.session("ims")));
        edit(3, Updates.set("slice.0.session.0.ue.ipv4", "10.45.0.5"));
        List<String> before = documents();

        assertRefused(fresh().addCard(4).addCard(1), "001010000000001 with another key");
        assertRefused(fresh().addCard(2), "more sessions than its groups give it");
        assertRefused(fresh().addCard(3), "a fixed address or network that its device lacks");
        assertRefused(fresh().addCard(5), "another OPc");
        assertRefused(
                fresh().addCard(4)
                        .set(
                                "/device/0",
                                "{'trimtab-addresses:fixed-address': [{'ip-domain': 'pool', 'address': '10.45.0.5'}]}"),
                "has the fixed address 10.45.0.5");
        assertThat(documents()).isEqualTo(before);
    }

    @Test
    void enterprisesOfOneDatabaseKeepTheirSubscribers() throws Exception {
        acme.addCard(1);
        apply();
        var other = new TargetId("other");

        for (String endpoint :
                List.of(mongo.endpoint(database), mongo.endpoint(database).replace("127.0.0.1", "localhost"))) {
            var neighbour = new Enterprise(endpoint);
            assertThat(adapter.inspector()
                            .orElseThrow()
                            .discover(other, neighbour.json())
                            .configuration())
                    .isEqualTo(neighbour.json());
            assertThatThrownBy(() -> adapter.apply(other, neighbour.addCard(1).configuration()))
                    .hasMessageContaining("belongs to another target");
        }
        assertThat(attach(1).rejection()).isEmpty();
    }

    private Enterprise fresh() {
        return new Enterprise(mongo.endpoint(database));
    }

    private void assertRefused(Enterprise enterprise, String reason) {
        assertThatThrownBy(() -> adapter.apply(ACME, enterprise.configuration()))
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void driftIsCorrectedBesideADocumentThatCannotBeUnderstood() throws Exception {
        acme.addCard(1).addCard(2).addCard(3).addCard(4);
        apply();
        assertThat(attach(1).rejection()).isEmpty();
        assertThat(drift()).as("what the core writes is no drift").isEmpty();

        edit(1, Updates.set("slice.0.session.0.qos.index", 9.0));
        edit(2, Updates.set("slice", "gold"));
        edit(3, Updates.set("security.opc", "0".repeat(32)));
        subscribers.deleteOne(Filters.eq("imsi", Operator.imsi(4)));
        assertThat(attach(1).sessions()).isEmpty();
        assertThat(drift()).hasSize(4).noneMatch(text -> text.contains("00000000000"));
        correct();

        assertThat(List.of(attach(1), attach(3), attach(4)))
                .allMatch(attach -> attach.sessions().containsKey(INTERNET));
        assertThat(drift())
                .singleElement()
                .asString()
                .contains("001010000000002 cannot be understood", "slice is no array");
        await().until(() -> adapter.state(ACME).contains("unreadable-documents"));

        acme.set("/sim-card/0", "{'enable': false}");
        apply();
        assertThat(attach(1).rejection()).isEqualTo(UNKNOWN);
        assertRefused(acme.set("/device-group/0/mbr", "{'uplink': '5000'}"), "001010000000002 cannot be understood");
        assertThat(documents()).anyMatch(document -> document.contains("\"slice\": \"gold\""));
    }

    @Test
    void storageAndPreviewsHaveNoSecrets() throws Exception {
        subscribers.insertOne(Operator.subscriber(1));
        apply();
        acme.addCard(1).addCard(2).set("/sim-card/0", "{'trimtab-sim-cards:msisdn': '4915112345'}");
        String preview = adapter.preview(ACME, acme.configuration()).toString();
        apply();

        assertThat(preview).contains("adopt subscriber 001010000000001", "create subscriber 001010000000002");
        assertThat(preview + context.storage().read(""))
                .doesNotContainIgnoringCase("465b5ce8", Operator.OPC, "4915112345");
    }
}
