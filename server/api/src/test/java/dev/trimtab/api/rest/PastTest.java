package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PastTest {
    private static final String ACME = "/aether/v2.1.x/acme";
    private static final String VIDEO = ACME + "/traffic-class/video";

    private static RestFixture rest;

    @BeforeAll
    static void change(@TempDir Path folder) {
        rest = new RestFixture(folder);
        rest.put(VIDEO, "{'qci': 2}"); // revision 1, transaction 3
        rest.put(VIDEO + "/qci?comment=faster", "3");
        rest.put(ACME + "/template/gold", "{'default-behavior': 'ALLOW-ALL'}");
        rest.delete(VIDEO); // revision 4
        rest.put(ACME + "/traffic-class/voice?comment=calls", "{'qci': 1, 'pdb': 100}"); // transaction 7
        rest.put(ACME + "/traffic-class/voice/pdb", "90");
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    @Test
    void everyResourceIsReadAsItWasAtARevision() {
        Answer first = rest.get(VIDEO + "?revision=1&defaults=false");

        assertThat(first.text()).isEqualTo("{\"traffic-class-id\":\"video\",\"qci\":2}");
        assertThat(rest.get(ACME + "?revision=1").header("etag")).isEqualTo("\"1\"");
        assertThat(rest.get(VIDEO + "/qci?revision=3").text()).isEqualTo("3");
        assertThat(rest.get(VIDEO + "?revision=4").status()).isEqualTo(404);
        assertThat(rest.get(VIDEO).status()).isEqualTo(404);
    }

    @Test
    void differenceOfTwoRevisionsHasNothingThatIsHidden() {
        String url = "/api/v1/targets/acme/diff?from=1";
        var all = rest.get(url + "&to=3").json();
        var seen = rest.sendAs(RestFixture.basic("reader"), "GET", url + "&to=3", "")
                .json();

        assertThat(all.at("/from/revision").asInt()).isEqualTo(1);
        assertThat(all.at("/to/version").asText()).isEqualTo("2.1.0");
        assertThat(all.get("edits")).hasSize(2);
        assertThat(seen.get("edits").toString())
                .isEqualTo("[{\"path\":\"/traffic-class[traffic-class-id=video]/qci\",\"before\":2,\"after\":3}]");
        assertThat(rest.get(url).json().at("/to/revision").asInt()).isEqualTo(6);
    }

    @Test
    void blameTellsWhoSetEachLeafAndWhy() {
        var blame = rest.get("/api/v1/targets/acme/blame?path=/traffic-class").json();
        var reader = rest.sendAs(RestFixture.basic("reader"), "GET", "/api/v1/targets/acme/blame", "");

        assertThat(blame.get("leaves").toString())
                .isEqualTo(
                        "[{'path':'/traffic-class[traffic-class-id=voice]/traffic-class-id','value':'voice','transaction':7},"
                                        .replace('\'', '"')
                                + "{'path':'/traffic-class[traffic-class-id=voice]/qci','value':1,'transaction':7},"
                                        .replace('\'', '"')
                                + "{'path':'/traffic-class[traffic-class-id=voice]/pdb','value':90,'transaction':8}]"
                                        .replace('\'', '"'));
        assertThat(blame.at("/transactions/1/comment").asText()).isEqualTo("calls");
        assertThat(blame.at("/transactions/1/principal").asText()).isEqualTo("admin");
        assertThat(blame.has("before")).isFalse();
        assertThat(reader.text()).contains("voice").doesNotContain("gold");
    }

    @Test
    void undoNamesEveryConflict() {
        Answer answer = rest.post("/api/v1/transactions/7/rollback", "");

        assertThat(answer.status()).isEqualTo(409);
        assertThat(answer.json().get("conflicts").toString())
                .isEqualTo("[{\"target\":\"acme\",\"path\":\"/traffic-class[traffic-class-id=voice]\"}]");
    }
}
