package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.app.RunningServer.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A target of Aether 2.1 at its URLs of 2.0. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("rare")
class OtherVersionTest {
    private static final String SYSTEM = "/system/v1.0.x/system/system/";
    private static final String NEW = "/aether/v2.1.x/acme";
    private static final String ROOT = "/aether/v2.0.x/acme";
    private static final String OLD = ROOT + "/enterprises/enterprise/acme";
    private static final String VIDEO = "/site/berlin/slice/video";
    private static final String CORE = ROOT + "/connectivity-services/connectivity-service/core-5g";

    private RunningServer server;
    private String example;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new RunningServer(folder, Map.of());
        ok("PUT", SYSTEM + "targets/target/acme", "{'model':'aether','version':'2.1.0'}");
        example = Files.readString(
                Path.of(System.getProperty("trimtab.home"), "yang/aether/2.1.0/examples/enterprise.json"));
    }

    @BeforeEach
    void load() {
        ok("PUT", NEW, example);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private JsonNode ok(String method, String path, String body) {
        Answer answer = server.send(method, path, body);
        assertThat(answer.status()).as("%s", answer).isBetween(200, 201);
        return answer.body();
    }

    private void assertRefused(Answer answer, int status, String reason) {
        assertThat(answer.status()).as("%s", answer).isEqualTo(status);
        assertThat(answer.body().toString()).contains(reason);
    }

    private Answer sendWith(String method, String path, String body, String header, String value) {
        return server.sendWith(RunningServer.basic("admin", RunningServer.PASSWORD), method, path, body, header, value);
    }

    @Test
    void readsShowWhatTheOldVersionCanSay() {
        assertThat(server.get(OLD + VIDEO).get("sd").asText()).isEqualTo("010203");
        assertThat(server.get(OLD + VIDEO).has("xapp")).isFalse();
        ok("PUT", NEW + VIDEO + "/sd", "'ff'");
        assertThat(server.get(OLD + VIDEO + "/sd").asText()).isEqualTo("ff");
        assertRefused(server.send("GET", "/aether/v3.0.x/acme", ""), 404, "its URLs begin with /aether/v2.1.x");
    }

    @Test
    void writingBackAllThatWasReadChangesNothing() {
        String all = server.get(ROOT + "?defaults=false").toString();
        assertThat(ok("PUT", ROOT, all).get("changed").asBoolean()).isFalse();
    }

    @Test
    void replacingASliceKeepsWhatTheOldVersionCannotSay() {
        var slice = (ObjectNode) server.get(OLD + VIDEO + "?defaults=false");
        slice.put("display-name", "Renamed").remove("mbr");

        assertThat(server.send("PUT", OLD + VIDEO, slice.toString()).status()).isEqualTo(200);

        assertThat(server.get(NEW + VIDEO + "/xapp/rrm-max").asInt()).isEqualTo(60);
        assertThat(server.get(NEW + VIDEO + "/display-name").asText()).isEqualTo("Renamed");
        assertThat(server.get(NEW + VIDEO + "?defaults=false").has("mbr")).isFalse();
    }

    @Test
    void entriesAreCreatedConvertedAndDeleted() {
        Answer created = server.send("POST", OLD + "/application", "{'application-id':'plc','address':'10.0.0.1'}");
        assertThat(created.status()).isEqualTo(201);
        assertThat(created.headers().firstValue("Location")).contains(OLD + "/application/plc");
        assertThat(server.get(NEW + "/application/plc/address").asText()).isEqualTo("10.0.0.1/32");
        assertThat(server.send("PUT", OLD + "/traffic-class/gold", "{}").status())
                .isEqualTo(201);
        ok("DELETE", OLD + VIDEO, "");
        assertThat(server.send("GET", NEW + VIDEO, "").status()).isEqualTo(404);
    }

    @Test
    void coreOfTheEnterpriseIsThatOfEverySiteAndLeavesThe4gCoreAlone() {
        ok("DELETE", NEW + "/site/lyon", "");
        ok("PUT", CORE + "/core-5g-endpoint", "'http://new.example:5000'");
        assertThat(server.get(NEW + "/site/berlin/connectivity-service/core-5g/endpoint")
                        .asText())
                .isEqualTo("http://new.example:5000");

        var root = (ObjectNode) server.get(ROOT + "?defaults=false");
        root.properties().removeIf(member -> member.getKey().endsWith("connectivity-services"));
        ((ObjectNode) root.findValue("enterprise").get(0)).remove("connectivity-service");
        ok("PUT", ROOT, root.toString());

        assertThat(server.get(NEW + "/site/berlin/connectivity-service").fieldNames())
                .toIterable()
                .containsExactlyInAnyOrder("core-4g", "ran-5g-service");
    }

    @Test
    void whatWouldBeLostOrIsWrongInEitherVersionIsRefusedWithTheReason() {
        JsonNode before = server.get(NEW);
        assertRefused(server.send("PUT", OLD + "/display-name", "'Acme'"), 422, "has no such text");
        assertRefused(
                server.send("PUT", OLD + "/application/updates/address", "'updates.example.org'"),
                422,
                "cannot hold this");
        assertRefused(server.send("PUT", ROOT + "/enterprises/enterprise/globex", "{}"), 422, "globex");
        assertRefused(server.send("PUT", OLD + "/application/empty", "{}"), 422, "mandatory");
        assertRefused(server.send("PUT", OLD + VIDEO + "/upf", "'none'"), 422, "leafref");
        assertRefused(server.send("PUT", OLD + VIDEO + "/sd", "'xyz'"), 422, "hexadecimal");
        assertThat(server.get(NEW)).isEqualTo(before);
    }

    @Test
    void entityTagsIdempotencyKeysAndDryRunsWork() {
        String tag =
                server.send("GET", OLD + VIDEO, "").headers().firstValue("ETag").orElseThrow();
        ok("PUT", NEW + "/traffic-class/video/pdb", "10");
        assertThat(sendWith("PATCH", OLD + VIDEO, "{'sd':'1'}", "If-Match", tag).status())
                .isEqualTo(200);
        assertThat(sendWith("PATCH", OLD + VIDEO, "{'sd':'2'}", "If-Match", tag).status())
                .isEqualTo(412);
        ok("PATCH", OLD + VIDEO + "?dry-run=true", "{'sd':'3'}");
        assertThat(server.get(NEW + VIDEO + "/sd").asText()).isEqualTo("1");

        String silver = "{'traffic-class-id':'silver'}";
        Answer first = sendWith("POST", OLD + "/traffic-class", silver, "Idempotency-Key", "k");
        Answer again = sendWith("POST", OLD + "/traffic-class", silver, "Idempotency-Key", "k");
        assertThat(again.body().get("transaction"))
                .isNotNull()
                .isEqualTo(first.body().get("transaction"));
        assertRefused(sendWith("PUT", OLD + "/traffic-class/lead", "{}", "Idempotency-Key", "k"), 422, "key");
    }

    @Test
    void patchOfAetherTakesElementsOfTheOldVersion() {
        ok("PATCH", "/aether-roc-api", """
                {'default-target':'acme','Updates':{'enterprises-2.0.0':{'enterprise':[
                  {'enterprise-id':'acme','traffic-class':[{'traffic-class-id':'video','pdb':77}]}]}}}""");
        assertThat(server.get(NEW + "/traffic-class/video/pdb").asInt()).isEqualTo(77);
    }

    @Test
    void aSuspendedCardNeitherLooksNorBecomesEnabledAndKeepsItsKeys() {
        String card = "/site/berlin/sim-card/berlin-sim-1";
        String key = "465b5ce8b199b49faa5f0a2ee238a6bc";
        ok("PUT", NEW + card + "/keys", "{'k':'" + key + "','opc':'" + key + "'}");
        ok("PUT", NEW + card + "/status", "'suspended'");
        String device = server.get(NEW + "/site/berlin/device")
                .valueStream()
                .filter(one -> one.path("sim-card").asText().equals("berlin-sim-1"))
                .findFirst()
                .orElseThrow()
                .get("device-id")
                .asText();
        String enable = "/site/berlin/device-group/cameras/device/" + device + "/enable";
        JsonNode before = server.get(NEW + card);

        assertThat(server.get(OLD + enable).asBoolean()).isFalse();
        assertThat(server.get(ROOT).toString()).doesNotContain(key, "keys");
        ok("PUT", ROOT, server.get(ROOT).toString());
        ok("PUT", OLD + card, server.get(OLD + card).toString());
        server.send("PUT", OLD + enable, "true");
        assertThat(server.send("DELETE", OLD + card + "/imsi", "").status()).isGreaterThanOrEqualTo(400);

        assertThat(server.get(NEW + card)).isEqualTo(before);
        assertThat(before.findValue("k")).isNotNull();
        assertThat(server.get(OLD + enable).asBoolean()).isFalse();
        ok("PUT", NEW + card + "/status", "'active'");
        assertThat(server.get(OLD + enable).asBoolean()).isTrue();
    }

    @Test
    void rightsAreThoseOfTheTargetsOwnPaths() {
        ok("PUT", SYSTEM + "roles/role/no-cards", """
{'permission':[{'name':'all','action':['read','write'],'target':['acme'],'allow':['/'],'deny':['/site/sim-card']}]}""");
        ok("PUT", SYSTEM + "bindings/binding/planners", "{'role':'no-cards','group':['planners'],'target':['acme']}");
        server.addUser("paula", "'planners'");

        assertThat(server.sendAs("paula", "GET", ROOT, "").body().toString())
                .contains("Berlin works")
                .doesNotContain("208930100000001");
        assertThat(server.sendAs("paula", "PUT", OLD + "/site/berlin/display-name", "'Works'")
                        .status())
                .isEqualTo(200);
        assertThat(server.get(NEW + "/site/berlin/sim-card")).hasSize(4);
        assertThat(server.sendAs("paula", "PUT", OLD + "/site/berlin/sim-card/new", "{}")
                        .status())
                .isEqualTo(403);
        assertThat(server.sendAs("reader", "PUT", OLD + VIDEO + "/sd", "'5'").status())
                .isEqualTo(403);
    }
}
