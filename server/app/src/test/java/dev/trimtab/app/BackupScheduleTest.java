package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.log.backup.BackupFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backups that a server takes by itself. */
@Tag("rare")
class BackupScheduleTest {
    private static final String STATE = "/system/v1.0.x/system/system/backups";
    private static final String ACME = "/system/v1.0.x/system/system/targets/target/acme";

    @TempDir
    private Path folder;

    private Map<String, String> settings() {
        return Map.of("backup-folder", folder.resolve("backups").toString());
    }

    private static JsonNode stateWith(RunningServer server, String leaf) {
        return await().until(() -> server.send("GET", STATE, "").body(), state -> state.has(leaf));
    }

    @Test
    void reportedBackupCanBeRestored() throws IOException {
        JsonNode state;
        try (var server = new RunningServer(folder.resolve("old"), settings())) {
            File first =
                    new File(stateWith(server, "last-file").get("last-file").asText());
            server.send("PUT", ACME, "{'model':'aether','version':'2.1.0'}");
            server.restart(() -> assertThat(first.delete()).isTrue());
            state = stateWith(server, "last-file");
        }
        assertThat(state.get("kept").asInt()).isOne();
        assertThat(Instant.parse(state.get("next").asText()))
                .isEqualTo(Instant.parse(state.get("last-success").asText()).plus(Duration.ofDays(1)));

        Path restored = Files.createDirectory(folder.resolve("new"));
        Path key = Files.copy(folder.resolve("old/data.key"), restored.resolve("data.key"));
        new BackupFile(Path.of(state.get("last-file").asText()))
                .restore(restored.resolve("data"), new DataKeyFile(key).read());
        try (var server = RunningServer.on(restored)) {
            assertThat(server.get(ACME + "/model").asText()).isEqualTo("aether");
        }
    }

    @Test
    void failureShowsInStateAndHealth() throws IOException {
        Files.createFile(folder.resolve("backups"));
        try (var server = new RunningServer(folder.resolve("server"), settings())) {
            JsonNode state = stateWith(server, "last-error");
            assertThat(state.get("last-error").asText()).contains("there is a file at");
            assertThat(state.has("last-success")).isFalse();
            assertThat(server.get("/api/v1/health").get("status").asText()).isEqualTo("degraded");
            Supplier<List<String>> alarms = () -> server.get("/api/v1/alarms").findValuesAsText("type");
            await().atMost(Duration.ofMinutes(2))
                    .untilAsserted(() -> assertThat(alarms.get()).contains("backup-failed"));
        }
    }

    @Test
    void wrongSettingsStopTheStart() {
        assertThatThrownBy(() -> ServerConfig.parse(Map.of("backup-keep", "3")))
                .hasMessageContaining("backup-folder is missing");
        assertThatThrownBy(() -> ServerConfig.parse(Map.of("backup-folder", "data/backups")))
                .hasMessageContaining("in the data folder");
        assertThatThrownBy(() -> ServerConfig.parse(Map.of("backup-folder", "b", "backup-keep", "0")))
                .hasMessageContaining("must be 1 to");
    }
}
