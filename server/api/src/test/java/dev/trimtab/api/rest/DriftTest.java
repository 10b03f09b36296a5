package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.CommitPorts;
import dev.trimtab.core.transaction.EffectSource;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What people can do about a backend that differs from its configuration, or refuses it. */
class DriftTest {
    private static final String DRIFT = "/api/v1/targets/acme/drift";
    private static final String GOLD = "/aether/v2.1.x/acme/traffic-class/gold";
    private static final String CODE = "/api/v1/targets/probe/data?path=/lock/code";

    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir java.nio.file.Path folder) {
        rest = new RestFixture(folder);
        rest.hasBackend = true;
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    @BeforeEach
    void drift() {
        rest.answers.clear();
        rest.put(GOLD, "{'qci': 4}");
        rest.drift = new Drift(
                Instant.parse("2026-12-17T10:00:00Z"),
                List.of(
                        new Edit.Put(Path.parse("/traffic-class[traffic-class-id=gold]/qci"), "4", "7"),
                        new Edit.Put(Path.parse("/template[template-id=x]/description"), "\"a\"", "\"b\"")),
                2);
    }

    @Test
    void readerSeesTheDifferencesOfWhatItMayRead() {
        Answer answer = rest.sendAs(RestFixture.basic("reader"), "GET", DRIFT, "");

        assertThat(answer.json().path("checked").asText()).isEqualTo("2026-12-17T10:00:00Z");
        assertThat(answer.json().path("edits")).hasSize(1);
        assertThat(answer.json().path("edits").path(0).path("before").asInt()).isEqualTo(7);
    }

    @Test
    void whatTheBackendHasBecomesTheConfiguration() {
        rest.drift = new Drift(
                Instant.EPOCH,
                java.util.Objects.requireNonNull(rest.drift).edits().subList(0, 1),
                1);

        Answer answer = rest.post(DRIFT + "/adopt", "");

        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        assertThat(rest.get(GOLD).json().path("qci").asInt()).isEqualTo(7);
    }

    @Test
    void nothingIsSaidToBeTakenOverFromABackendThatCannotBeCompared() {
        rest.drift = null;

        assertThat(rest.post(DRIFT + "/adopt", "").status()).isEqualTo(503);
    }

    @Test
    void backendIsGivenTheConfigurationAgain() {
        assertThat(rest.post(DRIFT + "/correct", "").status()).isEqualTo(202);
        assertThat(rest.corrected).contains(new TargetId("acme"));
    }

    @Test
    void planOfACorrectionCorrectsNothingAndIsForThoseWhoMayCorrect() {
        rest.corrected.clear();

        assertThat(rest.post(DRIFT + "/correct?dry-run=true", "").json().has("drift"))
                .isTrue();
        assertThat(rest.post("/api/v1/drift/correct?selector=trimtab/name=acme&dry-run=true", "")
                        .json()
                        .at("/targets/0/outcome")
                        .asText())
                .isEqualTo("unchanged");
        assertThat(rest.sendAs(RestFixture.basic("reader"), "POST", DRIFT + "/correct?dry-run=true", "")
                        .status())
                .isEqualTo(403);
        assertThat(rest.post(DRIFT + "/correct?delete-most=maybe", "").status()).isEqualTo(400);
        assertThat(rest.corrected).isEmpty();
    }

    @Test
    void everyWayToWriteIsRefusedIfItMayNotOverwrite() {
        long undone = rest.put(GOLD, "{'qci': 5}").json().path("transaction").asLong();
        String operations =
                "{'operations': [{'operation': 'update', 'target': 'acme', 'path': '/traffic-class[traffic-class-id=gold]/qci', 'value': 6}]}";
        String set = "/api/v1/change-sets/"
                + rest.post("/api/v1/change-sets", "{}").json().path("id").asText();
        rest.post(set + "/operations", operations);
        rest.platform.kernel().transactions().extend(CommitPorts.of(new OverwritingEverything()));

        assertThat(List.of(
                        rest.put(GOLD + "?no-overwrite=true", "{'qci': 6}"),
                        rest.post("/api/v1/transactions?no-overwrite=true", operations),
                        rest.post("/api/v1/transactions/" + undone + "/rollback?no-overwrite=true", ""),
                        rest.post(set + "/commit?no-overwrite=true", "")))
                .allSatisfy(answer -> {
                    assertThat(answer.status()).as(answer.text()).isEqualTo(409);
                    assertThat(answer.json().path("type").asText()).endsWith("failed-precondition");
                    assertThat(answer.json().at("/conflicts/0/path").asText()).isEqualTo("/traffic-class");
                });
        assertThat(rest.get(GOLD).json().path("qci").asInt()).isEqualTo(5);
        assertThat(rest.post(set + "/commit", "").status()).isEqualTo(201);
    }

    private static final class OverwritingEverything implements EffectSource {
        @Override
        public boolean mayHaveEffects(TargetId target) {
            return false;
        }

        @Override
        public List<DestructiveEffect> ofChange(TargetSnapshot before, TargetSnapshot after, Lineage lineage) {
            return List.of();
        }

        @Override
        public List<DestructiveEffect> ofRemoval(TargetSnapshot present, boolean isUndo, boolean isUnconfirmed) {
            return List.of();
        }

        @Override
        public List<Overwrite> overwrites(TargetId target, Map<TargetId, TargetChange> changes) {
            return List.of(new Overwrite(Path.parse("/traffic-class"), "the device has another value"));
        }
    }

    @Test
    void deviceThatExistsBecomesTheConfigurationWithoutWhatTheModelDoesNotKnow() {
        rest.device = new DeviceConfiguration("{}", List.of());
        assertThat(rest.post("/api/v1/targets/acme/import", "").text()).contains("lacks most of the configuration");
        rest.put("/aether/v2.1.x/acme", "{}");
        rest.device = new DeviceConfiguration(
                "{\"onf-traffic-class:traffic-class\":[{\"traffic-class-id\":\"old\",\"qci\":9}]}",
                List.of(new Violation(
                        Path.parse("/vendor"), "unknown-element", null, "the model has no such node", null)));

        Answer preview = rest.get("/api/v1/targets/acme/import");
        Answer done = rest.post("/api/v1/targets/acme/import", "");

        assertThat(preview.json().path("foreign").path(0).path("path").asText()).isEqualTo("/vendor");
        assertThat(done.status()).as(done.text()).isEqualTo(201);
        assertThat(rest.get("/aether/v2.1.x/acme/traffic-class/old")
                        .json()
                        .path("qci")
                        .asInt())
                .isEqualTo(9);
    }

    @Test
    void secretsOfADeviceAreTakenOverWithoutBeingShown() {
        String writer = RestFixture.basic("writer");
        rest.device = new DeviceConfiguration("{\"probe:lock\":{\"code\":\"swordfish\"}}", List.of());

        Answer preview = rest.sendAs(writer, "GET", "/api/v1/targets/probe/import", "");
        rest.sendAs(writer, "POST", "/api/v1/targets/probe/import", "");

        assertThat(preview.text()).contains("(secret)").doesNotContain("swordfish");
        assertThat(rest.get(CODE).text()).contains("swordfish");

        rest.drift = new Drift(
                Instant.EPOCH, List.of(new Edit.Put(Path.parse("/lock/code"), "\"swordfish\"", "\"barracuda\"")), 1);
        Answer drift = rest.sendAs(writer, "GET", "/api/v1/targets/probe/drift", "");
        rest.sendAs(writer, "POST", "/api/v1/targets/probe/drift/adopt", "");

        assertThat(drift.text()).contains("/lock/code").doesNotContain("swordfish", "barracuda");
        assertThat(rest.get(CODE).text()).contains("barracuda");
    }

    @ParameterizedTest
    @CsvSource({
        "PUT,   /qci, 5",
        "PATCH, '',   {'qci': 5}",
    })
    void refusedTransactionIsUndoneEverywhereOnRequest(String method, String below, String body) {
        refuse();

        assertUndone(rest.send(method, GOLD + below + "?undo-if-refused=true", body));
    }

    @Test
    void refusedChangeSetAndRefusedRollbackAreUndoneToo() {
        String set = "/api/v1/change-sets/"
                + rest.post("/api/v1/change-sets", "{}").json().path("id").asText();
        String operation =
                "{'operation': 'update', 'target': 'acme', 'path': '/traffic-class[traffic-class-id=gold]/qci',"
                        + " 'value': 5}";
        rest.post(set + "/operations", "{'operations': [" + operation + "]}");
        rest.put(GOLD, "{'qci': 3}");
        String transaction = rest.put(GOLD, "{'qci': 4}").header("Trimtab-Transaction");
        refuse();

        assertUndone(rest.post("/api/v1/transactions/" + transaction + "/rollback?undo-if-refused=true", ""));
        assertUndone(rest.post(set + "/commit?undo-if-refused=true&force=true", ""));
        assertThat(rest.get(set).json().path("changes")).hasSize(1);
    }

    private static void refuse() {
        rest.answers.add(new TargetResult(
                new TargetId("acme"), 1, new Revision(1), TargetResult.Status.REFUSED, Instant.EPOCH, "full"));
    }

    private static void assertUndone(Answer answer) {

        assertThat(answer.status()).isEqualTo(502);
        assertThat(answer.json().path("undone-by").asLong()).isPositive();
        assertThat(rest.get("/api/v1/transactions/" + answer.json().path("undone-by"))
                        .json()
                        .path("comment")
                        .asText())
                .as("readers of other targets see it, too")
                .contains("refused")
                .doesNotContain("acme");
        assertThat(answer.json().path("detail").asText()).contains("full");
        assertThat(rest.get(GOLD).json().path("qci").asInt()).isEqualTo(4);
    }

    @Test
    void refusedTransactionThatItsAuthorMayNotUndoIsSaidToStand() {
        refuse();

        Answer answer = rest.sendAs(RestFixture.basic("writer"), "PUT", GOLD + "/qci?undo-if-refused=true", "5");

        assertThat(answer.status()).isEqualTo(502);
        assertThat(answer.json().path("detail").asText()).contains("is committed", "not be undone", "writer may not");
        assertThat(rest.get(GOLD).json().path("qci").asInt()).isEqualTo(5);
    }
}
