package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every node by its path in text form, for clients that know no model. */
final class DataResourceTest {
    private static final String ACME = "/api/v1/targets/acme/data";
    private static final String VIDEO = data("/traffic-class[traffic-class-id=video]");

    private RestFixture rest;

    @BeforeEach
    void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private static String data(String path) {
        return ACME + "?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8);
    }

    @Test
    void verbsDoWhatTheyDoOnTheUrlsOfTheModel() {
        Answer created = rest.put(VIDEO, "{'qci': 2, 'arp': 4}");
        Answer patched = rest.patch(VIDEO, "{'qci': 3, 'arp': null}");
        Answer posted = rest.post(data("/traffic-class"), "{'traffic-class-id': 'voice', 'qci': 1}");

        assertThat(created.status()).isEqualTo(201);
        assertThat(rest.get(created.header("location")).json().get("qci").asInt())
                .isEqualTo(3);
        assertThat(patched.status()).isEqualTo(200);
        assertThat(posted.status()).isEqualTo(201);
        assertThat(rest.get(posted.header("location")).json().get("qci").asInt())
                .isEqualTo(1);
        assertThat(rest.get(VIDEO).text())
                .isEqualTo(rest.get("/aether/v2.1.x/acme/traffic-class/video").text());
        assertThat(rest.get(data("/traffic-class[traffic-class-id=video]/qci")).text())
                .isEqualTo("3");
        assertThat(rest.delete(VIDEO).status()).isEqualTo(200);
        assertThat(rest.get(VIDEO).problem()).isEqualTo("not-found");
    }

    @Test
    void withoutAPathItIsTheWhole() {
        rest.put(VIDEO, "{'qci': 2}");

        assertThat(rest.get(ACME).json().at("/traffic-class/0/qci").asInt()).isEqualTo(2);
        assertThat(rest.get(data("/")).text()).isEqualTo(rest.get(ACME).text());
        assertThat(rest.get(ACME + "?revision=0").json()).isEmpty();
    }

    @Test
    void keyMayHaveAnyCharacter() {
        String url = "/api/v1/targets/probe/data?path="
                + URLEncoder.encode("/things/thing[name=a/b\\]&=?ü]", StandardCharsets.UTF_8);
        Answer created = rest.put(url, "{'tag': ['x']}");

        assertThat(created.status()).isEqualTo(201);
        assertThat(rest.get(created.header("location")).json().get("name").asText())
                .isEqualTo("a/b]&=?ü");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /nonsense, 404, not-found",
        "GET, /traffic-class[traffic-class-id=*], 400, malformed",
        "GET, /traffic-class[colour=red], 400, malformed",
        "GET, /site/slice, 400, malformed",
        "GET, /site[, 400, malformed",
        "GET, /traffic-class[traffic-class-id=absent], 404, not-found",
        "PUT, /traffic-class[traffic-class-id=video]/traffic-class-id, 405, method-not-allowed",
        "PUT, /traffic-class[traffic-class-id=video]/qci, 422, invalid",
    })
    void wrongPathIsRefused(String method, String path, int status, String type) {
        Answer answer = rest.send(method, data(path), "1000");

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.problem()).isEqualTo(type);
    }

    @Test
    void pathIsGivenOnce() {
        rest.put(VIDEO, "{'qci': 2}");

        assertThat(rest.get(VIDEO + "&path=/").status()).isEqualTo(400);
        assertThat(rest.delete(VIDEO + "&path=/").status()).isEqualTo(400);
        assertThat(rest.get("/aether/v2.1.x/acme?path=/site").status()).isEqualTo(400);
    }
}
