package dev.trimtab.feature.sims;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.model.TargetId;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A server with the sites berlin and paris. */
abstract class SimsFixture {

    static final String SITE = "/aether/v2.1.x/acme/site/berlin";
    static final String K1 = "a1".repeat(16);
    static final String K2 = "a2".repeat(16);
    static final String OPC = "c0".repeat(16);
    static final String IMSI = "001010000000101";
    static final String FILE = "IMSI,ICCID,PIN1,Ki,OPC\n001010000000101,8900100000000001011,4711," + K1 + "," + OPC
            + "\n001010000000102,8900100000000001029,4711," + K2 + "," + OPC + "\n";

    RestFixture rest;

    @BeforeEach
    void start(@TempDir Path folder) {
        rest = new RestFixture(
                folder,
                List.of(p -> new SimsFeature(
                        p.kernel(),
                        p.changeSets(),
                        p.changeRequests(),
                        p.ownership(),
                        p.workflows().secretHolder(),
                        p.backendService())));
        String group =
                "{'device-group-id': '%s', 'mbr': {'uplink': 1000000, 'downlink': 1000000}, 'traffic-class': 'best'}";
        ok(rest.put("/aether/v2.1.x/acme/traffic-class/best", "{'qci': 9}"));
        ok(rest.put(SITE, "{'device-group': [" + group.formatted("cameras") + "," + group.formatted("phones") + "]}"));
        ok(rest.put("/aether/v2.1.x/acme/site/paris", "{}"));
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
        return answer.json();
    }

    Answer load(String query, String file, String... headers) {
        return rest.post("/api/v1/targets/acme/sims/import?site=berlin" + query, file, headers);
    }

    /** The name of the card with {@link #IMSI}. */
    String first() {
        return ok(rest.get(SITE + "/sim-card"))
                .valueStream()
                .filter(card -> card.path("imsi").asText().equals(IMSI))
                .map(card -> card.path("sim-id").asText())
                .findFirst()
                .orElseThrow();
    }

    /** What the server holds, secrets included. */
    String configuration() {
        TargetSnapshot acme =
                rest.platform.kernel().targets().require(new TargetId("acme")).snapshot();
        return JsonWriter.text(acme.model().root(), acme.root());
    }
}
