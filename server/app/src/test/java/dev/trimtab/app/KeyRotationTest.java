package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.RaftSettings;
import dev.trimtab.testing.OldCiphertext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The keys of a single node change while it serves. */
@Tag("rare")
class KeyRotationTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String KEYS = "/api/v1/keys";
    private static final String SYSTEM = "/system/v1.0.x/system/system";

    @TempDir
    private Path folder;

    private static void addTarget(RunningServer server, String name) {
        assertThat(server.send("PUT", SYSTEM + "/targets/target/" + name, "{'model':'aether','version':'2.1.0'}")
                        .status())
                .isLessThan(300);
    }

    static String id(JsonNode status, String key) {
        return status.path("keys")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(key))
                .findFirst()
                .orElseThrow()
                .path("id")
                .asText();
    }

    private static JsonNode awaitRetirement(RunningServer server) {
        return await().atMost(PATIENCE)
                .until(
                        () -> server.get(KEYS),
                        status -> status.path("older-data-keys").isEmpty());
    }

    private static void awaitAlarm(RunningServer server, String type, String severity) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(server.get("/api/v1/alarms").path("alarms"))
                        .anySatisfy(alarm -> assertThat(alarm.toString()).contains(type, severity)));
    }

    private static String afterTheft(RunningServer server, String key) {
        return server.send("POST", KEYS + "/after-theft?new-key=" + key, "")
                .body()
                .toString();
    }

    private Path restore(Path backup, Path keyFile, String name) throws IOException {
        Path place = Files.createDirectory(folder.resolve(name));
        new BackupFile(backup)
                .restore(place.resolve("data"), new DataKeyFile(Files.copy(keyFile, place.resolve("data.key"))).read());
        return place;
    }

    /** Returns a copy of the earlier file. */
    private Path changeKeyFile(Path place) throws IOException {
        Path earlier = Files.copy(place.resolve("data.key"), folder.resolve("earlier.key"));
        new DataKeyFile(earlier).writeSuccessor(folder.resolve("next.key"), _ -> {});
        Files.move(folder.resolve("next.key"), place.resolve("data.key"), StandardCopyOption.REPLACE_EXISTING);
        return earlier;
    }

    @Test
    void restoredServerGetsRidOfItsKeyAcrossARestartAndEveryBackupOpens() throws Exception {
        Path first = folder.resolve("first");
        try (var server = new RunningServer(first, Map.of())) {
            addTarget(server, "before");
            server.download("/api/v1/backup", folder.resolve("before.zip"));
        }
        Path place = restore(folder.resolve("before.zip"), first.resolve("data.key"), "restored");
        var old = new OldCiphertext().add(place.resolve("data"));
        assertThat(old.in(place)).contains("data/origin", "data/transactions/1.transactions");
        try (var server = RunningServer.on(place)) {
            JsonNode restored = server.get(KEYS);
            assertThat(id(restored, "data"))
                    .isNotIn(new BackupFile(folder.resolve("before.zip")).keys().dataKeys());
            assertThat(restored.path("warnings").toString()).contains("keys new-file");
            addTarget(server, "restored");
            old.add(place.resolve("data"));
            assertThat(old.in(place)).anyMatch(file -> file.startsWith("data/raft/"));

            assertThat(server.sendAs("reader", "POST", KEYS + "/data/rotate", "")
                            .status())
                    .isEqualTo(403);
            assertThat(server.send("POST", KEYS + "/data/rotate", "").body().at("/status/older-data-keys"))
                    .isNotEmpty();
            server.download("/api/v1/backup", folder.resolve("during.zip"));
            server.restart(() -> {});
            addTarget(server, "during");
            awaitRetirement(server);

            assertThat(old.in(place)).isEmpty();
            server.restart(() -> {});
            assertThat(server.get("/api/v1/transactions?target=system").findValuesAsText("principal"))
                    .hasSize(3);
            assertThat(server.get("/api/v1/transactions/1").toString()).contains("before");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(server.get("/api/v1/audit?action=administer")
                                    .toString())
                            .contains("is replaced by", "is retired"));
        }
        try (var server = RunningServer.on(restore(folder.resolve("during.zip"), first.resolve("data.key"), "again"))) {
            assertThat(server.get(SYSTEM + "/targets/target/restored/model").asText())
                    .isEqualTo("aether");
            assertThat(server.get(KEYS).path("older-data-keys"))
                    .as("it goes on with the change")
                    .hasSizeGreaterThan(1);
        }
    }

    @Test
    void restoreEndsAllSessionsAndNamesTheTokensThatItBringsBack() throws Exception {
        String session;
        String token;
        try (var server = new RunningServer(folder.resolve("first"), Map.of())) {
            session = "Bearer "
                    + server.send("POST", "/api/v1/login", "")
                            .body()
                            .path("token")
                            .asText();
            server.send("POST", "/api/v1/service-accounts", "{'name':'ci'}");
            token = "Bearer "
                    + server.send("POST", "/api/v1/service-accounts/ci/tokens", "{'name':'nightly'}")
                            .body()
                            .path("token")
                            .asText();
            JsonNode own = server.sendWith(session, "GET", "/api/v1/sessions", "")
                    .body()
                    .at("/sessions/0");
            assertThat(own.path("current").asBoolean()).isTrue();
            assertThat(own.path("address").asText()).isEqualTo("127.0.0.1");
            server.download("/api/v1/backup", folder.resolve("backup.zip"));
        }
        Path place = restore(folder.resolve("backup.zip"), folder.resolve("first/data.key"), "restored");
        List<String> said = new ArrayList<>();
        Server.start(ServerConfig.parse(RunningServer.settings(place)), said::add)
                .close();
        assertThat(said).anyMatch(line -> line.contains("ended all sessions") && line.contains("ci/nightly"));

        try (var server = RunningServer.on(place)) {
            assertThat(server.sendWith(session, "GET", "/api/v1/me", "").status())
                    .isEqualTo(401);
            assertThat(server.sendWith(token, "GET", "/api/v1/me", "").status()).isEqualTo(200);
            String later = "Bearer "
                    + server.send("POST", "/api/v1/login", "")
                            .body()
                            .path("token")
                            .asText();
            server.restart(() -> {});
            assertThat(server.sendWith(later, "GET", "/api/v1/me", "").status()).isEqualTo(200);
        }
    }

    @Test
    void oldSigningKeyRaisesAnAlarmAndChangesBySchedule() throws Exception {
        Path place = folder.resolve("server");
        try (var server = new RunningServer(place, Map.of())) {
            String before = id(server.get(KEYS), "signing");
            server.restart(() -> {
                try (var store = RaftConfigStore.open(RaftSettings.singleNode(
                        place.resolve("data"), new DataKeyFile(place.resolve("data.key")).read()))) {
                    long since = Instant.now().minus(Duration.ofDays(400)).getEpochSecond();
                    new Table<>(store, "keys/seen/", Codec.BYTES)
                            .put(
                                    "signing",
                                    ("{\"id\":\"" + before + "\",\"since\":" + since + "}")
                                            .getBytes(StandardCharsets.UTF_8));
                }
            });
            String session = "Bearer "
                    + server.send("POST", "/api/v1/login", "")
                            .body()
                            .path("token")
                            .asText();
            assertThat(server.send(
                                    "PUT",
                                    SYSTEM + "/alarms/rule/old-keys",
                                    "{'model':'system','path':'/system/keys/key/age-days','above':365,'severity':'minor','text':'Change this key.'}")
                            .body()
                            .toString())
                    .contains("transaction");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(server.get("/api/v1/alarms").toString())
                            .contains("Change this key.", "signing"));

            server.send("PUT", SYSTEM + "/keys/signing-rotation-days", "90");
            await().atMost(PATIENCE)
                    .until(() -> !id(server.get(KEYS), "signing").equals(before));
            assertThat(server.sendWith(session, "GET", "/api/v1/me", "").status())
                    .isEqualTo(200);
        }
    }

    @Test
    void syntaxErrorQuotesNoSecretAndTheSettingAllowsWeakPasswords() throws Exception {
        try (var server = new RunningServer(folder.resolve("server"), Map.of())) {
            for (String secret : List.of("Zq7Zq7", "'Zq7'Zq7'", "'a\\Zq7'", "7Zq7", "-Zq7", "NaNZq7", "'a' Zq7")) {
                String files = "{'files':{'token':" + secret + "}}";
                for (RunningServer.Answer answer : List.of(
                        server.send("PUT", SYSTEM + "/credentials/credential/lab", files),
                        server.send("POST", "/api/v1/transactions", "{'operations':[{'value':" + files + "}]}"),
                        server.send("POST", "/api/v1/users", "{'name':'a','password':" + secret + "}"))) {
                    assertThat(answer.status()).isEqualTo(400);
                    assertThat(answer.body().path("detail").asText())
                            .contains("column")
                            .doesNotContain("Z", "code");
                }
            }
            String weak = "{'name':'ann','password':'password'}";
            assertThat(server.send("POST", "/api/v1/users", weak).status()).isEqualTo(400);
            server.send("PUT", SYSTEM + "/passwords", "{'weak':'warn'}");
            assertThat(server.send("POST", "/api/v1/users", weak)
                            .body()
                            .path("warning")
                            .asText())
                    .contains("easy to guess");
        }
    }

    @Test
    void keyFileChangesAloneAndAnUnrelatedOneIsNotUsed() throws Exception {
        Path place = folder.resolve("server");
        Path earlier;
        try (var server = new RunningServer(
                place, Map.of("backup-folder", folder.resolve("backups").toString()))) {
            await().atMost(PATIENCE).until(() -> server.get(SYSTEM + "/backups").has("last-file"));
            JsonNode before = server.get(KEYS);
            assertThat(before.path("earlier-backups")).isEmpty();
            earlier = changeKeyFile(place);

            JsonNode after = await().atMost(PATIENCE)
                    .until(
                            () -> server.get(KEYS),
                            status -> !id(status, "key-file").equals(id(before, "key-file")));
            assertThat(id(after, "data")).isEqualTo(id(before, "data"));
            assertThat(after.at("/earlier-backups/0/key-file").asText()).isEqualTo(id(before, "key-file"));
            assertThat(new OldCiphertext().addKey(id(before, "key-file")).in(place))
                    .isEmpty();
            assertThat(server.get(SYSTEM + "/keys/key/key-file/age-days").asInt(-1))
                    .isZero();

            Path scheduled = Path.of(after.at("/earlier-backups/0/file").asText());
            restore(scheduled, earlier, "with-its-file");
            restore(scheduled, place.resolve("data.key"), "with-the-new-file");
            server.download("/api/v1/backup", folder.resolve("after.zip"));
            assertThatIOException()
                    .isThrownBy(() -> restore(folder.resolve("after.zip"), earlier, "refused"))
                    .withMessageContaining(id(after, "key-file"));

            Files.copy(earlier, place.resolve("data.key"), StandardCopyOption.REPLACE_EXISTING);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    server.get(KEYS).at("/nodes/0/problem").asText())
                            .contains("no longer has key"));
            assertThat(server.get("/api/v1/health").path("status").asText()).isEqualTo("degraded");
            awaitAlarm(server, "key-file-broken", "critical");
        }
        byte[] keyring = Files.readAllBytes(place.resolve("data/keyring"));
        assertThatThrownBy(() -> RunningServer.on(place)).hasMessageContaining("is encrypted with another key");
        assertThat(place.resolve("data/keyring")).hasBinaryContent(keyring);
        assertThatThrownBy(() -> new DataKeyFile(earlier).requireOpens(place.resolve("data")))
                .hasMessageContaining("does not open");
        assertThatThrownBy(() -> new DataKeyFile(earlier).writeSuccessor(earlier, _ -> {}))
                .hasMessageContaining("exists already");
    }

    @Test
    void afterATheftAllKeysChangeUnderANewKeyFileAndTheSecretsAreListed() throws Exception {
        Path place = folder.resolve("server");
        try (var server = new RunningServer(place, Map.of())) {
            server.send("PUT", SYSTEM + "/credentials/credential/lab", "{'files':{'token':'hunter2'}}");
            server.get("/api/v1/sealing-key");
            JsonNode before = server.get(KEYS);
            assertThat(server.send("POST", KEYS + "/after-theft?new-key=0123456789abcdef", "")
                            .body()
                            .toString())
                    .contains("does not use that key");
            assertThat(server.send("POST", KEYS + "/after-theft?new-key=" + id(before, "key-file"), "")
                            .body()
                            .toString())
                    .contains("no new key");
            assertThat(server.send("POST", KEYS + "/nothing/rotate", "").status())
                    .isEqualTo(404);
            assertThat(server.send("POST", KEYS + "/data/rotate?at-once=true", "")
                            .status())
                    .isEqualTo(400);
            assertThat(server.get(KEYS).path("keys")).isEqualTo(before.path("keys"));

            Path stolen = changeKeyFile(place);
            server.restart(() -> {});
            assertThat(server.send("POST", KEYS + "/after-theft?new-key=" + id(before, "key-file"), "")
                            .body()
                            .toString())
                    .contains("no new key");
            JsonNode done = server.send(
                            "POST",
                            KEYS + "/after-theft?new-key="
                                    + new DataKeyFile(place.resolve("data.key"))
                                            .read()
                                            .id(),
                            "")
                    .body();

            assertThat(done.path("exposed").toString())
                    .contains("credentials lab")
                    .doesNotContain("hunter2");
            assertThat(done.at("/status/keys").findValuesAsText("id"))
                    .hasSameSizeAs(before.path("keys"))
                    .doesNotContainAnyElementsOf(before.findValuesAsText("id"));
            assertThat(before.path("keys").findValuesAsText("name")).contains("data", "key-file", "signing", "sealing");
            String good = id(done.path("status"), "key-file");
            assertThat(afterTheft(server, good)).contains("an earlier theft");

            Path file = place.resolve("data.key");
            Files.write(file, Files.readAllLines(file).reversed());
            server.restart(() -> {});
            awaitAlarm(server, "key-file-unused", "major");
            assertThat(afterTheft(server, id(before, "key-file"))).contains("it was replaced");
            server.download("/api/v1/backup", folder.resolve("next.zip"));
            assertThatIOException()
                    .isThrownBy(() -> restore(folder.resolve("next.zip"), stolen, "thief"))
                    .withMessageContaining(good);
        }
        Path later = folder.resolve("later.key");
        new DataKeyFile(place.resolve("data.key")).writeSuccessor(later, _ -> {});
        try (var server = RunningServer.on(restore(folder.resolve("next.zip"), later, "restored"))) {
            assertThat(afterTheft(server, new DataKeyFile(later).read().id()))
                    .as("the lost disk may have had a newer key than the backup")
                    .contains("when the data was restored");
        }
    }
}
