package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is answered about the past when its beginning is deleted. */
final class DeletedHistoryTest {
    private static final String ACME = "/aether/v2.1.x/acme";
    private static final String VIDEO = ACME + "/traffic-class/video";

    private static RestFixture rest;

    @BeforeAll
    static void change(@TempDir Path folder) {
        rest = new RestFixture(folder);
        rest.put(VIDEO, "{'qci': 1}", "Idempotency-Key", "first"); // revision 1, transaction 3
        rest.put(ACME + "/traffic-class/voice", "{'qci': 1}");
        for (int qci = 2; qci <= 5; qci++) {
            rest.put(VIDEO + "/qci", Integer.toString(qci)); // up to revision 6, transaction 8
        }
        rest.store().deleteBefore(6);
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    @Test
    void historyEndsWithTheOldestTransactionThatIsKept() {
        Answer all = rest.get("/api/v1/transactions");
        Answer older = rest.get("/api/v1/transactions?before=6");
        Answer since = rest.get("/api/v1/transactions?since=2000-01-01T00:00:00Z&until=2100-01-01T00:00:00Z");

        assertThat(all.json().get("transactions").findValuesAsText("transaction"))
                .containsExactly("8", "7", "6");
        assertThat(all.json().has("next")).isFalse();
        assertThat(older.json().get("transactions")).isEmpty();
        assertThat(older.json().has("next")).isFalse();
        assertThat(since.json().get("transactions")).hasSize(3);
        assertThat(rest.get("/api/v1/transactions?target=acme").json().get("transactions"))
                .hasSize(3);
    }

    @Test
    void lastPageSaysWhereTheHistoryBeginsIfWhatWasAskedForIsOlder() {
        var sixth = rest.get("/api/v1/transactions/6").json();

        for (String query : List.of("", "?before=6", "?until=2000-01-01T00:00:00Z", "?target=system")) {
            var oldest = rest.get("/api/v1/transactions" + query).json().path("oldest");
            assertThat(oldest.path("transaction").asLong()).as(query).isEqualTo(6);
            assertThat(oldest.path("time")).as(query).isEqualTo(sixth.path("time"));
        }
        for (String query : List.of("?limit=1", "?since=2100-01-01T00:00:00Z")) {
            assertThat(rest.get("/api/v1/transactions" + query).json().has("oldest"))
                    .as(query)
                    .isFalse();
        }
    }

    @Test
    void deletedTransactionCanBeNeitherReadNorUndone() {
        String why = "transaction 3 is no longer kept: the history begins with transaction 6";

        assertThat(rest.get("/api/v1/transactions/3"))
                .satisfies(answer -> assertThat(answer.status()).isEqualTo(404))
                .satisfies(answer ->
                        assertThat(answer.json().get("detail").asText()).isEqualTo(why));
        assertThat(rest.post("/api/v1/transactions/3/rollback", ""))
                .satisfies(answer -> assertThat(answer.status()).isEqualTo(404))
                .satisfies(answer ->
                        assertThat(answer.json().get("detail").asText()).isEqualTo(why));
    }

    @Test
    void repeatedRequestIsNotMadeTwiceAlthoughItsTransactionIsDeleted() {
        Answer again = rest.put(VIDEO, "{'qci': 1}", "Idempotency-Key", "first");

        assertThat(again.status()).isEqualTo(409);
        assertThat(again.json().get("detail").asText()).contains("committed already, as transaction 3");
        assertThat(rest.get(VIDEO + "/qci").text()).isEqualTo("5");
    }

    @Test
    void revisionsAreReadBackToTheOneBeforeTheOldestTransaction() {
        assertThat(rest.get(VIDEO + "/qci?revision=3").text()).isEqualTo("2");
        assertThat(rest.get(VIDEO + "/qci?revision=2"))
                .satisfies(answer -> assertThat(answer.status()).isEqualTo(404))
                .satisfies(answer -> assertThat(answer.json().get("detail").asText())
                        .isEqualTo("target acme has no revision 2: the oldest that is kept is 3"));
        assertThat(rest.get("/api/v1/targets/acme/diff?from=3").json().get("edits"))
                .hasSize(1);
        assertThat(rest.get("/api/v1/targets/acme/diff?from=1").status()).isEqualTo(404);
    }

    @Test
    void blameSaysBeforeWhenTheOtherLeavesWereSet() {
        var blame = rest.get("/api/v1/targets/acme/blame").json();
        var system = rest.get("/api/v1/targets/system/blame").json();

        assertThat(blame.get("leaves")).hasSize(4);
        assertThat(blame.get("leaves").findValuesAsText("transaction")).containsExactly("8");
        assertThat(blame.has("before")).isTrue();
        assertThat(system.get("leaves")).isNotEmpty();
        assertThat(system.get("leaves").findValues("transaction")).isEmpty();
        assertThat(system.has("before")).isTrue();
    }
}
