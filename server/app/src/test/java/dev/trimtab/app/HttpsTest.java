package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.store.tls.TestCertificate;
import dev.trimtab.testing.Timeouts;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** REST with a certificate, in both versions of HTTP. A client of HTTP/2 sends all its requests over one connection. */
@Tag("rare")
class HttpsTest {
    private static final Pattern PASSWORD = Pattern.compile("user admin has the password (\\S+)");

    @TempDir
    private Path folder;

    private TestCertificate own;
    private Server server;
    private String authorization = "";

    @BeforeEach
    void start() throws Exception {
        own = TestCertificate.make(folder, "server");
        Map<String, String> settings = RunningServer.settings(folder);
        settings.put("tls-certificate", own.certificate().toString());
        settings.put("tls-key", own.key().toString());
        settings.put("event-streams-max", "1");
        server = Server.start(ServerConfig.parse(settings), this::hear);
    }

    private void hear(String sentence) {
        Matcher secret = PASSWORD.matcher(sentence);
        if (secret.find()) {
            byte[] user = ("admin:" + secret.group(1)).getBytes(StandardCharsets.UTF_8);
            authorization = "Basic " + Base64.getEncoder().encodeToString(user);
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @EnumSource
    void serverSpeaksTheVersionOfHttpThatTheClientWants(HttpClient.Version version) throws Exception {
        try (HttpClient client = client(version)) {
            var answer = client.send(
                    request("/api/v1/health")
                            .header("Like-A-Large-Token", "x".repeat(30_000))
                            .build(),
                    BodyHandlers.discarding());

            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.version()).isEqualTo(version);
        }
    }

    @ParameterizedTest
    @EnumSource
    void serverKnowsTheAddressThatItWasCalledAt(HttpClient.Version version) throws Exception {
        String here = "https://" + request("/").build().uri().getAuthority();
        try (HttpClient client = client(version)) {
            for (String origin : List.of(here, "https://other.example.org")) {
                var logout = request("/api/v1/logout").header("Origin", origin).POST(BodyPublishers.noBody());

                int status =
                        client.send(logout.build(), BodyHandlers.discarding()).statusCode();

                assertThat(status == 403).as("%s gets %d", origin, status).isEqualTo(!origin.equals(here));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void changesComeThroughBesideAStreamOfEvents(HttpClient.Version version) throws Exception {
        try (HttpClient client = client(version);
                InputStream events = client.send(request("/api/v1/events").build(), BodyHandlers.ofInputStream())
                        .body()) {
            var answers = IntStream.range(0, 100)
                    .mapToObj(i -> request("/api/v1/targets")
                            .header("Content-Type", "application/json")
                            .POST(BodyPublishers.ofString(
                                    "{\"name\":\"t" + i + "\",\"model\":\"aether\",\"version\":\"2.1.0\"}"))
                            .build())
                    .map(change -> client.sendAsync(change, BodyHandlers.ofString()))
                    .toList();

            assertThat(answers)
                    .extracting(CompletableFuture::join)
                    .extracting(HttpResponse::statusCode)
                    .containsOnly(201);
            assertThat(events.read()).as("the stream goes on").isPositive();
        }
    }

    @ParameterizedTest
    @EnumSource
    void streamOfEventsEndsWithItsReader(HttpClient.Version version) throws Exception {
        try (HttpClient client = client(version)) {
            HttpRequest events = request("/api/v1/events").build();
            InputStream first =
                    client.send(events, BodyHandlers.ofInputStream()).body();
            assertThat(client.send(events, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(429);

            first.close();

            await().until(() -> {
                HttpResponse<InputStream> next = client.send(events, BodyHandlers.ofInputStream());
                next.body().close();
                return next.statusCode() == 200;
            });
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.restPort() + path))
                .header("Authorization", authorization)
                .timeout(Timeouts.COMMIT.multipliedBy(2));
    }

    private HttpClient client(HttpClient.Version version) throws Exception {
        return HttpClient.newBuilder()
                .version(version)
                .sslContext(trusting(own.certificate()))
                .build();
    }

    private static SSLContext trusting(Path certificate) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (var in = Files.newInputStream(certificate)) {
            trusted.setCertificateEntry(
                    "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
