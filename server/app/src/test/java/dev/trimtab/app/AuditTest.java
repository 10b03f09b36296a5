package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.app.RunningServer.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a whole server records of what people do, and who may read it. */
class AuditTest {
    private static final String TARGETS = "/api/v1/targets";

    @TempDir
    private static Path folder;

    private static RunningServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new RunningServer(
                folder, Map.of("rest-proxies", "127.0.0.1", "rest-url", "https://trimtab.example.org"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode newest(String filter) {
        return server.get("/api/v1/audit?limit=1&" + filter).at("/events/0");
    }

    @Test
    void changeIsRecordedWithItsTransactionAndWithoutItsValues() {
        Answer answer = server.send(
                "POST", TARGETS, "{'name': 'acme', 'model': 'aether', 'version': '2.1.0', 'description': 'a secret'}");

        JsonNode event = newest("action=change&user=admin");
        assertThat(event.toString())
                .contains("\"outcome\":\"done\"", "\"edge\":\"rest\"", "\"address\":\"127.0.0.1\"", "name=acme")
                .doesNotContain("a secret");
        assertThat(event.path("transaction").asLong())
                .isEqualTo(answer.body().path("transaction").asLong())
                .isPositive();
    }

    @Test
    void whatSomebodyMayNotDoOrSeeIsRecordedAsDenied() {
        server.sendAs("reader", "POST", TARGETS, "{'name': 'x', 'model': 'aether', 'version': '2.1.0'}");
        server.sendAs("nobody", "GET", "/api/v1/targets/system/data", "");

        assertThat(newest("outcome=denied&user=reader").at("/what/0").asText())
                .contains("system /system/targets/target[name=x]");
        assertThat(newest("outcome=denied&user=nobody").at("/what/0").asText()).isEqualTo("read system");
    }

    @Test
    void loginsAreRecordedAndUnknownNamesAreNotBecauseTheyMayBePasswords() {
        server.send("POST", "/api/v1/login", "");
        server.sendWith(RunningServer.basic("reader", "wrong"), "GET", "/api/v1/me", "");
        server.sendWith(RunningServer.basic("my-password", "wrong"), "POST", "/api/v1/login", "");

        assertThat(newest("action=sign-in&user=admin").path("outcome").asText()).isEqualTo("done");
        assertThat(newest("action=sign-in&user=reader").path("outcome").asText())
                .isEqualTo("denied");
        assertThat(server.get("/api/v1/audit?limit=1000").toString()).doesNotContain("my-password");
    }

    @Test
    void requestThroughAProxyIsRecordedWithTheAddressThatTheProxyWasAskedFrom() {
        server.sendWith(
                RunningServer.basic("reader", "wrong"),
                "GET",
                "/api/v1/me",
                "",
                "X-Forwarded-For",
                "1.1.1.1, 203.0.113.7");

        assertThat(newest("action=sign-in&user=reader").path("address").asText())
                .isEqualTo("203.0.113.7");
    }

    @Test
    void cookieIsForTlsOnlyIfTheProxySpeaksIt() {
        Answer login = server.send("POST", "/api/v1/login?cookie=true", "");

        assertThat(login.headers().firstValue("Set-Cookie").orElseThrow()).endsWith("; Secure");
    }

    @Test
    void recordSaysWhoWasGivenWhichGroups() {
        server.addUser("rita", "'reader'");
        server.send("PATCH", "/api/v1/users/rita", "{'groups': ['staff', 'administrator'], 'disabled': true}");
        server.send("DELETE", "/api/v1/users/rita", "");

        assertThat(server.get("/api/v1/audit?action=administer&text=rita").path("events"))
                .extracting(event -> event.at("/what/0").asText())
                .containsExactly(
                        "DELETE /api/v1/users/rita",
                        "PATCH /api/v1/users/rita (disabled; groups administrator, staff)",
                        "POST /api/v1/users (rita; groups reader)");
    }

    @Test
    void patchIsRecordedAsWhatItChanges() {
        server.send("POST", TARGETS, "{'name': 'patched', 'model': 'aether', 'version': '2.1.0'}");

        server.send("PATCH", TARGETS + "/patched", "{'description': 'new'}");

        assertThat(newest("action=change").path("what"))
                .extracting(JsonNode::asText)
                .containsExactly("update system /system/targets/target[name=patched]");
    }

    @Test
    void rollbackIsRecordedAsOne() {
        long added = server.send("POST", TARGETS, "{'name': 'brief', 'model': 'aether', 'version': '2.1.0'}")
                .body()
                .path("transaction")
                .asLong();

        server.send("POST", "/api/v1/transactions/" + added + "/rollback", "");

        assertThat(newest("action=rollback&outcome=done").path("transaction").asLong())
                .isEqualTo(added + 1);
    }

    @Test
    void refusedDraftIsRecordedWithItsPlace() {
        String id = server.sendAs("reader", "POST", "/api/v1/change-sets", "")
                .body()
                .path("id")
                .asText();

        server.sendAs(
                "reader",
                "POST",
                "/api/v1/change-sets/" + id + "/operations",
                "{'operations': [{'operation': 'delete', 'target': 'system', 'path': '/system/roles'}]}");

        assertThat(newest("user=reader&outcome=denied").at("/what/0").asText()).contains(id, "/system/roles");
    }

    @Test
    void hugePathTakesLittleRoomInTheRecord() {
        String path = "/site[site-id=" + "x".repeat(100_000) + "]";

        server.sendAs(
                "nobody",
                "POST",
                "/api/v1/transactions",
                "{'operations': [{'operation': 'delete', 'target': 'acme', 'path': '" + path + "'}]}");

        assertThat(newest("user=nobody").toString())
                .contains("delete acme /site[site-id=xxx")
                .hasSizeLessThan(2000);
    }

    @Test
    void onlyAdministratorsAndAuditorsReadTheRecord() {
        assertThat(server.sendAs("reader", "GET", "/api/v1/audit", "").status()).isEqualTo(403);
        assertThat(newest("user=reader&text=audit").path("outcome").asText()).isEqualTo("denied");
    }

    @Test
    void pagesHaveEachEventOnce() {
        for (int i = 0; i < 5; i++) {
            server.send("POST", "/api/v1/login", "");
        }
        JsonNode first = server.get("/api/v1/audit?limit=2");
        JsonNode second =
                server.get("/api/v1/audit?limit=2&before=" + first.path("next").asLong());

        List<Long> numbers = Stream.of(first, second)
                .flatMap(page -> page.path("events").findValues("number").stream())
                .map(JsonNode::asLong)
                .toList();
        assertThat(numbers).hasSize(4);
        assertThat(numbers.getLast()).isEqualTo(numbers.getFirst() - 3);
    }

    @Test
    void eachLineHoldsTheHashOfTheOneBeforeAlsoAcrossARestart() throws Exception {
        server.restart(() -> {});
        server.send("POST", "/api/v1/login", "");
        newest("");

        String previous = "";
        List<String> lines = Files.readAllLines(folder.resolve("data/audit/audit-0000000000000000001.jsonl"));
        for (String line : lines) {
            String hashed = line.substring(0, line.lastIndexOf(",\"hash\":"));
            assertThat(hashed).endsWith("\"previous\":\"" + previous + "\"");
            previous = HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(hashed.getBytes(StandardCharsets.UTF_8)));
            assertThat(line).endsWith(",\"hash\":\"" + previous + "\"}");
        }
        assertThat(lines).hasSizeGreaterThan(2);
    }

    @Test
    void transactionWhoseEventAKillHasTakenIsInTheRecordAfterTheStart() throws IOException {
        Path audit = folder.resolve("data/audit");
        Map<Path, byte[]> before = new HashMap<>();
        newest("");
        try (var files = Files.list(audit)) {
            for (Path file : files.toList()) {
                before.put(file, Files.readAllBytes(file));
            }
        }
        Answer added = server.send("POST", TARGETS, "{'name': 'lost', 'model': 'aether', 'version': '2.1.0'}");

        server.restart(() ->
                before.forEach((file, bytes) -> assertThatNoException().isThrownBy(() -> Files.write(file, bytes))));

        JsonNode event = newest("action=change&user=admin");
        assertThat(event.path("transaction")).isEqualTo(added.body().path("transaction"));
        assertThat(event.path("recovered").asBoolean()).isTrue();
    }
}
