package dev.trimtab.adapter.kit.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.connections.Credentials;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.SelfSignedCertificate;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A system whose certificate no public authority has signed. */
@SuppressWarnings("deprecation") // Netty warns of its certificates, which are good for tests only
@TestInstance(TestInstance.Lifecycle.PER_CLASS) // a certificate takes a second to make
class AuthoritiesTest {
    private static final char[] PASSWORD = "changeit".toCharArray();

    private final SelfSignedCertificate own = new SelfSignedCertificate("localhost");
    private final SelfSignedCertificate other = new SelfSignedCertificate("localhost");
    private HttpsServer system;

    AuthoritiesTest() throws Exception {}

    @BeforeAll
    void start() throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        keys.load(null, null);
        keys.setKeyEntry("own", own.key(), PASSWORD, new Certificate[] {own.cert()});
        var manager = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        manager.init(keys, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        keys.setCertificateEntry("client", other.cert());
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(keys);
        context.init(manager.getKeyManagers(), trust.getTrustManagers(), null);
        system = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        system.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters tls = context.getDefaultSSLParameters();
                tls.setWantClientAuth(true);
                parameters.setSSLParameters(tls);
            }
        });
        system.createContext("/client", exchange -> {
            X509Certificate client =
                    (X509Certificate) ((HttpsExchange) exchange).getSSLSession().getPeerCertificates()[0];
            exchange.getResponseHeaders().add("Serial", client.getSerialNumber().toString());
            exchange.getResponseHeaders()
                    .add("ETag", exchange.getRequestHeaders().getFirst("If-Match"));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        system.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        system.start();
    }

    @AfterAll
    void stop() {
        system.stop(0);
        own.delete();
        other.delete();
    }

    @Test
    void systemOfAnAuthorityThatIsNamedIsTrusted() throws Exception {
        assertThat(status(Authorities.of(own.certificate().toPath()))).isEqualTo(200);
    }

    @Test
    void systemOfAnybodyElseIsNot() {
        for (Authorities wrong : new Authorities[] {
            Authorities.OF_JAVA, Authorities.of(other.certificate().toPath())
        }) {
            assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> status(wrong));
        }
    }

    @Test
    void fileWithoutCertificatesIsRefused(@TempDir Path folder) throws Exception {
        Path empty = Files.createFile(folder.resolve("ca.crt"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> Authorities.of(empty))
                .withMessageContaining("ca.crt");
    }

    @Test
    void clientShowsItsCertificateAndHeadersGoBothWays(@TempDir Path folder) throws Exception {
        Files.copy(own.certificate().toPath(), folder.resolve("ca.crt"));
        Files.copy(other.certificate().toPath(), folder.resolve("tls.crt"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Authorities.ofCredentials(folder))
                .withMessageContaining("tls.key");
        Files.copy(other.privateKey().toPath(), folder.resolve("tls.key"));

        try (var http = new JsonHttp(HttpPatience.defaults(), Login.NONE, Authorities.ofCredentials(folder))) {
            URI uri = URI.create("https://localhost:" + system.getAddress().getPort() + "/client");
            Answer answer = http.sendWithHeaders("GET", uri, null, Map.of("If-Match", "7"));

            assertThat(answer.header("serial"))
                    .contains(other.cert().getSerialNumber().toString());
            assertThat(answer.header("etag")).contains("7");
        }
    }

    @Test
    void sessionFollowsTheAuthorityOfItsCredentials() throws Exception {
        var right = Credentials.of(
                "lab", Map.of("ca.crt", Files.readString(own.certificate().toPath())));
        var wrong = Credentials.of(
                "lab", Map.of("ca.crt", Files.readString(other.certificate().toPath())));
        URI uri = URI.create("https://localhost:" + system.getAddress().getPort() + "/");

        try (var session = new HttpSession(HttpPatience.defaults())) {
            assertThat(session.client(right).send("GET", uri, null).status()).isEqualTo(200);
            assertThat(session.client(right)).isSameAs(session.client(right));
            assertThatExceptionOfType(BackendUnavailableException.class)
                    .isThrownBy(() -> session.client(wrong).send("GET", uri, null));
            assertThat(session.client(right).send("GET", uri, null).status()).isEqualTo(200);
        }
    }

    private int status(Authorities authorities) throws Exception {
        try (var http = new JsonHttp(HttpPatience.defaults(), Login.NONE, authorities)) {
            return http.send(
                            "GET",
                            URI.create(
                                    "https://localhost:" + system.getAddress().getPort() + "/"),
                            null)
                    .status();
        }
    }
}
