package dev.trimtab.adapter.open5gs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.fixtures.open5gs.Operator;
import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateTest extends DatabaseFixture {
    /** Without the labels for usage, which UsageTest covers. */
    private JsonNode site() {
        JsonNode site = Enterprise.parse(adapter.state(ACME).replace("'", "")).at("/onf-site:site/0");
        site.path("device").forEach(device -> ((ObjectNode) device).remove("trimtab-usage:usage"));
        return site;
    }

    @Test
    void hssCannotFollowASingleServer() throws Exception {
        acme.addCard(1).set("/connectivity-service", "{'trimtab-open5gs:open5gs': {'hss-follows-changes': true}}");
        apply();
        acme.set("/sim-card/0", "{'enable': false}");
        apply();

        assertThat(documents()).hasSize(1);
        assertThat(adapter.remarks(ACME)).anyMatch(remark -> remark.reason().contains("until the MME forgets it"));
        await().until(() -> adapter.state(ACME).contains("no-change-stream"));
    }

    @Test
    void devicesAndCellsAreAsTheCoreReportsThem() throws Exception {
        IntStream.range(0, 103).forEach(acme::addCard);
        acme.set(
                        "/connectivity-service",
                        "{'trimtab-open5gs:open5gs': {'amf': '%s', 'smf': '%1$s'}}".formatted(core.metricsUrl()))
                .add("", "small-cell", "{'small-cell-id': 'a', 'address': '10.1.0.11', 'tac': '1'}")
                .add("", "small-cell", "{'small-cell-id': 'b', 'address': '10.1.0.12', 'tac': '1'}")
                .add("", "small-cell", "{'small-cell-id': 'c', 'address': 'gnb.example.org', 'tac': '1'}");
        apply();
        IntStream.range(0, 102).forEach(this::attach);
        core.detach(Operator.phone(0));
        core.connectBaseStation("10.1.0.11");
        acme.set("/sim-card/101", "{'trimtab-sim-cards:status': 'suspended'}");
        apply();

        await().until(() -> site().path("small-cell").findValuesAsText("up").equals(List.of("true", "false"))
                && site().path("slice").findPath("connected-devices").asInt() == 101);
        await().untilAsserted(() -> assertThat(site().path("device"))
                .contains(
                        Enterprise.parse("{'device-id': 'd0', 'state': {'connected': 'No'}}"),
                        Enterprise.parse(
                                "{'device-id': 'd101', 'state': {'connected': 'Yes', 'ip-address': '10.45.0.103'}}"),
                        Enterprise.parse("{'device-id': 'd102', 'state': {'connected': 'No'}}")));
        assertThat(site().path("sim-card"))
                .containsExactly(Enterprise.parse("{'sim-id': 'c101', 'trimtab-sim-cards:session': 'lasts'}"));

        core.close();
        await().until(() -> adapter.state(ACME).contains("amf-state"));
        assertThat(site().findValues("connected")).isEmpty();
        assertThat(site().has("small-cell")).isFalse();
        assertThat(site().at("/device/0/state/trimtab-subscribers:reason").asText())
                .contains("does not answer");
    }

    private void attachWithMetrics(int phones) throws Exception {
        IntStream.range(0, phones).forEach(acme::addCard);
        acme.set(
                "/connectivity-service",
                "{'trimtab-open5gs:open5gs': {'amf': '%s', 'smf': '%1$s'}}".formatted(core.metricsUrl()));
        apply();
        IntStream.range(0, phones).forEach(this::attach);
        await().until(() -> site().findValues("ip-address").size() == phones);
    }

    private void awaitSessions(int outdated, int withoutCard) {
        await().untilAsserted(() -> assertThat(site().path("trimtab-subscribers:sessions"))
                .isEqualTo(Enterprise.parse("{'outdated': %d, 'without-card': %d}".formatted(outdated, withoutCard))));
    }

    @Test
    void deviceWithoutASessionIsNotAttached() throws Exception {
        attachWithMetrics(3);
        core.idle(Operator.phone(0));
        core.detach(Operator.phone(1));
        core.askForUnknownDnn(Operator.phone(2));

        await().untilAsserted(() ->
                assertThat(site().findValuesAsText("connected")).containsExactlyInAnyOrder("Idle", "No", "No"));
    }

    @Test
    void sessionLastsHoweverItsCardHasLostItsService() throws Exception {
        attachWithMetrics(5);
        core.idle(Operator.phone(0));
        acme.set("/sim-card/0", "{'trimtab-sim-cards:status': 'suspended'}")
                .set("/device-group/0/device/1", "{'enable': false}");
        acme.at("/device-group/0").withArrayProperty("device").remove(4);
        acme.at("/device-group/0").withArrayProperty("device").remove(3);
        acme.at("").withArrayProperty("device").remove(4);
        acme.at("").withArrayProperty("sim-card").remove(4);
        apply();

        awaitSessions(0, 1);
        assertThat(site().path("sim-card").findValuesAsText("sim-id")).containsExactlyInAnyOrder("c0", "c1", "c3");
        assertThat(site().findValuesAsText("trimtab-sim-cards:session")).containsOnly("lasts");

        assertThat(attach(0).rejection()).isNotEmpty();
        assertThat(attach(1).rejection()).isNotEmpty();
        core.detach(Operator.phone(3));
        core.detach(Operator.phone(4));

        awaitSessions(0, 0);
        assertThat(site().path("sim-card"))
                .containsExactly(Enterprise.parse("{'sim-id': 'c0', 'trimtab-sim-cards:session': 'ended'}"));
        assertThat(site().findValuesAsText("connected")).containsExactlyInAnyOrder("No", "No", "Yes", "No");
    }

    @Test
    void sessionIsOutdatedUntilItsDeviceAttachesAgainOrTheChangeIsUndone() throws Exception {
        attachWithMetrics(3);
        acme.set("/device-group/0/mbr", "{'downlink': '2000000'}");
        apply();
        awaitSessions(3, 0);

        adapter.close();
        adapter = startAdapter();
        assertThat(attach(0).rejection()).isEmpty();
        apply();
        awaitSessions(2, 0);

        acme.set("/device-group/0/mbr", "{'downlink': '1000000000'}");
        apply();
        awaitSessions(1, 0);
        assertThat(site().path("device"))
                .filteredOn(device -> device.path("state").has("trimtab-subscribers:outdated-session"))
                .extracting(device -> device.path("device-id").asText())
                .containsExactly("d0");
    }

    @Test
    void hostsMustBeAllowed() {
        acme.set("/connectivity-service", "{'trimtab-open5gs:open5gs': {'amf': '%s'}}".formatted(core.metricsUrl()));
        for (String host : List.of(URI.create(core.metricsUrl()).getAuthority(), mongo.host())) {
            context.forbid(host);
            assertThatThrownBy(this::apply)
                    .isInstanceOf(BackendRefusedException.class)
                    .hasMessageContaining(host);
            acme.at("/connectivity-service").remove(Core.SETTINGS);
        }
    }
}
