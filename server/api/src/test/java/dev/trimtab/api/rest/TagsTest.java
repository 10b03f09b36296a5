package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two people who edit the same object notice each other, and others do not disturb them. */
final class TagsTest {
    private static final String SITES = "/aether/v2.1.x/acme/site";
    private static final String BERLIN = SITES + "/berlin";
    private static final String ROME = SITES + "/rome";

    private RestFixture rest;

    @BeforeEach
    void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
        rest.put(
                SITES,
                "[{'site-id': 'berlin', 'display-name': 'Berlin'}, {'site-id': 'rome', 'display-name': 'Rome'}]");
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    @Test
    void changesOfDifferentSitesDoNotCollide() {
        String berlin = rest.get(BERLIN).header("etag");
        String rome = rest.get(ROME).header("etag");

        assertThat(rest.patch(ROME, "{'description': 'Warm'}", "If-Match", rome).status())
                .isEqualTo(200);
        assertThat(rest.get(BERLIN, "If-None-Match", berlin).status()).isEqualTo(304);
        assertThat(rest.patch(BERLIN, "{'description': 'Cold'}", "If-Match", berlin)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void whoComesSecondGetsBothVersions() {
        String seen = rest.get(BERLIN).header("etag");
        rest.patch(ROME, "{'display-name': 'Roma'}");
        Answer first = rest.patch(BERLIN, "{'display-name': 'Berlin 1'}", "If-Match", seen);
        rest.patch(ROME, "{'display-name': 'Rome'}");
        Answer second = rest.patch(BERLIN, "{'display-name': 'Berlin 2'}", "If-Match", seen);

        assertThat(first.status()).isEqualTo(200);
        assertThat(second.status()).isEqualTo(412);
        assertThat(second.problem()).isEqualTo("precondition-failed");
        assertThat(second.json().at("/conflicts/0/path").asText()).isEqualTo("/site[site-id=berlin]");
        assertThat(second.json().at("/conflicts/0/before/display-name").asText())
                .isEqualTo("Berlin");
        assertThat(second.json().at("/conflicts/0/now/display-name").asText()).isEqualTo("Berlin 1");

        String now = second.json().get("etag").asText();
        assertThat(rest.patch(BERLIN, "{'display-name': 'Berlin 2'}", "If-Match", now)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void tagOfAChangeServesForTheNextOne() {
        String tag = rest.get(BERLIN).header("etag");
        for (int i = 0; i < 3; i++) {
            Answer changed = rest.patch(BERLIN, "{'display-name': 'Berlin %d'}".formatted(i), "If-Match", tag);
            rest.patch(ROME, "{'display-name': 'Rome %d'}".formatted(i));

            assertThat(changed.status()).isEqualTo(200);
            tag = changed.header("etag");
        }
    }

    @Test
    void deletedObjectIsNotMadeAgain() {
        String tag = rest.get(BERLIN).header("etag");
        rest.delete(BERLIN);
        Answer late = rest.put(BERLIN, "{'display-name': 'Berlin'}", "If-Match", tag);

        assertThat(late.status()).isEqualTo(412);
        assertThat(late.json().at("/conflicts/0").has("now")).isFalse();
        assertThat(rest.get(BERLIN).status()).isEqualTo(404);
    }

    @Test
    void ofManyAtTheSameTimeOneComesThrough() throws Exception {
        String tag = rest.get(BERLIN).header("etag");
        List<Callable<Integer>> writers = new ArrayList<>();
        for (int i = 0; i < 16; i++) {
            String body = "{'display-name': 'Writer %d'}".formatted(i);
            writers.add(() -> rest.patch(BERLIN, body, "If-Match", tag).status());
        }
        List<Integer> statuses = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var answer : threads.invokeAll(writers)) {
                statuses.add(answer.get());
            }
        }

        assertThat(statuses).containsOnly(200, 412).containsOnlyOnce(200);
    }

    @Test
    void leafAndPartOfAnObjectHaveTagsOfTheirOwn() {
        String name = rest.get(BERLIN + "/display-name").header("etag");
        String part = rest.get(BERLIN + "?fields=description").header("etag");
        rest.patch(BERLIN, "{'description': 'Cold'}");

        assertThat(rest.get(BERLIN + "/display-name", "If-None-Match", name).status())
                .isEqualTo(304);
        assertThat(rest.put(BERLIN + "/display-name", "'Bärlin'", "If-Match", name)
                        .status())
                .isEqualTo(200);
        assertThat(rest.put(BERLIN, "{}", "If-Match", part).status())
                .as("the tag of a part stands for the whole object")
                .isEqualTo(412);
    }

    @Test
    void tagSaysNothingOfWhatIsHidden() {
        String reader = RestFixture.basic("reader");
        String tag = rest.sendAs(reader, "GET", BERLIN, "").header("etag");
        String target = rest.get("/aether/v2.1.x/acme").header("etag");
        rest.put("/aether/v2.1.x/acme/template/gold", "{'default-behavior': 'ALLOW-ALL'}");

        assertThat(rest.sendAs(reader, "GET", BERLIN, "", "If-None-Match", tag).status())
                .isEqualTo(304);
        assertThat(rest.put(BERLIN, "{}", "If-Match", target).status())
                .as("the tag of the whole target is its revision")
                .isEqualTo(412);
    }

    @Test
    void tagOfNobodyIsRefused() {
        assertThat(rest.put(BERLIN, "{}", "If-Match", "x0123456789abcdef").status())
                .isEqualTo(400);
        assertThat(rest.put(BERLIN, "{}", "If-Match", "\"x0123456789abcdef\"").status())
                .isEqualTo(412);
    }

    @Test
    void ifMatchHoldsIfOneTagOfAListDoes() {
        String stale = rest.get(BERLIN).header("etag");
        String revision = rest.get(SITES).header("etag");
        String tag = rest.patch(BERLIN, "{'description': 'Cold'}").header("etag");

        for (String wrong :
                List.of(stale + ", " + revision + ", \"a,b\"", "W/" + tag, "\"other\"", revision + ",\"0\"")) {
            assertThat(rest.patch(BERLIN, "{'description': 'Wet'}", "If-Match", wrong)
                            .status())
                    .as(wrong)
                    .isEqualTo(412);
            assertThat(rest.get(BERLIN, "If-Match", wrong).status()).as(wrong).isEqualTo(412);
        }
        assertThat(rest.get(BERLIN, "If-Match", stale + ", " + tag).status()).isEqualTo(200);
        assertThat(rest.patch(BERLIN, "{'description': 'Dry'}", "If-Match", revision + ", " + stale, "If-Match", tag)
                        .status())
                .isEqualTo(200);
        String mixed = stale + " , " + rest.get(SITES).header("etag");
        for (int i = 0; i < 2; i++) {
            assertThat(rest.patch(BERLIN, "{'description': 'Icy'}", "If-Match", mixed, "Idempotency-Key", "k")
                            .status())
                    .isEqualTo(200);
        }
    }

    @Test
    void ifNoneMatchStopsEveryKindOfChange() {
        String tag = rest.get(BERLIN).header("etag");
        String admin = RestFixture.basic("admin");

        for (String method : List.of("PUT", "POST", "PATCH", "DELETE")) {
            for (String tags :
                    List.of("*", tag, "\"other\", W/" + tag, rest.get(SITES).header("etag"))) {
                assertThat(rest.sendAs(admin, method, BERLIN, "{\"description\": \"x\"}", "If-None-Match", tags)
                                .status())
                        .as("%s %s", method, tags)
                        .isEqualTo(412);
            }
        }
        assertThat(rest.get(BERLIN).header("etag")).isEqualTo(tag);
        assertThat(rest.patch(ROME, "{'description': 'Warm'}", "If-None-Match", tag)
                        .status())
                .isEqualTo(200);
        assertThat(rest.patch(SITES + "/oslo?create=true", "{'description': 'New'}", "If-None-Match", "*")
                        .status())
                .isEqualTo(200);
        assertThat(rest.sendAs(admin, "POST", SITES, "{\"site-id\": \"bern\"}", "If-None-Match", "*")
                        .status())
                .isEqualTo(201);
    }

    @Test
    void resourceWithoutATagDoesNotIgnoreConditions() {
        String admin = RestFixture.basic("admin");
        String reader = "/api/v1/users/reader";

        assertThat(rest.sendAs(admin, "DELETE", reader, "", "If-None-Match", "*")
                        .status())
                .isEqualTo(412);
        assertThat(rest.sendAs(admin, "DELETE", reader, "", "If-Match", "\"1\"").status())
                .isEqualTo(412);
        assertThat(rest.sendAs(admin, "DELETE", reader, "", "If-Match", "*").status())
                .isEqualTo(204);
    }
}
