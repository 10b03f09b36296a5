package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.testing.Needs;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The served documents say what the server answers: schemathesis makes requests of them and compares. */
@DisplayName("schemathesis")
@Needs("schemathesis")
class SchemathesisTest {
    private static final Path SETTINGS = Program.HOME.resolve("test/conformance/src/test/resources/schemathesis.toml");
    private static final Pattern STATUS = Pattern.compile("\"status_code\":\\s*(\\d+)");
    /** Requests for each operation. A time limit in its place would leave out most operations on a slow machine. */
    private static final int REQUESTS = Scale.of(1, 3);
    /** Operations of the administrative interface that are not tried, with the reason. */
    private static final Map<String, String> LEFT_OUT = Map.of(
            "followEvents",
            "its answer has no end",
            "recover",
            "the server would connect to addresses that are made up",
            "fetchHostKey",
            "the same",
            "fetchDeviceModel",
            "the same",
            "buildDeviceModel",
            "the server could download from a public repository",
            "notifyRepository",
            "it takes a forge's signature, and no login",
            "logout",
            "it ends what the other requests need",
            "changeMyPassword",
            "the same");

    private static final String ACME = """
            {"site": [{"site-id": "berlin",
              "imsi-definition": {"mcc": "208", "mnc": "93", "enterprise": 1, "format": "CCCNNEEESSSSSSS"},
              "device": [{"device-id": "phone"}],
              "slice": [{"slice-id": "cams", "sst": "1", "sd": "000001", "default-behavior": "ALLOW-ALL",
                "mbr": {"uplink": "1000", "downlink": "2000"}}]}],
             "traffic-class": [{"traffic-class-id": "gold", "qci": 4}]}""";

    @TempDir
    private static Path folder;

    private static Program schemathesis;
    private static AcmeServer server;

    @BeforeAll
    static void start() {
        schemathesis = Program.installed("schemathesis");
        server = AcmeServer.startEmpty(folder);
        try (var clients = server.clients()) {
            String older = "{\"name\": \"older\", \"model\": \"aether\", \"version\": \"2.0.0\"}";
            assertThat(clients.rest("POST", "/api/v1/targets", older, "").status())
                    .isEqualTo(201);
            assertThat(clients.rest("POST", "/api/v1/users", "{\"name\": \"olga\"}", "")
                            .status())
                    .isEqualTo(201);
        }
    }

    /** A target that requests find something in; a write may have removed it, or left it locked. */
    private static void addAcme() {
        try (var clients = server.clients()) {
            clients.rest("GET", "/api/v1/pending-commits", "", "")
                    .body()
                    .path("commits")
                    .forEach(commit -> clients.rest(
                            "POST",
                            "/api/v1/pending-commits/" + commit.path("id").asText() + "/confirm",
                            "",
                            ""));
            String acme = "{\"name\": \"acme\", \"model\": \"aether\", \"version\": \"2.1.0\"}";
            assertThat(clients.rest("POST", "/api/v1/targets", acme, "").status())
                    .isIn(201, 409);
            assertThat(clients.rest("PUT", "/aether/v2.1.x/acme", ACME, "").status())
                    .isIn(200, 201);
        }
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    /** Reads come first: what a write leaves behind would decide what the next read finds. */
    @ParameterizedTest
    @CsvSource({
        "/openapi/api/v1.json, acme, GET",
        "/openapi/aether/v2.1.x.json, acme, GET",
        "/openapi/aether/v2.1.x.json, acme, POST PUT PATCH DELETE",
        "/openapi/aether/v2.0.x.json, older, GET POST PUT PATCH DELETE",
        "/openapi/api/v1.json, acme, POST PUT PATCH DELETE",
        "/openapi/system/v1.0.x.json, system, GET POST PUT PATCH DELETE"
    })
    void answersAreAsTheDocumentSays(String document, String target, String methods) throws IOException {
        addAcme();
        String url = "http://127.0.0.1:" + server.restPort();
        Path file = folder.resolve(document.replace('/', '-') + ".json");
        try (var clients = server.clients()) {
            Files.writeString(file, clients.rest("GET", document, "", "").body().toString());
        }
        Path report = folder.resolve("report" + document.replace('/', '-') + methods.length());
        List<String> arguments = new ArrayList<>(List.of("--config-file", SETTINGS.toString(), "run", file.toString()));
        arguments.addAll(List.of("--url", url, "--auth", "admin:" + server.password(), "--seed", "1"));
        arguments.addAll(List.of("--phases", "fuzzing", "--max-examples", String.valueOf(REQUESTS), "--no-shrink"));
        arguments.addAll(List.of("--suppress-health-check", "all", "--generation-database", "none"));
        arguments.addAll(List.of("--continue-on-failure", "--warnings", "off", "--no-color"));
        arguments.addAll(List.of("--report", "ndjson", "--report-dir", report.toString()));
        for (String method : methods.split(" ", -1)) {
            arguments.addAll(List.of("--include-method", method));
        }
        arguments.addAll(List.of(
                "--checks",
                "not_a_server_error,status_code_conformance,content_type_conformance,response_headers_conformance,"
                        + "response_schema_conformance"));
        if (document.contains("/api/")) {
            LEFT_OUT.forEach((operation, _) -> arguments.addAll(List.of("--exclude-operation-id", operation)));
        }

        Program.Outcome outcome = schemathesis.in(Map.of("TARGET", target)).run(arguments.toArray(String[]::new));

        assertThat(outcome.exit()).as(outcome.text()).isZero();
        assertThat(statuses(report))
                .as("requests get in, and find something")
                .contains(200)
                .doesNotContain(401);
    }

    private static List<Integer> statuses(Path report) throws IOException {
        try (Stream<Path> files = Files.list(report)) {
            return STATUS.matcher(Files.readString(files.findFirst().orElseThrow()))
                    .results()
                    .map(status -> Integer.valueOf(status.group(1)))
                    .toList();
        }
    }
}
