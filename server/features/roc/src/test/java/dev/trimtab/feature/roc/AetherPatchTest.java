package dev.trimtab.feature.roc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AetherPatchTest {
    private static final String ACME = "/aether/v2.1.x/acme";
    private static final String OTHER = "/aether/v2.1.x/other";

    private RestFixture rest;

    @BeforeEach
    void start(@TempDir Path folder) {
        rest = new RestFixture(
                folder,
                List.of(p -> new RocFeature(
                        p.kernel(), p.picks(), p.history(), p.base().backends(), p.backendService())));
        rest.put("/system/v1.0.x/system/system/targets/target/other", "{'model': 'aether', 'version': '2.1.0'}");
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private Answer patch(String body) {
        return rest.patch("/aether-roc-api", body);
    }

    @Test
    void starDoesNotStandForEveryEntry() {
        rest.put("/probe/v1.0.x/probe/things/thing/x", "{'big': '1'}");

        assertThat(patch("{'default-target': 'probe', 'Deletes': {'things-1.0.0': {'thing': [{'name': '*'}]}}}")
                        .status())
                .isEqualTo(400);
        assertThat(rest.get("/probe/v1.0.x/probe/things/thing/x/big").text()).isEqualTo("\"1\"");
    }

    @Test
    void removedTargetIsNoLongerListed() {
        rest.delete("/api/v1/targets/other");

        assertThat(rest.get("/targets").text()).contains("acme").doesNotContain("other");
    }

    @Test
    void objectsOfSeveralTargetsAreOneTransaction() {
        Answer answer = patch("""
                {'default-target': 'acme', 'Extensions': {'change-name-100': 'first'},
                 'Updates': {
                  'traffic-class-2.1.0': [{'traffic-class-id': 'video', 'qci': 2},
                    {'traffic-class-id': 'audio', 'additionalProperties': {'enterprise-id': 'other'}}],
                  'application-2.1.0': [{'application-id': 'wall', 'address': '10.0.0.0/24',
                    'endpoint': [{'endpoint-id': 'web', 'port-start': 80, 'traffic-class': 'video',
                      'mbr': {'uplink': 500000000}}]}]}}
                """);
        var transaction = rest.get("/api/v1/transactions/" + answer.json().get("transaction"));

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.json().get("targets")).hasSize(2);
        assertThat(rest.get(ACME + "/application/wall/endpoint/web/mbr/uplink").text())
                .isEqualTo("\"500000000\"");
        assertThat(rest.get(OTHER + "/traffic-class/audio").status()).isEqualTo(200);
        assertThat(transaction.json().get("comment").asText()).isEqualTo("first");
    }

    @Test
    void synchronizeGoesToTheBackendsOfTheEnterprisesWhateverItsUrlNames() {
        assertThat(rest.post("/sdcore/synchronize/sdcore-adapter-v2", "").status())
                .isEqualTo(409);
        rest.hasBackend = true;

        Answer answer = rest.post("/sdcore/synchronize/sdcore-adapter-v2", "");

        assertThat(answer.json().get("response").asText()).endsWith("acme, other");
        assertThat(rest.corrected).map(Object::toString).containsExactly("acme", "other");
    }

    @Test
    void transactionIsAppliedOnlyWhenItsBackendHasSaidSo() {
        rest.hasBackend = true;
        rest.put(ACME + "/traffic-class/video", "{'qci': 2}");

        assertThat(rest.get("/transactions").json().findValuesAsText("state")).containsOnly("COMMITTED");
    }

    @Test
    void oneWrongObjectStopsAll() {
        Answer answer = patch("""
                {'default-target': 'acme', 'Updates': {'traffic-class-2.1.0': [
                  {'traffic-class-id': 'video', 'qci': 2}, {'traffic-class-id': 'audio', 'qci': 999}]}}
                """);

        assertThat(answer.status()).isEqualTo(422);
        assertThat(rest.get(ACME + "/traffic-class").text()).isEqualTo("[]");
    }

    @Test
    void unchangedMembersAreLeftAlone() {
        rest.put(ACME + "/traffic-class/video", "{'qci': 2, 'arp': 3}");
        patch("""
                {'default-target': 'acme', 'Updates': {'traffic-class-2.1.0': [{'traffic-class-id': 'video',
                  'qci': 30, 'arp': 5, 'additionalProperties': {'unchanged': 'qci,pelr'}}]}}
                """);

        assertThat(rest.get(ACME + "/traffic-class/video/qci").text()).isEqualTo("2");
        assertThat(rest.get(ACME + "/traffic-class/video/arp").text()).isEqualTo("5");
    }

    @Test
    void deletesTakeAnEntryOrItsMembers() {
        rest.put(ACME + "/traffic-class/video", "{'qci': 2, 'arp': 3}");
        rest.put(ACME + "/traffic-class/audio", "{'qci': 4}");
        Answer answer = patch("""
                {'default-target': 'acme', 'Deletes': {'traffic-class-2.1.0': [
                  {'traffic-class-id': 'audio', 'qci': 4, 'additionalProperties': {'unchanged': 'qci'}},
                  {'traffic-class-id': 'video', 'arp': 3}]}}
                """);

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(rest.get(ACME + "/traffic-class/audio").status()).isEqualTo(404);
        assertThat(rest.get(ACME + "/traffic-class/video/arp").status()).isEqualTo(404);
        assertThat(rest.get(ACME + "/traffic-class/video/qci").text()).isEqualTo("2");
    }

    @Test
    void deletesTakeOnlyTheLeavesThatTheyName() {
        rest.put(ACME + "/template/cam", "{'default-behavior': 'DENY-ALL', 'description': 'd', 'mbr': {'uplink': 5}}");
        rest.put(ACME + "/site/rome", "{'description': 'd'}");
        String deletes = "{'default-target': 'acme', 'Deletes': {%s}}";

        Answer named = patch(deletes.formatted("""
                'template-2.1.0': [{'template-id': 'cam', 'description': 'd', 'mbr': {}}],
                'site-2.1.0': [{'site-id': 'rome', 'device': []}]"""));
        Answer noObject = patch(deletes.formatted("'template-2.1.0': [{'template-id': 'cam', 'mbr': null}]"));

        assertThat(named.status()).as(named.text()).isEqualTo(200);
        assertThat(noObject.status()).isEqualTo(422);
        assertThat(rest.get(ACME + "/template/cam/description").status()).isEqualTo(404);
        assertThat(rest.get(ACME + "/template/cam/mbr/uplink").text()).isEqualTo("\"5\"");
        assertThat(rest.get(ACME + "/site/rome").status()).isEqualTo(404);
    }

    @Test
    void emptyContainerAtTheTopDeletesNothing() {
        Answer answer = patch("{'default-target': 'system', 'Deletes': {'system-1.0.0': {}}}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.json().get("changed").asBoolean()).isFalse();
    }

    @Test
    void undefinedIsNoIdentifier() {
        Answer key = patch("{'default-target': 'acme', 'Updates': {'site-2.1.0': [{'site-id': 'undefined'}]}}");
        Answer target = patch("{'default-target': 'undefined', 'Updates': {'site-2.1.0': [{'site-id': 'a'}]}}");

        assertThat(key.status()).isEqualTo(422);
        assertThat(key.json().at("/violations/0/value").asText()).isEqualTo("undefined");
        assertThat(target.status()).isEqualTo(422);
    }

    @Test
    void wrongIdentifiersAreToldWithEverythingElseThatIsWrong() {
        Answer answer = patch("""
                {'default-target': 'acme', 'Updates': {
                  'traffic-class-2.1.0': [{'traffic-class-id': 'undefined', 'qci': 999}, {'qci': 1},
                    {'traffic-class-id': 'BAD!', 'qci': 2}, {'traffic-class-id': 'audio', 'qci': 998}]}}
                """);

        assertThat(answer.status()).as(answer.text()).isEqualTo(422);
        assertThat(answer.json().get("violations"))
                .extracting(violation -> violation.path("value").asText())
                .containsExactlyInAnyOrder("undefined", "", "999", "BAD!", "998");
        assertThat(rest.get(ACME + "/traffic-class").text()).isEqualTo("[]");
    }

    @Test
    void whatIsNotKnownIsRefused() {
        assertThat(patch("{'default-target': 'acme', 'Updates': {'site-9.9.9': [{'site-id': 'a'}]}}")
                        .status())
                .isEqualTo(400);
        assertThat(patch("{'default-target': 'acme', 'Extensions': {'other-999': 1}}")
                        .status())
                .isEqualTo(400);
        assertThat(patch("{'Updates': {'site-2.1.0': [{'site-id': 'a'}]}}").status())
                .isEqualTo(400);
        assertThat(patch("{'default-target': 'acme', 'Update': {}}").status()).isEqualTo(400);
    }
}
