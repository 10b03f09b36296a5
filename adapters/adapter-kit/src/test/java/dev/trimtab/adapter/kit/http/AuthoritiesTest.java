package dev.trimtab.adapter.kit.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.SelfSignedCertificate;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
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
        context.init(manager.getKeyManagers(), null, null);
        system = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        system.setHttpsConfigurator(new HttpsConfigurator(context));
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
