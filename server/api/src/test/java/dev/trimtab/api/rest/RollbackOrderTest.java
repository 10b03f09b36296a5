package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollbackOrderTest {
    private static final String THING = "/probe/v1.0.x/probe/things/thing/";

    /** An entry that is deleted and comes back has another place among entries that nobody orders. */
    @Test
    void theOrderOfAnUnorderedListIsNoChange(@TempDir java.nio.file.Path folder) {
        try (var rest = new RestFixture(folder)) {
            rest.put(THING + "first", "{}");
            List<RestFixture.Answer> made = List.of( // the two kinds have one hash code
                    rest.put(
                            THING + "a",
                            "{'part': [{'kind': 'Aa', 'number': 0}, {'kind': 'BB', 'number': 0}, {'kind': 'c', 'number': 0}]}"),
                    rest.delete(THING + "a/part/Aa/0"));

            for (RestFixture.Answer one : made.reversed()) {
                RestFixture.Answer undone =
                        rest.post("/api/v1/transactions/" + one.json().path("transaction") + "/rollback", "");
                assertThat(undone.status()).as(undone.text()).isEqualTo(200);
            }
            assertThat(rest.get(THING + "a").status()).isEqualTo(404);
        }
    }
}
