package dev.trimtab.api.gnmi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.store.tls.TestCertificate;
import io.grpc.Grpc;
import io.grpc.Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerTlsTest {
    @TempDir
    private Path folder;

    @Test
    void renewedCertificateIsUsedWithTheSameKeyAndOnceItsNewKeyIsThere() throws Exception {
        TestCertificate own = TestCertificate.make(folder, "first");
        TestCertificate next = TestCertificate.make(folder, "next");
        Files.setLastModifiedTime(own.key(), Files.getLastModifiedTime(own.certificate()));
        try (var tls = new ServerTls(Duration.ofMillis(10))) {
            Server server = Grpc.newServerBuilderForPort(
                            0, tls.credentials(new GnmiSettings.Tls(own.certificate(), own.key(), null)))
                    .build()
                    .start();
            try {
                assertThat(TestCertificate.shownAt(server.getPort())).isEqualTo("CN=first");

                own.renew("CN=renewed");
                awaitShown(server, "CN=renewed");

                TestCertificate.replace(own.certificate(), next.certificate());
                assertThat(TestCertificate.shownAt(server.getPort())).isEqualTo("CN=renewed");
                TestCertificate.replace(own.key(), next.key());
                awaitShown(server, "CN=next");
            } finally {
                server.shutdownNow();
            }
        }
    }

    private static void awaitShown(Server server, String subject) {
        await().untilAsserted(() ->
                assertThat(TestCertificate.shownAt(server.getPort())).isEqualTo(subject));
    }
}
