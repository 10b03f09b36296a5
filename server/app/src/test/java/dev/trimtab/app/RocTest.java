package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.app.RunningServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files and scripts that were written for Aether's ROC. The target {@code old} has version 2.0, and {@code moved} was migrated to 2.1. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RocTest {
    private static final String ROC = "/aether-roc-api";
    private static final String MOVED = "/aether/v2.1.x/moved";
    private static final String PATCH = """
            {'default-target': '%s', 'Extensions': {'transaction-info-110': {'ID': 'uuid:1', 'index': 1}},
             'Updates': {'enterprises-2.0.0': {'enterprise': [{'enterprise-id': '%1$s',
               'traffic-class': [{'traffic-class-id': 'gold'}, {'traffic-class-id': 'values'}],
               'template': [{'template-id': 't', 'sst': 79, 'sd': 100000, 'default-behavior': 'DENY-ALL',
                 'mbr': {'uplink': 18446744073709551615}}],
               'site': [{'site-id': 's', 'sim-card': [{'sim-id': 'one', 'imsi': 1234011}], 'device': [{'device-id': 'phone'}],
                 'imsi-definition': {'mcc': '001', 'mnc': '01', 'enterprise': 7, 'format': 'SSSSSSSSSSSSSSS'}}]}]}}}""";

    private RunningServer server;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new RunningServer(folder, Map.of());
        for (String target : List.of("old", "moved")) {
            ok("POST", "/api/v1/targets", "{'name': '" + target + "', 'model': 'aether', 'version': '2.0.0'}");
            ok("PATCH", ROC, PATCH.formatted(target));
        }
        ok("POST", "/api/v1/migrations", "{'version': '2.1.0', 'targets': ['moved']}");
    }

    @BeforeEach
    void load() {
        List.of("old", "moved").forEach(target -> ok("PATCH", ROC, PATCH.formatted(target)));
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private static String enterprise(String target) {
        return "/aether/v2.0.x/" + target + "/enterprises/enterprise/" + target;
    }

    private JsonNode ok(String method, String path, String body) {
        Answer answer = server.send(method, path, body);
        assertThat(answer.status()).as("%s", answer).isBetween(200, 201);
        return answer.body();
    }

    private void assertRefused(String method, String path, String body, int status, String reason) {
        Answer answer = server.send(method, path, body);
        assertThat(answer.status()).as("%s", answer).isEqualTo(status);
        assertThat(answer.body().toString()).contains(reason);
    }

    private String text(String path) {
        return server.get(path).toString().replace('"', '\'');
    }

    @ParameterizedTest
    @ValueSource(strings = {"old", "moved"})
    void numbersOfVersion20AreDecimalAndStringsStayHexadecimal(String target) {
        String template = enterprise(target) + "/template/t";
        assertThat(text(template)).contains("'sst':'4F'", "'sd':'0186A0'", "'uplink':'18446744073709551615'");
        assertThat(text(enterprise(target) + "/site/s/sim-card/one/imsi")).isEqualTo("'000000001234011'");

        ok("POST", template, "{'sst': 16, 'sd': '79'}");
        assertThat(text(template)).contains("'sst':'10'", "'sd':'79'");
        ok("PUT", template + "/sd", "255");
        ok("PATCH", template, "{'sst': 0, 'description': null}");
        assertThat(text(template)).contains("'sst':'0'", "'sd':'0000FF'");
    }

    @ParameterizedTest
    @CsvSource({"sst, 256", "sst, -1", "sst, 1.5", "sd, 16777216", "sd, 1e30"})
    void numberOutOfRangeIsRefused(String leaf, String number) {
        assertRefused(
                "POST",
                enterprise("old") + "/template/t",
                "{'" + leaf + "': " + number + "}",
                422,
                "a whole one from 0 to");
    }

    @Test
    void version21HasNoSuchNumbers() {
        assertThat(text(MOVED + "/template/t/sst")).isEqualTo("'4F'");
        assertRefused("POST", MOVED + "/template/t", "{'sst': 79}", 422, "string");
    }

    @ParameterizedTest
    @ValueSource(strings = {"old", "moved"})
    void belowThePrefixAnswersHaveNumbersAndCanBeWrittenBack(String target) {
        String url = ROC + enterprise(target);
        ok("POST", url + "/site/s/sim-card/short", "{'imsi': '20893010000001'}");

        assertThat(text(url))
                .contains(
                        "'sst':79",
                        "'sd':100000",
                        "'imsi':1234011",
                        "'uplink':18446744073709551615",
                        "'imsi':'20893010000001'",
                        "'mcc':'001'");
        assertThat(text(url + "/template/t/sst")).isEqualTo("79");
        assertThat(ok("POST", url, text(url + "?defaults=false")).textValue())
                .as("nothing has changed")
                .isEmpty();
        assertThat(text(ROC + MOVED + "/template")).contains("'sst':'4F'", "'uplink':18446744073709551615");
    }

    @Test
    void idOfAChangeIsInTheListOfTransactions() {
        String id = ok(
                        "PATCH",
                        ROC + ROC,
                        "{'default-target': 'moved', 'Updates': {'traffic-class-2.1.0': [{'traffic-class-id': 'gold', 'description': 'Gold'}]}}")
                .textValue();
        JsonNode all = server.get("/transactions");
        JsonNode last = all.get(all.size() - 1);

        assertThat(last.get("id").textValue()).isEqualTo(id);
        assertThat(last.get("username").asText()).isEqualTo("admin");
        assertThat(last.at("/status/state").asText()).as("it has no backend").isEqualTo("COMMITTED");
        assertThat(last.at("/details/change/0/target-name").asText()).isEqualTo("moved");
        JsonNode value = last.at("/details/change/0/path-values/0/path-value");
        assertThat(value.get("path").asText()).isEqualTo("/traffic-class[traffic-class-id=gold]/description");
        assertThat(Base64.getDecoder().decode(value.at("/value/bytes").asText()))
                .asString()
                .isEqualTo("Gold");
        assertThat(server.get("/transactions?before=" + id)).hasSize(all.size() - 1);
        assertThat(ok("DELETE", ROC + MOVED + "/template/t?dry-run=true", "").has("targets"))
                .isTrue();
    }

    @Test
    void additionalPropertiesAreAboutTheObject() {
        String template = MOVED + "/template/t";
        ok(
                "POST",
                template,
                "{'description': 'x', 'default-behavior': '', 'additionalProperties': {'enterprise-id': 'moved', 'unchanged': 'default-behavior'}}");
        ok("POST", enterprise("moved") + "/template/t", "{'sst': 0, 'additionalProperties': {'unchanged': 'sst'}}");

        assertThat(text(template)).contains("'description':'x'", "'DENY-ALL'", "'sst':'4F'");
        assertRefused(
                "POST", template, "{'additionalProperties': {'enterprise-id': 'old'}}", 400, "names the target 'old'");
        assertRefused(
                "PUT",
                template,
                "{'default-behavior': 'DENY-ALL', 'additionalProperties': {'unchanged': 'sst'}}",
                422,
                "additionalProperties");
    }

    @Test
    void valuesAreThoseThatAReferenceMayHave() {
        for (String base : List.of(MOVED, ROC + MOVED, enterprise("old"), enterprise("moved"))) {
            assertThat(text(base + "/site/s/device/phone/sim-card/values")).contains("{'label':'one','value':'one'}");
            assertThat(text(base + "/site/s/device-group/new/device/any/values"))
                    .isEqualTo("[{'label':'phone','value':'phone'}]");
            assertThat(text(base + "/traffic-class/values"))
                    .as("an entry of that name")
                    .contains("'traffic-class-id':'values'");
            assertRefused("GET", base + "/site/s/monitoring/values", "", 404, "has no 'values'");
        }
    }

    @Test
    void documentsAreAtTheUrlsOfRoc() {
        assertThat(server.get("/spec").get("paths").has("/aether-roc-api")).isTrue();
        assertThat(server.get("/spec/aether-2.1.0-openapi3.yaml")).isEqualTo(server.get("/openapi/aether/v2.1.x.json"));
        assertThat(server.get("/aether-2.0.0-openapi3.yaml")).isEqualTo(server.get("/openapi/aether/v2.0.x.json"));
    }

    @Test
    void dryRunNamesTheFaultsOfAllTargets() {
        Answer answer = server.send("PATCH", ROC + "?dry-run=true", """
                {'default-target': 'moved', 'Updates': {
                  'template-2.1.0': [{'template-id': 't', 'sst': '128'}],
                  'enterprises-2.0.0': {'additionalProperties': {'enterprise-id': 'old'},
                    'enterprise': [{'enterprise-id': 'old', 'traffic-class': [{'traffic-class-id': 'gold', 'arp': 16}]}]}}}""");

        assertThat(answer.status()).as("%s", answer).isEqualTo(422);
        JsonNode violations = answer.body().path("violations");
        assertThat(violations.findValuesAsText("target")).containsExactly("moved", "old");
        assertThat(violations.toString()).contains("128 is 80", "arp");
    }
}
