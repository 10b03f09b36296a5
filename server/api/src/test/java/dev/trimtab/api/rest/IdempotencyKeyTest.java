package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A request that is sent twice is carried out once. */
class IdempotencyKeyTest {
    private static final String SITES = "/aether/v2.1.x/acme/site";
    private static RestFixture server;

    @BeforeAll
    static void start(@TempDir java.nio.file.Path folder) {
        server = new RestFixture(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
            PATCH, bern, {'description': 'new'}
            PUT, graz, {'description': 'new'}
            DELETE, lyon, ``
            """)
    void repeatedChangeOfAnEntryGetsTheFirstAnswer(String method, String site, String body) {
        String url = SITES + "/" + site;
        server.put(url, "{}");
        var first = server.send(method, url, body, "Idempotency-Key", site);

        var repeated = server.send(method, url, body, "Idempotency-Key", site);

        assertThat(first.status()).as(first.text()).isEqualTo(200);
        assertThat(repeated.text()).isEqualTo(first.text());
    }

    @Test
    void repeatedRollbackGetsTheFirstAnswerAndItsKeyUndoesNothingElse() {
        String ofRiga = rollbackOfNewSite("riga");
        String ofPisa = rollbackOfNewSite("pisa");
        var first = server.post(ofPisa, "", "Idempotency-Key", "undo");

        var repeated = server.post(ofPisa, "", "Idempotency-Key", "undo");
        var other = server.post(ofRiga, "", "Idempotency-Key", "undo");

        assertThat(first.status()).as(first.text()).isEqualTo(200);
        assertThat(repeated.text()).isEqualTo(first.text());
        assertThat(other.problem()).isEqualTo("key-reused");
        assertThat(server.get(SITES + "/riga").status()).isEqualTo(200);
    }

    private static String rollbackOfNewSite(String site) {
        return "/api/v1/transactions/" + server.put(SITES + "/" + site, "{}").header("Trimtab-Transaction")
                + "/rollback";
    }

    @Test
    void reusedKeyWithAnotherBodyIsRefusedAndCreatesNothing() {
        String rome = "{'site-id': 'rome'}";
        var first = server.post(SITES, rome, "Idempotency-Key", "k-1");

        var other = server.post(SITES, "{'site-id': 'oslo'}", "Idempotency-Key", "k-1");
        var repeated = server.post(SITES, rome, "Idempotency-Key", "k-1");

        assertThat(other.status()).isEqualTo(422);
        assertThat(other.problem()).isEqualTo("key-reused");
        assertThat(other.json().path("transaction").asText()).isEqualTo(first.header("Trimtab-Transaction"));
        assertThat(server.get(SITES + "/oslo").status()).isEqualTo(404);
        assertThat(repeated.status()).isEqualTo(201);
        assertThat(repeated.text()).isEqualTo(first.text());
    }
}
