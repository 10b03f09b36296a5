package dev.trimtab.app.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.access.identity.Account;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** The workflows of {@code workflow/library} on a configuration of Aether, as people use them. */
final class DeliveredWorkflowsTest {
    private static final Path LIBRARY = Path.of(System.getProperty("trimtab.library", "../../workflow/library"));
    private static final String SITE = "/aether/v2.1.x/acme/site/";

    private static RestFixture rest;

    @BeforeAll
    static void start(@TempDir Path folder) {
        rest = AllFeatures.rest(folder);
        install("slice-from-template", Map.of("capacity", "300000000", "within", "PT5S"));
        install("rolling-change", Map.of("soak", "PT0.01S", "within", "PT1S"));
        rest.put("/aether/v2.1.x/acme/template/video", """
            {'sst': '1', 'sd': '010203', 'mbr': {'uplink': 200000000, 'downlink': 50000000}, 'default-behavior': 'DENY-ALL'}\
            """);
        for (int i = 0; i < 10; i++) {
            rest.put(SITE + "site-" + i, """
                {'imsi-definition': {'mcc': '208', 'mnc': '93', 'enterprise': 1, 'format': 'CCCNNEESSSSSSSS'}}\
                """);
        }
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    private static void install(String name, Map<String, String> settings) {
        try {
            Map<String, Object> document = new Yaml().load(Files.readString(LIBRARY.resolve(name + ".yaml")));
            var entry = (com.fasterxml.jackson.databind.node.ObjectNode)
                    RestFixture.JSON.valueToTree(document.get("value"));
            entry.putArray("group").add(Account.ADMINISTRATOR);
            var list = entry.putArray("setting");
            settings.forEach((key, value) -> list.addObject().put("name", key).put("value", value));
            Answer answer = rest.put(
                    "/api/v1/targets/system/data?path=" + document.get("path"),
                    entry.toString().replace("'", "\\u0027")); // the fixture would make quotes of them
            assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode run(String workflow, String input) {
        return end(begin(workflow, input));
    }

    private static String begin(String workflow, String input) {
        Answer started = rest.post("/api/v1/workflows/" + workflow + "/instances", input);
        assertThat(started.status()).as(started.text()).isEqualTo(201);
        return url(started.json());
    }

    private static String url(JsonNode instance) {
        return "/api/v1/workflow-instances/" + instance.get("id").asText();
    }

    private static JsonNode end(String url) {
        return await().until(
                        () -> rest.get(url).json(),
                        json -> !json.get("status").asText().equals("running"));
    }

    @Test
    void aSliceGetsTheValuesOfItsTemplateAsLongAsTheSiteHasTheCapacity() {
        JsonNode first = run(
                "slice-from-template", "{'target': 'acme', 'site': 'site-0', 'name': 'cameras', 'template': 'video'}");
        JsonNode second =
                run("slice-from-template", "{'target': 'acme', 'site': 'site-0', 'name': 'more', 'template': 'video'}");
        JsonNode unknown =
                run("slice-from-template", "{'target': 'acme', 'site': 'site-0', 'name': 'x', 'template': 'none'}");

        assertThat(first.get("status").asText()).as(first.toString()).isEqualTo("completed");
        assertThat(first.at("/output/ready").asBoolean())
                .as("without a backend nothing is ready")
                .isFalse();
        assertThat(rest.get(SITE + "site-0/slice/cameras")
                        .json()
                        .at("/mbr/uplink")
                        .asText())
                .isEqualTo("200000000");
        assertThat(second.at("/error/detail").asText()).contains("400000000 bit/s, and 300000000 are allowed");
        assertThat(unknown.at("/error/title").asText()).isEqualTo("No such template");
        assertThat(rest.get(SITE + "site-0/slice/more").status()).isEqualTo(404);

        rest.patch(SITE + "site-0/slice/cameras", "{'mbr': {'uplink': 1000}}");
        rest.post(url(second) + "/retry", "");

        assertThat(end(url(second)).get("status").asText())
                .as("there is room now")
                .isEqualTo("completed");
    }

    private static String places(String health) {
        var places = new StringBuilder();
        for (int i = 0; i < 10; i++) {
            places.append(i == 0 ? "" : ", ")
                    .append("{'target': 'acme', 'path': '/site[site-id=site-")
                    .append(i)
                    .append("]/imsi-definition'}");
        }
        return "{'places': [" + places + "], 'value': {'enterprise': 2}" + health + "}";
    }

    private static long changedSites() {
        long changed = 0;
        for (int i = 0; i < 10; i++) {
            JsonNode site = rest.get(SITE + "site-" + i + "/imsi-definition").json();
            changed += site.get("enterprise").asInt() == 2 ? 1 : 0;
        }
        return changed;
    }

    @Test
    void aChangeIsRolledOutInWavesAndTakenBackIfOneOfThemIsNotHealthy() {
        // Site 5 is in the last wave.
        JsonNode sick = run(
                "rolling-change",
                places(", 'health': {'path': '/enterprise', 'condition': '. == 2 and $place.path !="
                        + " \\u0022/site[site-id=site-5]/imsi-definition/enterprise\\u0022'}"));
        long afterTheFirst = changedSites();
        JsonNode healthy = run("rolling-change", places(""));

        assertThat(sick.get("status").asText()).as(sick.toString()).isEqualTo("compensated");
        assertThat(sick.at("/error/detail").asText()).contains("did not hold at /site[site-id=site-5]");
        assertThat(afterTheFirst).isZero();
        assertThat(healthy.get("status").asText()).as(healthy.toString()).isEqualTo("completed");
        assertThat(healthy.at("/output/waves").asInt()).isEqualTo(3);
        assertThat(changedSites()).isEqualTo(10);
    }

    @Test
    void theWayBackLeavesWhatOthersHaveChangedMeanwhile() {
        String url = begin("rolling-change", """
            {'places': [{'target': 'acme', 'path': '/site[site-id=site-1]'}], 'value': {'description': 'new'}, 'health': {'condition': 'false'}}
            """);
        await().until(() -> rest.get(url).json().get("steps").findValue("transaction") != null);

        rest.put(SITE + "site-1/device/late", "{}");

        assertThat(end(url).get("status").asText()).isEqualTo("compensated");
        assertThat(rest.get(SITE + "site-1").text()).contains("late").doesNotContain("new");
    }
}
