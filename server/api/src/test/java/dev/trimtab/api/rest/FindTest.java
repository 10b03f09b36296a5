package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.api.rest.http.Urls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where something is used, and where a text is. */
final class FindTest {
    private static final String ACME = "/aether/v2.1.x/acme";
    private static final String REFERENCES = "/api/v1/targets/acme/references?path=";
    private static final String GROUP =
            "{'device-group-id': 'cameras', 'traffic-class': 'video', 'mbr': {'uplink': '5', 'downlink': '6'}}";

    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
        rest.put(ACME + "/traffic-class", "[{'traffic-class-id': 'video', 'qci': 2}, {'traffic-class-id': 'voice'}]");
        rest.put(ACME + "/site/berlin", "{'display-name': 'Berlin works', 'device-group': [" + GROUP + "]}");
        rest.put(ACME + "/site/rome", "{'display-name': 'Roma', 'device-group': [" + GROUP + "]}");
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    private static List<String> paths(Answer answer, String list) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        List<String> paths = new ArrayList<>();
        for (JsonNode one : answer.json().get(list)) {
            paths.add(one.get("path").asText());
        }
        return paths;
    }

    private static String group(String site) {
        return "/site[site-id=" + site + "]/device-group[device-group-id=cameras]";
    }

    @Test
    void referencesAreTheLeavesThatWouldReferToNothing() {
        Answer video = rest.get(REFERENCES + Urls.encode("/traffic-class[traffic-class-id=video]"));
        Answer voice = rest.get(REFERENCES + Urls.encode("/traffic-class[traffic-class-id=voice]"));
        Answer key = rest.get(REFERENCES + Urls.encode("/traffic-class[traffic-class-id=video]/traffic-class-id"));

        assertThat(paths(video, "references"))
                .containsExactly(group("berlin") + "/traffic-class", group("rome") + "/traffic-class");
        assertThat(video.json().at("/references/0/value").asText()).isEqualTo("video");
        assertThat(video.json().get("more").asBoolean()).isFalse();
        assertThat(voice.json().get("references")).isEmpty();
        assertThat(key.text()).isEqualTo(video.text());
        assertThat(paths(rest.get(REFERENCES + "/traffic-class"), "references")).hasSize(2);
        assertThat(rest.get(REFERENCES + "/").json().get("references")).isEmpty();
        assertThat(rest.get(ACME + "/traffic-class/video").status())
                .as("nothing was deleted")
                .isEqualTo(200);
    }

    @Test
    void referencesThatAreHiddenAreNotThere() {
        String path = REFERENCES + Urls.encode("/traffic-class[traffic-class-id=video]");

        assertThat(rest.sendAs(RestFixture.basic("berliner"), "GET", path, "").status())
                .as("the object itself is hidden")
                .isEqualTo(404);
        assertThat(rest.get(REFERENCES + Urls.encode("/traffic-class[traffic-class-id=absent]"))
                        .status())
                .isEqualTo(404);
        assertThat(rest.get(REFERENCES + "/nonsense").status()).isEqualTo(404);
        assertThat(rest.get("/api/v1/targets/acme/references").status()).isEqualTo(400);
    }

    @Test
    void searchFindsIdentifiersThenNamesThenValues() {
        rest.put(ACME + "/site/oslo", "{'display-name': 'Like berlin', 'description': 'Built after Berlin'}");
        Answer found = rest.get("/api/v1/search?q=BERLIN");
        rest.delete(ACME + "/site/oslo");

        assertThat(found.json().get("results").toString())
                .isEqualTo(
                        "["
                                + "{\"target\":\"acme\",\"path\":\"/site[site-id=berlin]\",\"match\":\"identifier\",\"text\":\"berlin\"},"
                                + "{\"target\":\"acme\",\"path\":\"/site[site-id=berlin]\",\"match\":\"name\",\"text\":\"Berlin works\"},"
                                + "{\"target\":\"acme\",\"path\":\"/site[site-id=oslo]\",\"match\":\"name\",\"text\":\"Like berlin\"},"
                                + "{\"target\":\"acme\",\"path\":\"/site[site-id=oslo]/description\",\"match\":\"value\",\"text\":\"Built after Berlin\"}]");
        assertThat(found.json().get("more").asBoolean()).isFalse();
    }

    @Test
    void searchFindsADeviceBeforeItsCardAndItsMembership() {
        String id = "sim-208930100000001";
        rest.put(ACME + "/site/paris", """
                {'sim-card': [{'sim-id': '%1$s', 'imsi': '208930100000001'}], 'device': [{'device-id': '%1$s', 'sim-card': '%1$s'}],
                 'device-group': [{'device-group-id': 'staff', 'traffic-class': 'video', 'mbr': {'uplink': '5', 'downlink': '6'},
                 'device': [{'device-id': '%1$s'}]}]}""".formatted(id));
        List<Answer> answers =
                List.of(rest.get("/api/v1/search?q=" + id), rest.get("/api/v1/search?q=208930100000001"));
        rest.delete(ACME + "/site/paris");

        assertThat(answers)
                .allSatisfy(found -> assertThat(paths(found, "results"))
                        .startsWith(
                                "/site[site-id=paris]/device[device-id=" + id + "]",
                                "/site[site-id=paris]/sim-card[sim-id=" + id + "]",
                                "/site[site-id=paris]/device-group[device-group-id=staff]/device[device-id=" + id
                                        + "]"));
    }

    @Test
    void searchFindsAnAddressWithItsPort() {
        rest.put(ACME + "/site/oslo", """
                {'upf': [{'upf-id': 'a', 'address': '192.0.2.7', 'port': 8805}, {'upf-id': 'b', 'address': '192.0.2.7', 'port': 8806},
                         {'upf-id': 'c', 'address': '2001:db8::7', 'port': 8805}]}""");
        List<List<String>> found = Stream.of("192.0.2.7:8806", "%5B2001:db8::7%5D:8805", "2001:db8::7", "192.0.2.7:1")
                .map(text -> paths(rest.get("/api/v1/search?q=" + text), "results"))
                .toList();
        rest.delete(ACME + "/site/oslo");

        String upf = "/site[site-id=oslo]/upf[upf-id=";
        List<String> last = List.of(upf + "c]/address");
        assertThat(found).containsExactly(List.of(upf + "b]/address"), last, last, List.of());
    }

    @Test
    void searchLooksAtAllTargetsOrAtOne() {
        Answer targets = rest.get("/api/v1/search?q=acme");
        Answer first = rest.get("/api/v1/search?q=cameras&limit=1&target=acme");

        assertThat(targets.json().at("/results/0/target").asText()).isEqualTo("system");
        assertThat(targets.json().at("/results/0/path").asText()).isEqualTo("/system/targets/target[name=acme]");
        assertThat(first.json().get("results")).hasSize(1);
        assertThat(first.json().get("more").asBoolean()).isTrue();
        assertThat(rest.get("/api/v1/search?q=acme&target=acme").json().get("results"))
                .isEmpty();
    }

    @Test
    void searchDoesNotFindWhatIsHidden() {
        String berliner = RestFixture.basic("berliner");
        Answer cameras = rest.sendAs(berliner, "GET", "/api/v1/search?q=cameras", "");

        assertThat(paths(cameras, "results")).containsExactly(group("berlin"));
        assertThat(cameras.json().get("more").asBoolean()).isFalse();
        for (String hidden : List.of("rome", "roma", "video&target=acme&limit=1", "acme", "voice")) {
            Answer answer = rest.sendAs(berliner, "GET", "/api/v1/search?q=" + hidden, "");
            assertThat(paths(answer, "results")).as(hidden).allMatch(path -> path.startsWith("/site[site-id=berlin]"));
            assertThat(answer.json().get("more").asBoolean()).isFalse();
        }
        assertThat(rest.sendAs(berliner, "GET", "/api/v1/search?q=a&target=probe", "")
                        .status())
                .isEqualTo(404);
        assertThat(rest.sendAs(RestFixture.basic("nobody"), "GET", "/api/v1/search?q=a", "")
                        .json()
                        .get("results"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"''", "q=", "q=%20", "q=a&limit=0", "q=a&limit=1001", "q=a&colour=red"})
    void wrongSearchIsRefused(String query) {
        assertThat(rest.get("/api/v1/search?" + query).problem()).isEqualTo("malformed");
    }
}
