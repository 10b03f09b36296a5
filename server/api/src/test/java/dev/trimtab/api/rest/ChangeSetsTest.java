package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drafts over REST: from the first edit to the commit. */
final class ChangeSetsTest {
    private static final String SETS = "/api/v1/change-sets";
    private static final String ACME = "/aether/v2.1.x/acme";

    private RestFixture rest;

    @BeforeEach
    void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private String create(String title) {
        Answer answer = rest.post(SETS, "{'title': '" + title + "'}");
        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        return answer.header("location");
    }

    private Answer add(String set, String kind, String target, String path, String value) {
        return rest.post(set + "/operations", "{'operations': [" + operation(kind, target, path, value) + "]}");
    }

    private static String operation(String kind, String target, String path, String value) {
        return "{'operation': '" + kind + "', 'target': '" + target + "', 'path': '" + path + "'"
                + (value.isEmpty() ? "" : ", 'value': " + value) + "}";
    }

    @Test
    void editsAreReviewedCommittedAndGone() {
        rest.put(ACME + "/traffic-class/video", "{'qci': 2, 'arp': 3}");
        String set = create("quicker video");

        Answer added = add(set, "update", "acme", "/traffic-class[traffic-class-id=video]/qci", "4");

        assertThat(added.status()).as(added.text()).isEqualTo(200);
        JsonNode change = added.json().path("changes").path(0);
        assertThat(change.path("number").asInt()).isEqualTo(1);
        assertThat(change.path("operation").asText()).isEqualTo("update");
        assertThat(change.path("value").asInt()).isEqualTo(4);
        assertThat(change.path("before").asInt()).isEqualTo(2);
        JsonNode summary = rest.get(SETS).json().path("changeSets").path(0);
        assertThat(summary.path("title").asText()).isEqualTo("quicker video");
        assertThat(summary.path("operations").asInt()).isEqualTo(1);
        assertThat(summary.path("targets").path(0).asText()).isEqualTo("acme");
        assertThat(rest.get(ACME + "/traffic-class/video/qci").text())
                .as("not yet")
                .isEqualTo("2");

        JsonNode review = rest.get(set + "/review").json();
        assertThat(review.path("valid").asBoolean()).as(review.toString()).isTrue();
        assertThat(review.path("edits")).hasSize(1);
        assertThat(review.path("edits").path(0).path("after").asInt()).isEqualTo(4);

        Answer commit = rest.post(set + "/commit", "{'comment': 'why not'}");
        assertThat(commit.status()).as(commit.text()).isEqualTo(201);
        assertThat(rest.get(commit.header("location")).json().path("comment").asText())
                .isEqualTo("why not");
        assertThat(rest.get(ACME + "/traffic-class/video/qci").text()).isEqualTo("4");
        assertThat(rest.get(set).status()).isEqualTo(404);
        assertThat(rest.get(SETS).json().path("changeSets")).isEmpty();
    }

    @Test
    void newTargetAndWhatIsInItAreOneCommit() {
        String set = create("");

        Answer added = rest.post(
                set + "/operations",
                "{'operations': ["
                        + operation(
                                "create",
                                "system",
                                "/system/targets/target[name=globex]",
                                "{'model': 'aether', 'version': '2.1.0'}")
                        + ", "
                        + operation("create", "globex", "/traffic-class[traffic-class-id=gold]", "{'qci': 4}") + "]}");

        assertThat(added.status()).as(added.text()).isEqualTo(200);
        assertThat(add(set, "update", "globex", "/traffic-class[traffic-class-id=gold]/arp", "77")
                        .status())
                .isEqualTo(422);
        assertThat(add(set, "update", "globex", "/traffic-class[traffic-class-id=gold]/arp", "7")
                        .status())
                .isEqualTo(200);
        assertThat(rest.get("/api/v1/targets/globex").status()).isEqualTo(404);
        assertThat(rest.post(set + "/commit", "").status()).isEqualTo(201);
        assertThat(rest.get("/aether/v2.1.x/globex/traffic-class/gold/arp").text())
                .isEqualTo("7");
    }

    @Test
    void whatOthersChangedMeanwhileIsAConflictUntilTheOwnerDecides() {
        rest.put(ACME + "/traffic-class/video", "{'qci': 2, 'arp': 3}");
        String set = create("");
        add(set, "update", "acme", "/traffic-class[traffic-class-id=video]", "{'qci': 4, 'pdb': 100}");
        rest.put(ACME + "/traffic-class/video/arp", "5");
        assertThat(rest.get(set + "/review").json().path("conflicts"))
                .as("another leaf")
                .isEmpty();
        rest.put(ACME + "/traffic-class/video/qci", "3");

        Answer refused = rest.post(set + "/commit", "");

        assertThat(refused.status()).as(refused.text()).isEqualTo(409);
        assertThat(refused.json().path("conflicts")).hasSize(1);
        JsonNode conflict = refused.json().path("conflicts").path(0);
        assertThat(conflict.path("path").asText()).isEqualTo("/traffic-class[traffic-class-id=video]/qci");
        assertThat(conflict.path("before").asInt()).isEqualTo(2);
        assertThat(conflict.path("now").asInt()).isEqualTo(3);
        assertThat(conflict.path("mine").asInt()).isEqualTo(4);
        assertThat(rest.get(set + "/review").json().path("conflicts")).hasSize(1);

        add(set, "update", "acme", "/traffic-class[traffic-class-id=video]/qci", "4");
        assertThat(rest.get(set + "/review").json().path("conflicts")).isEmpty();
        assertThat(rest.post(set + "/commit", "").status()).isEqualTo(201);
        assertThat(rest.get(ACME + "/traffic-class/video").json().path("arp").asInt())
                .isEqualTo(5);
    }

    @Test
    void readsShowTheConfigurationWithTheEdits() {
        rest.put(ACME + "/traffic-class/video", "{'qci': 2}");
        String set = create("");
        String draft = "change-set=" + set.substring(SETS.length() + 1);
        add(set, "update", "acme", "/traffic-class[traffic-class-id=video]/qci", "4");
        add(set, "create", "acme", "/traffic-class[traffic-class-id=gold]", "{'qci': 1}");
        add(set, "create", "system", "/system/targets/target[name=new]", "{'model': 'aether', 'version': '2.1.0'}");
        add(set, "create", "new", "/traffic-class[traffic-class-id=a]", "{'qci': 1}");

        String tagOfAll = rest.get(ACME + "/traffic-class").header("etag");
        assertThat(rest.get(ACME + "/traffic-class?" + draft, "If-None-Match", tagOfAll)
                        .text())
                .as("the revision of the target says nothing about the edits")
                .contains("gold");
        String tag = rest.get(ACME + "/traffic-class/video/qci").header("etag");
        assertThat(rest.get(ACME + "/traffic-class/video/qci?" + draft, "If-None-Match", tag)
                        .text())
                .isEqualTo("4");
        assertThat(rest.get(ACME + "/traffic-class/video/qci").text()).isEqualTo("2");
        assertThat(rest.get("/api/v1/targets/new/data?path=/traffic-class&" + draft)
                        .json()
                        .findValuesAsText("traffic-class-id"))
                .containsExactly("a");
        assertThat(rest.get("/api/v1/targets?" + draft).json().findValuesAsText("name"))
                .contains("new", "acme");
        assertThat(rest.get("/api/v1/targets").json().findValuesAsText("name")).doesNotContain("new");
        String leaf = "/application[application-id=a]/endpoint[endpoint-id=b]/traffic-class";
        assertThat(rest.get("/api/v1/targets/acme/pick-list?path="
                                + leaf.replace("[", "%5B").replace("]", "%5D") + "&" + draft)
                        .json()
                        .findValuesAsText("value"))
                .contains("gold", "video");
        assertThat(rest.get("/api/v1/targets/acme/pick-list?path="
                                + leaf.replace("[", "%5B").replace("]", "%5D"))
                        .json()
                        .at("/source/path")
                        .asText())
                .isEqualTo("/traffic-class[traffic-class-id=*]/traffic-class-id");
        add(
                set,
                "create",
                "acme",
                "/application[application-id=cam]/endpoint[endpoint-id=in]",
                "{'traffic-class': 'gold'}");
        String gold = "/traffic-class%5Btraffic-class-id=gold%5D";
        assertThat(rest.get("/api/v1/targets/acme/references?path=" + gold + "&" + draft)
                        .json()
                        .findValuesAsText("path"))
                .containsExactly("/application[application-id=cam]/endpoint[endpoint-id=in]/traffic-class");
        assertThat(rest.get("/api/v1/search?q=gold&" + draft).json().findValuesAsText("path"))
                .contains("/traffic-class[traffic-class-id=gold]");
        assertThat(rest.get("/api/v1/search?q=gold").json().path("results")).isEmpty();
        assertThat(rest.get(ACME + "?revision=1&" + draft).status()).isEqualTo(400);
        assertThat(rest.sendAs(RestFixture.basic("reader"), "GET", ACME + "?" + draft, "")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void reviewShowsNothingOfAPathThatItsOwnerMayNotRead() {
        String berliner = RestFixture.basic("berliner");
        rest.put(ACME + "/site/rome", "{'display-name': 'colosseum'}");
        String set = rest.sendAs(berliner, "POST", SETS, "{}").header("location");
        String own = operation("update", "acme", "/site[site-id=berlin]/description", "'tower'");
        String other = operation("update", "acme", "/site[site-id=rome]/description", "'forum'");

        Answer refused = rest.sendAs(berliner, "POST", set + "/operations", "{'operations': [" + other + "]}");
        Answer added = rest.sendAs(berliner, "POST", set + "/operations", "{'operations': [" + own + "]}");
        rest.put(ACME + "/site/rome", "{'display-name': 'pantheon'}");
        String review = rest.sendAs(berliner, "GET", set + "/review", "").text();

        assertThat(refused.status()).isEqualTo(403);
        assertThat(added.status()).as(added.text()).isEqualTo(200);
        assertThat(review).contains("tower").doesNotContain("rome", "colosseum", "pantheon");
        assertThat(rest.sendAs(
                                berliner,
                                "GET",
                                "/api/v1/targets/acme/data?change-set=" + set.substring(set.lastIndexOf('/') + 1),
                                "")
                        .text())
                .contains("tower")
                .doesNotContain("rome");
    }

    @Test
    void furtherOperationsAreTriedOnTopOfItAndNotAdded() {
        String set = create("");
        add(set, "update", "probe", "/lock/code", "'swordfish'");
        add(set, "create", "acme", "/traffic-class[traffic-class-id=gold]", "{'qci': 1}");
        String onTop = "/api/v1/transactions?change-set=" + set.substring(SETS.length() + 1);
        String arp = "/traffic-class[traffic-class-id=gold]/arp";
        String good = "{'operations': [" + operation("update", "acme", arp, "7") + "]}";

        assertThat(rest.post(onTop + "&dry-run=true", good).status()).isEqualTo(200);
        Answer refused = rest.post(onTop + "&dry-run=true", good.replace("7}", "77}"));
        assertThat(refused.status()).as(refused.text()).isEqualTo(422);
        assertThat(refused.json().at("/violations/0/operation").asInt()).isEqualTo(1);
        assertThat(rest.post(onTop, good).status()).as("without a dry run").isEqualTo(400);
        assertThat(rest.get(set).json().path("operations").asInt()).isEqualTo(2);

        add(
                set,
                "create",
                "acme",
                "/application[application-id=a]/endpoint[endpoint-id=b]",
                "{'traffic-class': 'nowhere'}");
        Answer wrongBefore = rest.post(onTop + "&dry-run=true", good);
        assertThat(wrongBefore.text()).contains("nowhere");
        assertThat(wrongBefore.json().findValues("operation"))
                .as("none of the request's own is to blame")
                .isEmpty();
    }

    @Test
    void changeSetOfSomebodyElseDoesNotExist() {
        String set = create("secret");
        String reader = RestFixture.basic("reader");

        assertThat(rest.sendAs(reader, "GET", SETS, "").json().path("changeSets"))
                .isEmpty();
        assertThat(rest.sendAs(reader, "GET", set, "").status()).isEqualTo(404);
        assertThat(rest.sendAs(reader, "GET", set + "/review", "").status()).isEqualTo(404);
        assertThat(rest.sendAs(reader, "POST", set + "/commit", "").status()).isEqualTo(404);
        assertThat(rest.sendAs(reader, "DELETE", set, "").status()).isEqualTo(404);
        assertThat(rest.get(set).status()).isEqualTo(200);
    }
}
