package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.core.log.encryption.FileKeys;
import dev.trimtab.core.runtime.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup of a server that goes on serving, and a server on what was restored from it. */
class BackupTest {
    private static final String PRICE = "/aether/v2.1.x/acme/traffic-class/video/pdb";

    @TempDir
    private Path folder;

    private Path backup = Path.of("");

    @BeforeEach
    void takeTheBackup() throws Exception {
        backup = folder.resolve("backup.zip");
        var commits = new AtomicLong();
        var stop = new AtomicBoolean();
        try (var server = new RunningServer(folder.resolve("old"), Map.of());
                var writer = Executors.newSingleThreadExecutor()) {
            put(server, "/system/v1.0.x/system/system/targets/target/acme", "{'model':'aether','version':'2.1.0'}");
            put(server, "/aether/v2.1.x/acme/traffic-class/video?comment=first", "{'qci': 2, 'pdb': 1}");
            writer.execute(() -> {
                while (!stop.get()) {
                    put(server, PRICE, Long.toString(1 + commits.incrementAndGet()));
                }
            });
            await().until(() -> commits.get() > 20);

            server.download("/api/v1/backup", backup);

            long then = commits.get();
            await().until(() -> commits.get() > then + 5);
            stop.set(true);
        }
    }

    /** With the key file, which is in no backup. */
    private void restore(Path file, Path data) throws IOException {
        Path key = folder.resolve("old/data.key");
        Files.createDirectories(data.resolveSibling("."));
        Files.copy(key, data.resolveSibling(data.getFileName() + ".key"), StandardCopyOption.REPLACE_EXISTING);
        new BackupFile(file).restore(data, new DataKeyFile(key).read());
    }

    private static void put(RunningServer server, String path, String body) {
        assertThat(server.send("PUT", path, body).status()).isBetween(200, 201);
    }

    @Test
    void restoredServerHasConfigurationHistoryAndUsersAndGoesOn() throws IOException {
        Path restored = folder.resolve("new");
        restore(backup, restored.resolve("data"));

        try (var server = RunningServer.on(restored)) {
            JsonNode newest = server.get("/api/v1/transactions?limit=1").at("/transactions/0");
            long price = server.get(PRICE).asLong();
            assertThat(price).isGreaterThan(20);
            assertThat(newest.get("transaction").asLong()).isEqualTo(price + 1);
            assertThat(server.get("/api/v1/transactions/2").get("comment").asText())
                    .isEqualTo("first");
            assertThat(server.get(PRICE + "?revision=1").asLong()).isOne();
            assertThat(server.sendAs("reader", "GET", PRICE, "").status()).isEqualTo(200);

            put(server, PRICE, "7");
            server.restart(() -> {});

            assertThat(server.get(PRICE).asLong()).isEqualTo(7);
            JsonNode next = server.get("/api/v1/transactions?limit=1").at("/transactions/0");
            assertThat(next.at("/targets/0/revision").asLong())
                    .isEqualTo(next.get("transaction").asLong())
                    .isGreaterThan(1_000_000_000);
        }
    }

    @Test
    void backupNeedsTheKeyOfItsServer() throws IOException {
        Path data = folder.resolve("data");

        assertThatIOException()
                .isThrownBy(() -> new BackupFile(backup).restore(data, FileKeys.random()))
                .withMessageContaining("another key");

        assertThat(data).doesNotExist();
    }

    @Test
    void damagedOrTruncatedFileIsRefusedBeforeAnythingIsTouched() throws IOException {
        byte[] whole = Files.readAllBytes(backup);
        Path data = folder.resolve("data");
        Path wrong = folder.resolve("wrong.zip");
        for (int length = 0; length < whole.length; length += whole.length / 7 + 1) {
            Files.write(wrong, Arrays.copyOf(whole, length));
            assertThatIOException().isThrownBy(() -> restore(wrong, data));
        }
        for (int at = whole.length / 3; at < whole.length / 2; at += whole.length / 20) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            Files.write(wrong, damaged);
            assertThatIOException().isThrownBy(() -> restore(wrong, data)).withMessageContaining("damaged");
        }

        assertThat(data).doesNotExist();
    }

    @Test
    void folderThatIsNotEmptyIsRefused() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Files.writeString(data.resolve("notes"), "mine");

        assertThatIOException().isThrownBy(() -> restore(backup, data)).withMessageContaining("is not empty");
        assertThat(data.resolve("notes")).hasContent("mine");
    }

    @Test
    void serverDoesNotStartOnWhatIsHalfRestored() throws IOException {
        Path half = folder.resolve("half");
        restore(backup, half.resolve("data"));
        Files.createDirectory(half.resolve("data").resolve(BackupFile.UNFINISHED));

        assertThatExceptionOfType(StartException.class)
                .isThrownBy(() -> Server.start(ServerConfig.parse(RunningServer.settings(half)), _ -> {}))
                .withMessageContaining("was interrupted");
    }

    @Test
    void onlyAdministratorsTakeBackups() throws IOException {
        Path restored = folder.resolve("new");
        restore(backup, restored.resolve("data"));

        try (var server = RunningServer.on(restored)) {
            assertThat(server.sendAs("reader", "GET", "/api/v1/backup", "").status())
                    .isEqualTo(403);
        }
    }
}
