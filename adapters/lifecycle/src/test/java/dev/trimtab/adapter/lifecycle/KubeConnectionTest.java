package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeConnection;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.fixtures.kubernetes.SimulatedApiServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a credentials folder may and may not make the server do. No test connects to what its kubeconfig names. */
final class KubeConnectionTest {
    private static final String CLUSTER = "server: 'https://lab.example.org:6443', certificate-authority-data: Y2E=";

    @TempDir
    private Path folder;

    @Test
    void kubeconfigGivesServerAndLoginAndIsWrittenAnew() throws Exception {
        KubeConnection connection = read(CLUSTER, "token: t0ken");

        assertThat(connection)
                .isEqualTo(new KubeConnection(URI.create("https://lab.example.org:6443"), "ca", "t0ken", "", ""));
        assertThat(connection.toString()).doesNotContain("t0ken");
        Files.writeString(folder.resolve("credentials/lab/kubeconfig"), connection.toKubeconfig());
        assertThat(KubeConnection.of(RunningAdapter.context(folder).access(), null, "lab", null))
                .isEqualTo(connection);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            | exec: {command: get-token} | 'exec'
            | auth-provider: {name: oidc} | 'auth-provider'
            | tokenFile: token.txt | 'tokenFile'
            | client-key: key.pem | 'client-key'
            | as: somebody | 'as'
            proxy-url: 'http://proxy.example.org' | token: t0ken | 'proxy-url'
            insecure-skip-tls-verify: true | token: t0ken | 'insecure-skip-tls-verify'
            | token: [t0ken | malformed
            """)
    void kubeconfigThatRunsProgramsReadsFilesOrGoesElsewhereIsRefused(
            @Nullable String cluster, String user, String words) {
        assertThatThrownBy(() -> read(cluster == null ? CLUSTER : CLUSTER + ", " + cluster, user))
                .isInstanceOf(BackendRefusedException.class)
                .hasMessageContaining(words)
                .hasMessageNotContaining("t0ken");
    }

    @Test
    void hostMustBeAllowedAndALoginNeedsItsCaCertificate() {
        assertThatThrownBy(() ->
                        read("server: 'https://other.example.org', certificate-authority-data: Y2E=", "token: t0ken"))
                .hasMessageContaining("not listed");
        assertThatThrownBy(() -> read("server: 'https://lab.example.org'", "token: t0ken"))
                .hasMessageContaining("CA certificate");
        assertThatThrownBy(() ->
                        read("server: 'http://lab.example.org', certificate-authority-data: Y2E=", "token: t0ken"))
                .hasMessageContaining("needs https");
    }

    @Test
    void redirectIsNotFollowed() throws Exception {
        HttpServer redirecting = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var address = URI.create("http://127.0.0.1:" + redirecting.getAddress().getPort());
        try (var other = new SimulatedApiServer();
                var client = new KubeClient(new KubeConnection(address, "", "", "", ""))) {
            redirecting.createContext("/", exchange -> {
                exchange.getResponseHeaders().set("Location", other.url() + exchange.getRequestURI());
                exchange.sendResponseHeaders(307, -1);
                exchange.close();
            });
            redirecting.start();

            assertThatThrownBy(() -> client.list(KubeKind.SECRET, "", ""))
                    .isInstanceOf(BackendException.class)
                    .hasMessageContaining("answered 307");
        } finally {
            redirecting.stop(0);
        }
    }

    private KubeConnection read(String cluster, String user) throws IOException, BackendRefusedException {
        Files.writeString(
                Files.createDirectories(folder.resolve("credentials/lab")).resolve("kubeconfig"),
                """
                contexts: [{name: lab, context: {cluster: lab, user: me}}]
                clusters: [{name: lab, cluster: {%s}}]
                users: [{name: me, user: {%s}}]
                """.formatted(cluster, user));
        return KubeConnection.of(
                RunningAdapter.context(folder).forbid("other.example.org").access(), null, "lab", null);
    }
}
