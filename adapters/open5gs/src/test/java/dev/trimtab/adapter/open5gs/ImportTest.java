package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.fixtures.open5gs.Operator;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ImportTest extends DatabaseFixture {
    @BeforeEach
    void keepOnlyTheEndpoint() {
        acme.clear();
    }

    private String device(int number) {
        return acme.at("/device/" + number).path("device-id").asText();
    }

    private void plant(int count) {
        subscribers.insertMany(
                IntStream.range(0, count).mapToObj(Operator::subscriber).toList());
    }

    @Test
    void equalSubscribersShareAGroupAndNoDocumentChanges() throws Exception {
        plant(8);
        edit(1, Updates.set("ambr.downlink", BsonDocument.parse("{value: 10, unit: 2}")));
        edit(2, Updates.push("slice.0.session", Operator.session("5G.ims")));
        edit(
                3,
                Updates.push(
                        "slice",
                        BsonDocument.parse("{sst: 2, sd: 'AB', session: [%s]}"
                                .formatted(Operator.session("internet").toJson()))));
        edit(
                4,
                Updates.combine(
                        Updates.set("slice.0.session.0.ue.ipv4", "10.45.0.5"),
                        Updates.set(
                                "slice.0.session.0.ipv4_framed_routes", List.of("192.168.9.0/24", "192.168.7.0/24"))));
        edit(
                5,
                Updates.combine(
                        Updates.set("slice.0.session.0.ue.ipv4", "172.16.3.3"),
                        Updates.set("msisdn", List.of("49151000", "49151001"))));
        edit(
                6,
                Updates.combine(
                        Updates.set("security.op", Operator.OPC),
                        Updates.unset("security.opc"),
                        Updates.set("security.amf", "9001")));
        edit(7, Updates.set("imsi", "suspended-" + Operator.imsi(7)));
        List<String> before = documents();
        Configuration empty = acme.configuration();

        assertThat(importAll())
                .containsExactly(
                        "stays in the database only: a second MSISDN; subscribers such as 001010000000005: 1",
                        "stays in the database only: that a slice is no default slice; subscribers such as 001010000000003: 1");

        assertThat(acme.at("").path("sim-card")).hasSize(8);
        assertThat(acme.json().findValuesAsText("sim-id")).allMatch(id -> id.matches("sim-[a-z]+"));
        assertThat(acme.json().findValuesAsText("device-id")).allMatch(id -> id.matches("sim-[a-z]+"));
        assertThat(acme.at("")
                        .path("device-group")
                        .valueStream()
                        .map(group -> group.path("device").size()))
                .containsExactly(6, 1, 1, 1, 1);
        assertThat(acme.at("/device-group/1/trimtab-open5gs:open5gs/subscriber-mbr")
                        .path("downlink")
                        .asText())
                .isEqualTo("10000000");
        assertThat(acme.at("/sim-card/7").path(CardTranslation.STATUS).asText()).isEqualTo("suspended");
        assertThat(drift()).isEmpty();
        correct();
        assertThat(documents()).isEqualTo(before);

        JsonNode first = acme.json();
        assertThat(importAll()).isEmpty();
        assertThat(acme.json()).isEqualTo(first);

        undoTo(empty);
        assertThat(documents()).isEqualTo(before);
    }

    @Test
    void whatDoesNotFitIsNamedAndStays() throws Exception {
        plant(11);
        edit(0, Updates.set("slice.0.session.0.ue.ipv4", "10.45.0.5"));
        edit(1, Updates.set("slice.0.session.0.ue.ipv4", "10.45.0.5"));
        edit(2, Updates.set("slice.0.session.0.qos.index", 256));
        edit(3, Updates.set("ambr.uplink.value", 1e9));
        edit(4, Updates.set("security.k", "secret"));
        edit(5, Updates.set("slice.0.sst", 1L));
        edit(6, Updates.set("slice.0.session.0.ipv4_framed_routes", List.of("192.168.7.1/24")));
        edit(7, Updates.set("slice", List.of()));
        edit(8, Updates.set("imsi", 1010000000008L));
        subscribers.insertOne(Operator.subscriber(9));
        edit(10, Updates.rename("slice", "pdn"));
        List<String> before = documents();

        assertThat(String.join("\n", importAll()))
                .doesNotContain("secret")
                .containsSubsequence(
                        "its imsi is no string",
                        "01: another subscriber has the fixed address 10.45.0.5",
                        "02: the 5QI",
                        "03: a bit rate",
                        "04: k, and opc or op",
                        "05: the sst",
                        "06: a framed route",
                        "07: it has no slice",
                        "09: there are 2 documents",
                        "10: it has the field pdn of Open5GS before 2.2.0");
        assertThat(acme.at("").path("sim-card").findValuesAsText("imsi")).containsExactly(Operator.imsi(0));
        assertThat(documents()).isEqualTo(before);
    }

    @Test
    void secondImportTakesEditsAndNewcomersButSwitchesNoCardOn() throws Exception {
        plant(3);
        var _ = importAll();
        acme.set("/sim-card/2", "{'trimtab-sim-cards:status': 'retired'}");
        apply();
        edit(1, Updates.set("slice.0.session.0.qos.index", 7));
        subscribers.insertMany(List.of(Operator.subscriber(2), Operator.subscriber(3)));
        List<String> before = documents();

        assertThat(importAll())
                .anyMatch(line -> line.contains("02: it has service in the database, but not in the configuration"));

        assertThat(acme.at("/device-group/0").findValuesAsText("device-id"))
                .containsExactly(device(0), device(2), device(3));
        assertThat(acme.at("/device-group/1").findValuesAsText("device-id")).containsExactly(device(1));
        assertThat(documents()).isEqualTo(before);
    }

    @Test
    void secondImportLeavesADeviceInItsIpDomain() throws Exception {
        plant(2);
        edit(0, Updates.set("slice.0.session.0.ue.ipv4", "10.45.0.9"));
        edit(1, Updates.set("slice.0.session.0.ue.ipv4", "10.46.0.9"));
        var _ = importAll();
        JsonNode groups = acme.at("").path("device-group").deepCopy();
        subscribers.updateMany(Filters.empty(), Updates.unset("slice.0.session.0.ue"));

        var _ = importAll();

        assertThat(acme.at("").path("device-group")).hasSize(2).isEqualTo(groups);
        assertThat(acme.at("").findValues("address")).isEmpty();
    }

    @Test
    void siteTakesOnlyTheImsisOfItsDefinition() throws Exception {
        plant(2);
        edit(1, Updates.set("imsi", "999700000000001"));
        acme.set("", "{'imsi-definition': {'mcc': '999', 'mnc': '70', 'enterprise': 0, 'format': 'CCCNNSSSSSSSSSS'}}");

        assertThat(importAll()).contains("subscribers whose IMSI fits the imsi-definition of no site: 1");
        assertThat(acme.at("").path("sim-card").findValuesAsText("imsi")).containsExactly("999700000000001");
    }

    @Test
    void databaseThatAnotherTargetUsesNeedsADefinition() throws Exception {
        plant(2);
        edit(1, Updates.set("imsi", "999700000000001"));
        adapter.apply(new TargetId("other"), acme.configuration());

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(this::importAll)
                .withMessageContainingAll("another target uses", "imsi-definition");

        acme.set("", "{'imsi-definition': {'mcc': '999', 'mnc': '70', 'enterprise': 0, 'format': 'CCCNNSSSSSSSSSS'}}");
        var _ = importAll();
        assertThat(acme.at("").path("sim-card").findValuesAsText("imsi")).containsExactly("999700000000001");
    }
}
