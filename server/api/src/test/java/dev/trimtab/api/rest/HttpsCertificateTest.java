package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.http.HttpsCertificate;
import dev.trimtab.api.rest.http.TlsSettings;
import dev.trimtab.store.tls.TestCertificate;
import java.nio.file.Path;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpsCertificateTest {
    @TempDir
    private Path folder;

    @Test
    void newCertificateIsUsedOnceItsKeyIsThereToo() throws Exception {
        TestCertificate first = TestCertificate.make(folder, "first");
        TestCertificate next = TestCertificate.make(folder, "next");
        var server = new Server();
        try (var certificate = new HttpsCertificate(new TlsSettings(first.certificate(), first.key()))) {
            var connector = new ServerConnector(server, certificate.jetty());
            server.addConnector(connector);
            server.start();
            assertThat(TestCertificate.shownAt(connector.getLocalPort())).isEqualTo("CN=first");

            TestCertificate.replace(first.certificate(), next.certificate());
            certificate.look();
            assertThat(TestCertificate.shownAt(connector.getLocalPort())).isEqualTo("CN=first");

            TestCertificate.replace(first.key(), next.key());
            certificate.look();
            assertThat(TestCertificate.shownAt(connector.getLocalPort())).isEqualTo("CN=next");
        } finally {
            server.stop();
        }
    }
}
