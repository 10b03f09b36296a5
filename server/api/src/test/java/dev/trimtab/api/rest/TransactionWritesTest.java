package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of several targets and paths as one transaction. */
final class TransactionWritesTest {
    private static final String URL = "/api/v1/transactions";
    private static final String ACME = "/aether/v2.1.x/acme";
    private static final String PROBE = "/probe/v1.0.x/probe";

    private RestFixture rest;

    @BeforeEach
    void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private static String operation(String kind, String target, String path, String value) {
        return "{'operation': '" + kind + "', 'target': '" + target + "', 'path': '" + path + "'"
                + (value.isEmpty() ? "" : ", 'value': " + value) + "}";
    }

    private static String body(String... operations) {
        return "{'operations': [" + String.join(", ", operations) + "]}";
    }

    @Test
    void changesOfSeveralTargetsAreOneTransaction() {
        rest.put(ACME + "/traffic-class/old", "{'qci': 3}");
        rest.put(ACME + "/traffic-class/video", "{'qci': 2, 'arp': 3}");

        Answer answer = rest.post(
                URL,
                body(
                        operation("delete", "acme", "/traffic-class[traffic-class-id=old]", ""),
                        operation("create", "acme", "/traffic-class[traffic-class-id=gold]", "{'qci': 4}"),
                        operation("update", "acme", "/traffic-class[traffic-class-id=video]", "{'arp': 5}"),
                        operation("replace", "probe", "/things", "{'thing': [{'name': 'a', 'big': '7'}]}")));

        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        assertThat(answer.header("location")).isEqualTo(URL + "/" + answer.header("trimtab-transaction"));
        assertThat(answer.json().path("targets").findValuesAsText("target")).containsExactly("acme", "probe");
        assertThat(rest.get(ACME + "/traffic-class").json().findValuesAsText("traffic-class-id"))
                .containsExactlyInAnyOrder("gold", "video");
        assertThat(rest.get(ACME + "/traffic-class/video").json().path("qci").asInt())
                .isEqualTo(2);
        assertThat(rest.get(PROBE + "/things/thing/a/big").text()).contains("7");
    }

    @Test
    void nothingIsChangedWhereOneOperationIsRefused() {
        Answer answer = rest.post(
                URL,
                body(
                        operation("create", "acme", "/traffic-class[traffic-class-id=gold]", "{'qci': 4}"),
                        operation("create", "probe", "/things/thing[name=a]", "{'big': 'much'}")));

        assertThat(answer.status()).isEqualTo(422);
        assertThat(rest.get(ACME + "/traffic-class/gold").status()).isEqualTo(404);
    }

    @Test
    void everyMistakeIsToldWithTheNumberOfItsOperation() {
        Answer answer = rest.post(
                URL,
                body(
                        operation("create", "acme", "/traffic-class[traffic-class-id=gold]", "{'qci': 0, 'arp': 77}"),
                        operation("create", "acme", "/site[", "{}"),
                        operation("create", "probe", "/things/thing[name=a]", "{'big': 1}"),
                        operation("update", "absent", "/things", "{}"),
                        "{'operation': 'merge', 'target': 'acme', 'path': '/site', 'value': 1, 'why': 2}",
                        operation("update", "probe", "/nothing", "{}")));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.problem()).isEqualTo("malformed");
        assertThat(told(answer))
                .containsExactly(
                        "1 range",
                        "1 range",
                        "2 malformed",
                        "4 not-found",
                        "5 malformed",
                        "5 malformed",
                        "6 not-found");
    }

    @Test
    void brokenRulesAreToldOfAllTargets() {
        Answer answer = rest.post(
                URL,
                body(
                        operation("create", "probe", "/things/thing[name=a]", "{'big': 1}"),
                        operation(
                                "create", "acme", "/site[site-id=rome]/device[device-id=x]", "{'sim-card': 'absent'}"),
                        operation("create", "probe", "/things/thing[name=a]", "{'big': 1}")));

        assertThat(told(answer)).containsExactly("2 leafref", "3 failed-precondition");
    }

    private static List<String> told(Answer answer) {
        JsonNode violations = answer.json().path("violations");
        return StreamSupport.stream(violations.spliterator(), false)
                .map(one -> one.path("operation").asText("-") + " "
                        + one.path("rule").asText())
                .toList();
    }

    @Test
    void revisionsOfSeveralTargetsAreExpected() {
        rest.put(ACME + "/traffic-class/video", "{'qci': 2}");
        String change = operation("update", "acme", "/traffic-class[traffic-class-id=video]", "{'qci': 3}");

        Answer stale = rest.post(URL, "{'revisions': {'acme': 1, 'probe': 7}, 'operations': [" + change + "]}");
        Answer fresh = rest.post(URL, "{'revisions': {'acme': 1, 'probe': 0}, 'operations': [" + change + "]}");

        assertThat(stale.status()).as(stale.text()).isEqualTo(409);
        assertThat(stale.json().path("target").asText()).isEqualTo("probe");
        assertThat(fresh.status()).as(fresh.text()).isEqualTo(201);
    }

    @Test
    void dryRunAnswersWithTheDifferenceAndChangesNothing() {
        Answer answer = rest.post(
                URL + "?dry-run=true",
                body(operation("create", "acme", "/traffic-class[traffic-class-id=gold]", "{'qci': 4}")));

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.header("location")).isEmpty();
        assertThat(answer.json().at("/targets/0/edits/0/path").asText()).contains("gold");
        assertThat(rest.get(ACME + "/traffic-class/gold").status()).isEqualTo(404);
    }

    @Test
    void optionsOfEveryOtherWriteHold() {
        rest.hasBackend = true;
        String change = "{'comment': 'für Gold', 'operations': ["
                + operation("create", "acme", "/traffic-class[traffic-class-id=gold]", "{'qci': 4}") + "]}";

        Answer first = rest.post(URL, change, "Idempotency-Key", "k-1", "Prefer", "wait=1");
        Answer again = rest.post(URL, change, "Idempotency-Key", "k-1");
        long index = first.json().path("transaction").asLong();
        rest.answers.add(new TargetResult(
                new TargetId("acme"), index, new Revision(1), TargetResult.Status.REFUSED, Instant.EPOCH, "full"));
        Answer refused = rest.post(URL, change, "Idempotency-Key", "k-1", "Prefer", "wait=1");

        assertThat(first.status()).as(first.text()).isEqualTo(202);
        assertThat(again.status()).isEqualTo(201);
        assertThat(again.json().path("transaction").asLong()).isEqualTo(index);
        assertThat(rest.get(URL + "/" + index).json().path("comment").asText()).isEqualTo("für Gold");
        assertThat(refused.status()).isEqualTo(502);
    }

    @Test
    void whoMayReadOnlyIsDeniedAndHearsNothingOfWhatIsHidden() {
        String body = body(
                operation("create", "acme", "/traffic-class[traffic-class-id=gold]", "{'qci': 0}"),
                operation("create", "probe", "/things/thing[name=a]", "{'big': 'much'}"));

        Answer reader = rest.sendAs(RestFixture.basic("reader"), "POST", URL, body);

        assertThat(reader.status()).isEqualTo(403);
        assertThat(told(reader)).containsExactly("1 denied", "2 not-found");
        assertThat(reader.text()).contains("target probe does not exist").doesNotContain("much");
    }

    @Test
    void tagIsRefusedSinceItNamesNoTarget() {
        Answer answer = rest.post(URL, body(operation("delete", "acme", "/site", "")), "If-Match", "\"1\"");

        assertThat(answer.status()).isEqualTo(400);
    }
}
