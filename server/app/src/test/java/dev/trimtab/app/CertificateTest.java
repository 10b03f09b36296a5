package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.store.tls.TestCertificate;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates of the server and of its gNMI clients. */
class CertificateTest {
    @TempDir
    private java.nio.file.Path folder;

    private TestCertificate own;

    @BeforeEach
    void make() throws Exception {
        own = TestCertificate.make(folder, "server");
    }

    private Code get(int port, TestCertificate client) throws Exception {
        ChannelCredentials credentials = TlsChannelCredentials.newBuilder()
                .trustManager(own.certificate().toFile())
                .keyManager(client.certificate().toFile(), client.key().toFile())
                .build();
        ManagedChannel channel =
                Grpc.newChannelBuilderForAddress("127.0.0.1", port, credentials).build();
        try {
            gNMIGrpc.newBlockingStub(channel)
                    .get(GetRequest.newBuilder()
                            .setPrefix(Path.newBuilder().setTarget("system"))
                            .build());
            return Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void clientIsWhoItsCertificateSaysAndUnknownAuthoritiesAreRefused() throws Exception {
        TestCertificate operator = TestCertificate.make(folder, "robot", "CN=robot, O=staff, O=operator", "+0d");
        TestCertificate stranger = TestCertificate.make(folder, "stranger", "CN=admin, O=administrator", "+0d");
        Map<String, String> settings = RunningServer.settings(folder);
        settings.putAll(tls(own, own));
        settings.put("client-authorities", operator.certificate().toString());

        try (Server server = Server.start(ServerConfig.parse(settings), _ -> {})) {
            assertThat(get(server.gnmiPort(), operator)).isEqualTo(Code.OK);
            assertThat(get(server.gnmiPort(), stranger)).isIn(Code.UNAUTHENTICATED, Code.UNAVAILABLE);
        }
    }

    private static Map<String, String> tls(TestCertificate certificate, TestCertificate key) {
        return Map.of(
                "tls-certificate",
                certificate.certificate().toString(),
                "tls-key",
                key.key().toString());
    }

    @Test
    void certificateThatHasExpiredOrHasAnotherKeyStopsTheStartWithOneSentence() throws Exception {
        TestCertificate old = TestCertificate.make(folder, "old", "CN=old", "-9d");

        assertThatThrownBy(() -> ServerConfig.parse(tls(old, old)))
                .isInstanceOf(StartException.class)
                .hasMessageStartingWith("the certificate " + old.certificate() + " has expired");
        assertThatThrownBy(() -> ServerConfig.parse(tls(own, old)))
                .isInstanceOf(StartException.class)
                .hasMessage("the key " + old.key() + " is not that of the certificate " + own.certificate());
    }
}
