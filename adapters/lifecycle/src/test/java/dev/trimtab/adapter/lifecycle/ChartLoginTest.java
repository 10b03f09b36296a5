package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.fixtures.kubernetes.Programs;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets the login of a chart repository from the real Helm, as the manual says it. The repository is at 127.0.0.1, and names a second server. */
@Needs("helm")
final class ChartLoginTest {
    private static final String LOGIN = "Basic " + Values.base64("olga:hunter2");
    private static final String PASSWORD = "of the test";

    private static SSLContext tls;
    private static String authority;

    private final List<HttpServer> servers = new ArrayList<>();
    /** Whether each request to the second server had the login. */
    private final List<Boolean> atSecond = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    @BeforeAll
    static void makeCertificate(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("keys.p12");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", file.toString()));
        command.addAll(List.of("-genkeypair", "-alias", "own", "-keyalg", "EC", "-dname", "CN=charts"));
        command.addAll(List.of("-storepass", PASSWORD, "-ext", "san=ip:127.0.0.1,dns:localhost"));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        tls = SSLContext.getInstance("TLS");
        tls.init(managers.getKeyManagers(), null, null);
        authority = "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder()
                        .encodeToString(keys.getCertificate("own").getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    @ParameterizedTest
    @CsvSource({
        "index,    https://localhost, false",
        "index,    https://127.0.0.1, false",
        "redirect, https://localhost, false",
        "redirect, https://127.0.0.1, true"
    })
    void downloadFromAnHttpRepository(String way, String host, boolean getsLogin) throws IOException {
        String chart = second(host) + "/hello-1.0.0.tgz";
        String index = """
                {"apiVersion": "v1", "entries": {"hello": [{"apiVersion": "v2", "name": "hello", "version": "1.0.0", "urls": ["%s"]}]}}""".formatted(way.equals("index") ? chart : "hello-1.0.0.tgz");
        int port = serve(true, request -> {
            if (!hasLogin(request)) {
                answer(request, 401, "");
            } else if (request.getRequestURI().getPath().equals("/index.yaml")) {
                answer(request, 200, index);
            } else {
                request.getResponseHeaders().set("Location", chart);
                answer(request, 302, "");
            }
        });

        pull("https://127.0.0.1:" + port);

        assertThat(atSecond).containsOnly(getsLogin);
    }

    @ParameterizedTest
    @CsvSource({
        "redirect, https://localhost, false",
        "redirect, https://127.0.0.1, false",
        "redirect, http://127.0.0.1,  false",
        "token,    https://localhost, true"
    })
    void downloadFromAnOciRegistry(String way, String host, boolean getsLogin) throws IOException {
        pullFromARegistry(way, host);

        assertThat(atSecond).containsOnly(getsLogin);
    }

    @Test
    void tokenServiceWithoutTlsIsNotAsked() throws IOException {
        pullFromARegistry("token", "http://localhost");

        assertThat(atSecond).isEmpty();
    }

    private void pullFromARegistry(String way, String host) throws IOException {
        String other = second(host);
        int port = serve(true, request -> {
            if (way.equals("redirect") && hasLogin(request)) {
                request.getResponseHeaders().set("Location", other + request.getRequestURI());
                answer(request, 307, "");
            } else {
                request.getResponseHeaders()
                        .set(
                                "WWW-Authenticate",
                                way.equals("token")
                                        ? "Bearer realm=\"" + other + "/token\""
                                        : "Basic realm=\"charts\"");
                answer(request, 401, "");
            }
        });

        pull("oci://127.0.0.1:" + port + "/charts");
    }

    /** The second server has no chart, so the download fails after its request. */
    private void pull(String repository) {
        var chart = new ChartRef("hello", repository, false, "login", "", "", false);
        assertThatExceptionOfType(BackendException.class).isThrownBy(() -> {
            try (var helm = new HelmProcess(Programs.path("helm").toString(), folder, Map.of())) {
                Helm.download(helm, chart, "1.0.0", new ChartLogin(chart.address(), "olga", "hunter2", authority));
            }
        });
    }

    private String second(String host) throws IOException {
        return host + ":"
                + serve(host.startsWith("https"), request -> {
                    atSecond.add(hasLogin(request));
                    answer(request, 404, "");
                });
    }

    private int serve(boolean hasTls, HttpHandler handler) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        HttpServer server = hasTls ? HttpsServer.create(address, 0) : HttpServer.create(address, 0);
        if (server instanceof HttpsServer secure) {
            secure.setHttpsConfigurator(new HttpsConfigurator(tls));
        }
        server.createContext("/", handler);
        server.start();
        servers.add(server);
        return server.getAddress().getPort();
    }

    private static boolean hasLogin(HttpExchange request) {
        return Objects.equals(request.getRequestHeaders().getFirst("Authorization"), LOGIN);
    }

    private static void answer(HttpExchange request, int status, String text) throws IOException {
        try (request) {
            byte[] body = text.getBytes(StandardCharsets.UTF_8);
            request.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            request.getResponseBody().write(body);
        }
    }
}
