package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture.Answer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Targets as resources of their own. */
final class TargetsTest {
    private static final String TARGETS = "/api/v1/targets";

    private RestFixture rest;

    @BeforeEach
    void start(@TempDir Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    @Test
    void postCreatesATargetWithEverythingThatCanBeSaidOfIt() {
        Answer created = rest.post(
                TARGETS,
                "{'name': 'plant', 'model': 'aether', 'version': '2.1.0', 'description': 'The plant in Rome',"
                        + " 'connection': {'address': '127.0.0.1', 'port': 9}}");
        var target = rest.get(created.header("location")).json();

        assertThat(created.status()).isEqualTo(201);
        assertThat(created.header("location")).isEqualTo(TARGETS + "/plant");
        assertThat(target.get("model").asText()).isEqualTo("aether");
        assertThat(target.get("description").asText()).isEqualTo("The plant in Rome");
        assertThat(target.at("/connection/port").asInt()).isEqualTo(9);
        assertThat(target.at("/connection/tls").asBoolean())
                .as("the default is told")
                .isTrue();
        assertThat(rest.put("/aether/v2.1.x/plant/traffic-class/video", "{'qci': 2}")
                        .status())
                .isEqualTo(201);
    }

    @Test
    void postOfATargetThatExistsChangesNothing() {
        Answer again = rest.post(TARGETS, "{'name': 'acme', 'model': 'probe', 'version': '1.0.0'}");

        assertThat(again.problem()).isEqualTo("failed-precondition");
        assertThat(rest.get(TARGETS + "/acme").json().get("model").asText()).isEqualTo("aether");
    }

    @Test
    void patchChangesWhatItNames() {
        Answer patched = rest.patch(TARGETS + "/acme", "{'description': 'A company'}");
        rest.patch(TARGETS + "/acme", "{'connection': {'address': '127.0.0.1', 'port': 9}}");

        assertThat(patched.status()).isEqualTo(200);
        assertThat(rest.get(TARGETS + "/acme").json().get("description").asText())
                .isEqualTo("A company");

        rest.patch(TARGETS + "/acme", "{'connection': null}");
        assertThat(rest.get(TARGETS + "/acme").json().has("connection")).isFalse();
        assertThat(rest.patch(TARGETS + "/absent", "{'description': 'None'}").status())
                .isEqualTo(404);
    }

    @Test
    void deleteRemovesATargetWithItsConfiguration() {
        rest.put("/aether/v2.1.x/acme/traffic-class/video", "{'qci': 2}");
        Answer deleted = rest.delete(TARGETS + "/acme");

        assertThat(deleted.status()).isEqualTo(200);
        assertThat(rest.get(TARGETS + "/acme").status()).isEqualTo(404);
        assertThat(rest.delete(TARGETS + "/acme").status()).isEqualTo(404);
    }

    @Test
    void wrongTargetIsRefused() {
        assertThat(rest.post(TARGETS, "{'name': 'x', 'model': 'absent', 'version': '1.0.0'}")
                        .problem())
                .isEqualTo("invalid");
        assertThat(rest.post(TARGETS, "{'model': 'aether', 'version': '2.1.0'}").problem())
                .isEqualTo("invalid");
        assertThat(rest.post(TARGETS, "{'name': 'NO', 'model': 'aether', 'version': '2.1.0'}")
                        .problem())
                .isEqualTo("invalid");
        assertThat(rest.post(TARGETS, "{'name': 'x', 'model': 'aether', 'version': '2.1.0', 'colour': 1}")
                        .problem())
                .isIn("invalid", "malformed");
        assertThat(rest.delete(TARGETS + "/system").status()).isEqualTo(404);
    }
}
