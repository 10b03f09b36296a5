package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.testing.VendorModel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A model that is added to a server on a Raft log on disk. */
@Tag("rare")
class AddedModelTest {
    private static final String LAMP = "/api/v1/models/lamp/1.0.0";
    private static final String TEXT = """
            {'title': 'Lamps', 'source': [{'file-name': 'lamp.yang', 'implemented': true,
             'text': 'module lamp { namespace urn:lamp; prefix l; leaf watts { type uint8; } }'}]}""";

    private static String entry(String yang, String more) {
        return "{'source': [{'file-name': 'lamp.yang', 'implemented': true, 'text': '" + yang + "'}]" + more + "}";
    }

    @Test
    void modelThatNeedsAQuirkSaysSoAndKeepsIt(@TempDir Path folder) throws Exception {
        String yang = "module lamp { namespace urn:lamp; prefix l; leaf colour { type string { pattern ^[a-z]+$; } } }";
        try (var server = new RunningServer(folder, Map.of())) {
            assertThat(server.send("PUT", LAMP, entry(yang, ""))
                            .body()
                            .path("warnings")
                            .toString())
                    .contains("anchored-patterns");
            assertThat(server.get(LAMP).at("/state/warning").toString()).contains("anchored-patterns");
            server.send("DELETE", LAMP, "");
            assertThat(server.send("PUT", LAMP, entry(yang, ", 'quirk': ['anchored-patterns']"))
                            .body()
                            .has("warnings"))
                    .isFalse();
            server.send("POST", "/api/v1/targets", "{'name': 'hall', 'model': 'lamp', 'version': '1.0.0'}");
            server.restart(() -> {});

            assertThat(server.send("PUT", "/lamp/v1.0.x/hall/colour", "'red'").status())
                    .isEqualTo(201);
            assertThat(server.send("PUT", "/lamp/v1.0.x/hall/colour", "'^red$'").status())
                    .isEqualTo(422);
        }
    }

    @Test
    void largeModelIsServedSomeTimeAfterARestartAndHasALimit(@TempDir Path folder) throws Exception {
        String hostname = "/lamp/v1.0.x/hall/hostname";
        try (var server = new RunningServer(folder, Map.of("model-nodes-max", "21000"))) {
            assertThat(server.send("PUT", LAMP, entry(VendorModel.yang("lamp", 21), ""))
                            .body()
                            .toString())
                    .contains("beyond 21000 nodes");
            assertThat(server.send("PUT", LAMP, entry(VendorModel.yang("lamp", 20), ""))
                            .status())
                    .isEqualTo(201);
            server.send("POST", "/api/v1/targets", "{'name': 'hall', 'model': 'lamp', 'version': '1.0.0'}");
            server.send("PUT", hostname, "'one'");
            server.restart(() -> {});

            assertThat(server.get("/targets").toString()).contains("hall");
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> server.send("GET", hostname, "").status() != 503);
            assertThat(server.get(hostname).asText()).isEqualTo("one");
            assertThat(server.send("PUT", hostname, "'two'").status()).isEqualTo(200);
            await().until(() -> server.get("/api/v1/targets/hall").has("state"));
        }
    }

    @Test
    void modelIsServedAfterARestartUntilItIsRemoved(@TempDir Path folder) throws Exception {
        try (var server = new RunningServer(folder, Map.of())) {
            assertThat(server.send("PUT", LAMP, TEXT).status()).isEqualTo(201);

            server.restart(() -> {});

            assertThat(server.send("GET", LAMP, "").body().path("title").asText())
                    .isEqualTo("Lamps");
            assertThat(server.send("DELETE", LAMP, "").status()).isEqualTo(200);
            assertThat(server.send("GET", LAMP, "").status()).isEqualTo(404);
        }
    }
}
