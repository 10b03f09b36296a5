package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The checklist for production, and the bundle for a bug report. */
class DoctorTest {
    private static final String SYSTEM = "/system/v1.0.x/system/system";
    private static final String IMSI = "315010999912345";
    private static final String MODULE = """
            module agent { yang-version 1.1; namespace urn:agent; prefix a; import trimtab-extensions { prefix tt; }
              list community { key name; leaf name { type string; } leaf view { type uint8; } }
              leaf password { type string; tt:write-only; } leaf location { type string; } }""";

    @TempDir
    private static Path folder;

    private static RunningServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new RunningServer(
                folder,
                Map.of(
                        "backup-folder",
                        folder.resolve("planted-folder").toString(),
                        "rest-origins",
                        "https://planted.example.org"));
        var model = new ObjectMapper().createObjectNode();
        model.putArray("secret-path").add("/community/name");
        model.putArray("source")
                .addObject()
                .put("file-name", "agent.yang")
                .put("implemented", true)
                .put("text", MODULE);
        ok("PUT", "/api/v1/models/agent/1.0.0", model.toString());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonNode ok(String method, String path, String body) {
        var answer = server.send(method, path, body);
        assertThat(answer.status()).as("%s", answer.body()).isBetween(200, 299);
        return answer.body();
    }

    /** Each finding as its status, check, text and remedy. */
    private static List<String> findings(Instant time) {
        return server.get("/api/v1/doctor?time=" + time)
                .path("findings")
                .valueStream()
                .map(one -> String.join(
                        " ",
                        one.path("status").asText(),
                        one.path("check").asText(),
                        one.path("text").asText(),
                        one.path("remedy").asText()))
                .toList();
    }

    private static void assertFound(List<String> findings, String start, String... parts) {
        assertThat(findings).anySatisfy(one -> assertThat(one).startsWith(start).contains(parts));
    }

    @Test
    void eachFaultIsFoundWithItsRemedyAndIsGoneAfterIt() throws IOException {
        Path key = folder.resolve("data.key");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        Path copy = Files.copy(
                key,
                Files.createDirectories(folder.resolve("planted-folder/keys")).resolve("spare"));
        ok("PUT", SYSTEM + "/passwords", "{'weak': 'warn'}");
        ok("PUT", SYSTEM + "/proxies/proxy/site", "{'url': 'socks5://127.0.0.1:1'}");
        ok(
                "POST",
                "/api/v1/targets",
                "{'name': 'plain', 'model': 'agent', 'version': '1.0.0', 'connection': {'address': '192.0.2.1', 'proxy': 'site', 'tls': false}}");

        List<String> found = findings(Instant.now().minus(Duration.ofHours(1)));

        assertThat(found.getFirst()).startsWith("problem key-copy").contains(copy + " is the key");
        assertFound(found, "problem key-copy", "chmod o-r " + key);
        assertFound(
                found,
                "unchecked key-copy",
                Hashing.sha256().hashBytes(Files.readAllBytes(key)).toString().substring(0, 16));
        assertFound(found, "warning clock", "ahead of yours", "NTP");
        assertFound(found, "warning tls", "tls-certificate");
        assertFound(found, "warning device-tls", "plain");
        assertFound(found, "warning passwords", "/system/passwords/weak refuse");
        assertFound(found, "warning backups", "backup");
        assertFound(found, "warning alarm-routes", "/system/alarms/route");
        assertFound(found, "ok certificates", "No certificate");

        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        Files.delete(copy);
        ok("PUT", SYSTEM + "/passwords", "{'weak': 'refuse'}");
        ok("DELETE", "/api/v1/targets/plain", "");

        assertThat(findings(Instant.now().plusSeconds(15)))
                .noneMatch(one -> one.matches("(problem|warning) (key-copy|passwords|device-tls).*"))
                .anyMatch(one -> one.startsWith("ok passwords"));
        assertThat(server.send("GET", "/api/v1/doctor?time=noon", "").status()).isEqualTo(400);
    }

    @Test
    void bundleHasNoSecretAndNoSubscriber() throws Exception {
        List<String> planted = new ArrayList<>(List.of(
                "planted",
                IMSI,
                "8901260123456789012",
                "491701234567",
                "00112233445566778899aabbccddeeff",
                "ffeeddccbbaa99887766554433221100"));
        planted.addAll(plant());

        Path zip = folder.resolve("bundle.zip");
        server.download("/api/v1/doctor/bundle", zip);

        Map<String, String> files = unpack(zip);
        files.forEach(
                (name, text) -> assertThat(text).as(name).doesNotContainIgnoringCase(planted.toArray(String[]::new)));
        assertThat(files.get("versions.txt")).contains("trimtab ", "java ", "model agent 1.0.0");
        assertThat(files.get("settings.txt")).contains("rest-port = 0", "rest-origins = (set)");
        assertThat(files.get("targets.txt")).contains("phone-(number) agent", "sync=unreachable");
        assertThat(files.get("log.txt")).contains("a test has failed", "java.io.IOException", "DoctorTest.plant");
        assertThat(files.get("metrics.txt"))
                .contains("trimtab_changes_total")
                .doesNotContainPattern("(?m)\\(number\\)(E-?\\d+)?$");
        assertThat(files.get("threads.txt")).contains("virtual");
        assertThat(files).containsKeys("doctor.txt", "controllers.txt", "members.txt");
    }

    /** Returns the secrets that the server has made itself. */
    private static List<String> plant() throws IOException {
        String phone = "phone-" + IMSI;
        ok("PUT", SYSTEM + "/credentials/credential/lab", "{'files': {'token': 'planted-token'}}");
        ok(
                "POST",
                "/api/v1/targets",
                "{'name': '%s', 'model': 'agent', 'version': '1.0.0', 'description': 'planted-description', 'connection': {'address': '127.0.0.1', 'port': 1, 'credentials': 'lab'}}"
                        .formatted(phone));
        String data = "/api/v1/targets/" + phone + "/data?path=/";
        ok(
                "PATCH",
                data,
                "{'community': [{'name': 'planted-community'}], 'password': 'planted-password', 'location': 'planted-value'}");
        assertThat(server.send("PATCH", data, "{'community': [{'name': 'planted-key', 'view': 'planted-wrong'}]}")
                        .status())
                .isEqualTo(422);
        ok("POST", "/api/v1/targets", "{'name': 'acme', 'model': 'aether', 'version': '2.1.0'}");
        ok("PATCH", "/api/v1/targets/acme/data?path=/", """
                {'site': [{'site-id': 'berlin', 'imsi-definition': {'mcc': '315', 'mnc': '010', 'enterprise': 999, 'format': 'CCCNNNEEESSSSSS'},
                  'sim-card': [{'sim-id': 'sim-%s', 'imsi': '%s', 'iccid': '8901260123456789012', 'msisdn': '491701234567',
                    'keys': {'k': '00112233445566778899aabbccddeeff', 'opc': 'ffeeddccbbaa99887766554433221100'}}]}]}""".formatted(IMSI, IMSI));
        server.sendWith(RunningServer.basic("planted-user", "planted-guess"), "GET", "/api/v1/me", "");
        server.sendWith("Bearer planted-bearer", "GET", "/api/v1/targets/acme/data?path=/planted-path", "");
        LoggerFactory.getLogger(DoctorTest.class)
                .atWarn()
                .addKeyValue("path", "/community[name=planted-key]")
                .addKeyValue("reason", "planted-reason")
                .addKeyValue("target", phone)
                .setCause(new IOException("planted-message", new IllegalStateException("planted-cause")))
                .log("a test has failed");
        LoggerFactory.getLogger("org.example.library").warn("a library quotes planted-text");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> server.get("/api/v1/targets/" + phone)
                        .at("/state/sync")
                        .asText()
                        .equals("unreachable"));
        ok("POST", "/api/v1/service-accounts", "{'name': 'ci'}");
        return List.of(
                RunningServer.PASSWORD,
                ok("POST", "/api/v1/service-accounts/ci/tokens", "{'name': 't'}")
                        .path("token")
                        .asText(),
                ok("POST", "/api/v1/login", "").path("token").asText(),
                Files.readString(folder.resolve("data.key")).strip());
    }

    private static Map<String, String> unpack(Path file) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (var zip = new ZipInputStream(Files.newInputStream(file))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }

    @Test
    void namesWithAnImsiAreCounted() {
        ok("POST", "/api/v1/targets", "{'name': 'named', 'model': 'aether', 'version': '2.1.0'}");
        ok("PATCH", "/api/v1/targets/named/data?path=/", """
                {'site': [{'site-id': 'lab', 'device': [{'device-id': 'ue-%1$s', 'sim-card': 'sim-%1$s'}],
                  'sim-card': [{'sim-id': 'sim-%1$s', 'imsi': '%1$s'}, {'sim-id': 'sim-2', 'imsi': '001010000000002'}]}]}""".formatted(IMSI));

        assertFound(findings(Instant.now()), "warning sim-names", "in their name: 2.");
        ok("DELETE", "/api/v1/targets/named", "");
    }
}
