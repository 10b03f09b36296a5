package dev.trimtab.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.Tls;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.instruments.trace.OtlpSettings;
import dev.trimtab.instruments.trace.OtlpSettings.ClientCertificate;
import dev.trimtab.instruments.trace.Tracing;
import dev.trimtab.store.tls.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The collector is a stand-in. */
class OtlpTest {
    @TempDir
    Path folder;

    private Optional<OtlpSettings> settings(
            int port, String headers, Optional<Path> authorities, Optional<ClientCertificate> client)
            throws IOException {
        Path file = Files.writeString(folder.resolve("headers"), headers);
        return Optional.of(new OtlpSettings(
                URI.create("https://127.0.0.1:" + port + "/otlp"),
                Optional.of(file),
                authorities,
                client,
                100,
                "node-seven"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void collectorWithItsOwnCaGetsHeadersAndTheNameOfTheNode(boolean isMutual) throws Exception {
        var own = TestCertificate.make(folder, "server");
        var certificate = TestCertificate.make(folder, "collector");
        var received = new CompletableFuture<String>();
        var collector = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        Tls tls = Tls.trusting(own.certificate())
                .showing(CertifiedKey.read(certificate.certificate(), certificate.key()));
        collector.setHttpsConfigurator(new HttpsConfigurator(tls.context()) {
            @Override
            public void configure(HttpsParameters parameters) {
                SSLParameters wanted = getSSLContext().getDefaultSSLParameters();
                wanted.setNeedClientAuth(isMutual);
                parameters.setSSLParameters(wanted);
            }
        });
        collector.createContext("/otlp/v1/traces", exchange -> {
            try (exchange) {
                received.complete(exchange.getRequestHeaders().getFirst("Authorization")
                        + new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1));
                exchange.sendResponseHeaders(200, -1);
            }
        });
        collector.start();
        try (var tracing = new Tracing(settings(
                collector.getAddress().getPort(),
                "# of the collector\r\nAuthorization: Bearer a:b\r\n",
                Optional.of(certificate.certificate()),
                Optional.of(new ClientCertificate(own.certificate(), own.key())).filter(_ -> isMutual)))) {
            tracing.call("GET /", _ -> null).end();

            assertThat(received.get(2, TimeUnit.MINUTES))
                    .startsWith("Bearer a:b")
                    .contains("node-seven");
        } finally {
            collector.stop(0);
        }
    }

    @Test
    void wrongFileOfHeadersIsNamedWithoutItsText() {
        assertThatThrownBy(() -> new Tracing(settings(1, "A: b\nhunter2\n", Optional.empty(), Optional.empty())))
                .isInstanceOf(StartException.class)
                .hasMessage("line 2 of the file of otlp-headers is not 'Name: value'");
    }

    @Test
    void keyOfAnotherCertificateStopsTheStart() throws Exception {
        var wrong = new ClientCertificate(
                TestCertificate.make(folder, "one").certificate(),
                TestCertificate.make(folder, "other").key());

        assertThatThrownBy(() -> new Tracing(settings(1, "", Optional.empty(), Optional.of(wrong))))
                .isInstanceOf(StartException.class)
                .hasMessageContaining("otlp-key is wrong");
    }
}
