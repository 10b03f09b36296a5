package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.changes.ImportFirst;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Authors;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The one timeline of changes and edits at devices, and the files of the history and the audit log. */
final class HistoryTest {
    private static final String HISTORY = "/api/v1/history";
    private static final String GOLD = "/aether/v2.1.x/acme/traffic-class/gold";
    private static final TargetId ACME = new TargetId("acme");

    private RestFixture rest;

    @BeforeEach
    void serve(@TempDir java.nio.file.Path folder) {
        rest = new RestFixture(folder);
        rest.put(GOLD, "{'qci': 5}");
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private List<String> rows(String query) {
        return lines(rest.get(HISTORY + "?" + query).json());
    }

    private static List<String> lines(JsonNode page) {
        return page.required("rows")
                .valueStream()
                .map(row -> Stream.of("kind", "who", "what", "result", "reason")
                        .filter(row::has)
                        .map(member -> row.path(member).asText())
                        .collect(Collectors.joining(" | ")))
                .toList();
    }

    private void editAtDevice(String user, int qci, boolean isObserved) {
        var edit = new Edit.Put(Path.parse("/traffic-class[traffic-class-id=gold]/qci"), Integer.toString(qci), "5");
        new DeviceArchive(rest.store, nextMillisecond())
                .add(
                        ACME,
                        new DeviceVersion.Content(
                                new DeviceVersion.Configuration("{}", List.of()),
                                Instant.EPOCH,
                                new ModelId("aether", "2.1.0"),
                                Revision.NONE,
                                isObserved,
                                List.of(),
                                List.of(edit),
                                List.of(new DeviceVersion.Author(user, "192.0.2.50")),
                                false,
                                false,
                                "",
                                List.of()));
        var _ = nextMillisecond();
    }

    /** The archive counts milliseconds, so the order of a version and a transaction needs one between them. */
    private static Clock nextMillisecond() {
        long now = System.currentTimeMillis();
        await().pollInterval(Duration.ofMillis(1)).until(() -> System.currentTimeMillis() > now + 1);
        return Clock.systemUTC();
    }

    private void importAs(String principal, String target, String path, String json, String comment) {
        var id = new TargetId(target);
        var _ = rest.platform
                .kernel()
                .transactions()
                .commit(new Command(
                                Principal.ofServer(principal, Source.SERVER),
                                List.of(Operation.Replace.ofJson(id, Path.parse(path), json)),
                                comment,
                                "",
                                Map.of(),
                                false)
                        .withLineages(Map.of(id, Lineage.importFrom("default"))));
    }

    @Test
    void changesAndEditsAtTheDeviceAreOneTimelineThatSaysWhatChanged() {
        editAtDevice("noc-2", 7, false);
        rest.patch(GOLD, "{'qci': 6}");

        assertThat(rows("target=acme"))
                .containsExactly(
                        "change | admin | Class (QCI) 5 → 6 on traffic class gold | committed",
                        "edit | noc-2 | Class (QCI) 5 → 7 on traffic class gold",
                        "change | admin | Add traffic class gold | committed");
        assertThat(rest.get("/api/v1/transactions?target=acme").json().path("transactions"))
                .hasSize(2);
    }

    @Test
    void filtersFindEditsAtTheDeviceToo() {
        Instant start = Instant.now(nextMillisecond()).truncatedTo(ChronoUnit.MILLIS);
        editAtDevice("noc-2", 7, false);
        Instant end = Instant.now();
        editAtDevice("noc-3", 8, false);
        List<String> edit = List.of("edit | noc-2 | Class (QCI) 5 → 7 on traffic class gold");

        assertThat(rows("principal=noc-2")).isEqualTo(edit);
        assertThat(rows("since=" + start + "&until=" + end)).isEqualTo(edit);
        assertThat(rows("kind=edit&selector=*")).hasSize(2);
        assertThat(rows("kind=edit&target=probe")).isEmpty();
        assertThat(rows("target=acme&path=/site")).isEmpty();
        assertThat(rows("kind=change")).hasSize(3).allMatch(row -> row.startsWith("change"));
        assertThat(rows("before=3")).hasSize(2).allMatch(row -> row.contains("Add target"));
        for (String wrong : List.of("kind=commit", "before=x", "format=xlsx", "format=csv&limit=1")) {
            assertThat(rest.get(HISTORY + "?" + wrong).status()).as(wrong).isEqualTo(400);
        }
    }

    @Test
    void readerSeesOnlyTheRowsOfWhatTheyMayRead() {
        editAtDevice("noc-2", 7, false);

        for (String user : List.of("berliner", "stranger", "nobody")) {
            for (String query : List.of("", "?target=acme", "?format=csv")) {
                assertThat(rest.sendAs(RestFixture.basic(user), "GET", HISTORY + query, "")
                                .text())
                        .doesNotContain("gold", "noc-2");
            }
        }
        assertThat(rest.sendAs(RestFixture.basic("reader"), "GET", HISTORY, "").text())
                .contains("gold", "noc-2");
    }

    @Test
    void editAtAnObservedDeviceIsOneRow() {
        editAtDevice("noc-2", 7, true);
        importAs(
                Authors.OBSERVER,
                "acme",
                "/traffic-class[traffic-class-id=gold]/qci",
                "7",
                Authors.of("noc-2", "192.0.2.50").and(Authors.of("ann", "")).after(Authors.OBSERVED));

        assertThat(List.of(rows("kind=edit"), rows("principal=noc-2"), rows("principal=ann")))
                .containsOnly(List.of("edit | noc-2, ann | Class (QCI) 5 → 7 on traffic class gold"));
    }

    @Test
    void undoneChangeSaysWhoUndidItAndWhyOnAnyPage() {
        long change = rest.patch(GOLD, "{'qci': 6}").json().path("transaction").asLong();
        long undo = rest.post("/api/v1/transactions/" + change + "/rollback?comment=too+slow", "")
                .json()
                .path("transaction")
                .asLong();

        assertThat(rows("limit=1"))
                .containsExactly("change | admin | As an undo: Class (QCI) 6 → 5 on traffic class gold | committed");
        assertThat(rows("limit=1&before=" + undo))
                .containsExactly(
                        "change | admin | Class (QCI) 5 → 6 on traffic class gold | undone | by admin: too slow");

        rest.post("/api/v1/transactions/" + undo + "/rollback", "");
        assertThat(rows("limit=1&before=" + undo).getFirst()).endsWith("committed");
    }

    @Test
    void importOfTwelveTargetsIsOneRowHoweverThePagesAreCut() {
        for (int i = 0; i < 12; i++) {
            rest.put("/system/v1.0.x/system/system/targets/target/s" + i, "{'model': 'probe', 'version': '1.0.0'}");
        }
        for (int i = 0; i < 12; i++) {
            importAs("ann", "s" + i, "/things", "{\"probe:thing\":[{\"name\":\"a\"}]}", "imported from the backend");
            if (i % 4 == 0) {
                editAtDevice("noc-2", i, false);
                rest.patch(GOLD, "{'qci': " + (10 + i) + "}");
            }
        }
        JsonNode all = rest.get(HISTORY).json();

        assertThat(all.at("/rows/0/what").asText()).isEqualTo("Import of the configuration");
        assertThat(all.at("/rows/0/targets")).hasSize(12);
        assertThat(all.at("/rows/0/transactions")).hasSize(12);
        assertThat(lines(all)).filteredOn(row -> row.contains("Import")).hasSize(1);
        for (int limit = 1; limit < 4; limit++) {
            List<JsonNode> paged = new ArrayList<>();
            String before = "";
            do {
                JsonNode page = rest.get(HISTORY + "?limit=" + limit + "&before=" + before)
                        .json();
                page.required("rows").forEach(paged::add);
                before = page.path("next").asText();
            } while (!before.isEmpty());
            assertThat(paged).containsExactlyElementsOf(all.path("rows"));
        }
    }

    @Test
    void importsThatChangesHaveMadeFirstAreRowsOfTheirOwn() {
        importAs("ann", "acme", "/traffic-class[traffic-class-id=gold]/qci", "7", ImportFirst.COMMENT);
        importAs("ann", "acme", "/traffic-class[traffic-class-id=gold]/qci", "8", ImportFirst.COMMENT);

        assertThat(rows("principal=ann")).hasSize(2);
    }

    @Test
    void removalOfATargetAndItsUndoNameTheTargetAndNotItsValues() {
        String entry = "/system/v1.0.x/system/system/targets/target/spare";
        rest.put(entry, "{'model': 'probe', 'version': '1.0.0'}");
        importAs("ann", "spare", "/things", "{\"probe:thing\":[{\"name\":\"a\"},{\"name\":\"b\"}]}", "");
        long removal = rest.post(
                        "/api/v1/transactions?allow-effects=delete",
                        "{'operations': [{'operation': 'delete', 'target': 'system', 'path': '/system/targets/target[name=spare]'}]}")
                .json()
                .required("transaction")
                .asLong();
        assertThat(rows("limit=1")).containsExactly("change | admin | Delete target spare | committed");

        rest.post("/api/v1/transactions/" + removal + "/rollback", "");
        assertThat(rows("limit=1")).containsExactly("change | admin | As an undo: Add target spare | committed");
    }

    @Test
    void filesHaveTheRangeAndKeepUsersTextAsText() {
        Instant start = Instant.now(nextMillisecond()).truncatedTo(ChronoUnit.MILLIS);
        rest.patch(GOLD + "?comment=%3D1%2B1,+%22x%22", "{'qci': 6}");
        editAtDevice("@noc", 7, false);
        rest.sendAs(RestFixture.basic("-2+3"), "GET", HISTORY, "");

        assertThat(rest.get(HISTORY + "?format=csv&since=" + start).text().lines())
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("\ufefftime,kind,what,targets,who,"),
                        line -> assertThat(line).contains(",edit,Class (QCI) 5 → 7 on traffic class gold,acme,'@noc,"),
                        line -> assertThat(line).endsWith(",admin,committed,,\"'=1+1, \"\"x\"\"\",4,"));
        await().untilAsserted(() -> assertThat(
                        rest.get("/api/v1/audit?format=csv&since=" + start).text())
                .startsWith("\ufefftime,who,method,")
                .contains(",change,done,4,", ",sign-in,denied,")
                .doesNotContain(",change,done,3,", ",-2+3"));
    }

    @Test
    void fileHasMoreRowsThanAPage() {
        for (int i = 0; i < 520; i++) {
            importAs("user-" + i, "probe", "/lock/code", "\"secret-" + i + "\"", "");
        }

        assertThat(rest.get(HISTORY + "?format=csv&target=probe").text())
                .hasLineCount(521)
                .doesNotContain("secret-");
    }
}
