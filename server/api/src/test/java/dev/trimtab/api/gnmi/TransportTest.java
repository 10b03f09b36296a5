package dev.trimtab.api.gnmi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.store.tls.TestCertificate;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS as the gNMI port has it. The server has no service, so UNIMPLEMENTED says that a call came through. */
@Tag("rare")
class TransportTest {
    private static final int TLS_ALERT = 21;

    @TempDir
    private static Path folder;

    private static TestCertificate own;
    private static TestCertificate first;
    private static TestCertificate second;
    private static Path authorities;
    private static ServerTls tls;
    private static Server server;

    @BeforeAll
    static void start() throws Exception {
        own = TestCertificate.make(folder, "server");
        first = TestCertificate.make(folder, "first");
        second = TestCertificate.make(folder, "second");
        authorities = Files.copy(first.certificate(), folder.resolve("clients.crt"));
        tls = new ServerTls(Duration.ofMillis(10));
        server = Grpc.newServerBuilderForPort(
                        0, tls.credentials(new GnmiSettings.Tls(own.certificate(), own.key(), authorities)))
                .build()
                .start();
    }

    @AfterAll
    static void stop() {
        server.shutdownNow();
        tls.close();
    }

    private static Code call(ChannelCredentials credentials) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress("127.0.0.1", server.getPort(), credentials)
                .build();
        try {
            var _ = dev.trimtab
                    .proto
                    .gnmi
                    .gNMIGrpc
                    .newBlockingStub(channel)
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .capabilities(CapabilityRequest.getDefaultInstance());
            return Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    /** The client shows its certificate whatever authorities the server names. */
    private static Code callAs(TestCertificate client) throws Exception {
        var key = new io.grpc.util.AdvancedTlsX509KeyManager();
        key.updateIdentityCredentials(
                client.certificate().toFile(), client.key().toFile());
        return call(TlsChannelCredentials.newBuilder()
                .trustManager(own.certificate().toFile())
                .keyManager(key)
                .build());
    }

    @Test
    @DisplayName("TLS-1: a client without TLS is refused")
    void refusesCleartext() throws IOException {
        assertThat(call(InsecureChannelCredentials.create())).isEqualTo(Code.UNAVAILABLE);
        assertThat(call(TlsChannelCredentials.newBuilder()
                        .trustManager(own.certificate().toFile())
                        .build()))
                .isEqualTo(Code.UNIMPLEMENTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    @DisplayName("TLS-1: versions 1.2 and 1.3 are spoken")
    void speaksCurrentVersions(String version) throws Exception {
        var client = new SslContextFactory.Client(true);
        client.start();
        try (SSLSocket socket = client.newSslSocket()) {
            var parameters = socket.getSSLParameters();
            parameters.setProtocols(new String[] {version});
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()));
            socket.startHandshake();
            assertThat(socket.getSession().getProtocol()).isEqualTo(version);
        } finally {
            client.stop();
        }
    }

    /** Java's own client no longer speaks them, so the ClientHello is written out: ECDHE-ECDSA-AES128-SHA on P-256. */
    @ParameterizedTest
    @ValueSource(strings = {"0301", "0302"})
    @DisplayName("TLS-1: versions 1.0 and 1.1 are refused")
    void refusesOldVersions(String version) throws IOException {
        String hello = "1603010037" + "01000033" + version + "07".repeat(32) + "00" + "0002c009" + "0100"
                + "0008000a000400020017";
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(HexFormat.of().parseHex(hello));

            byte[] answer = socket.getInputStream().readNBytes(7);

            assertThat(answer).startsWith(TLS_ALERT).endsWith(70); // protocol_version
        }
    }

    @Test
    @DisplayName(
            "TLS-2: a certificate of another authority fails the handshake, and the authorities change while it serves")
    @Tag("slow") // gRPC reads the CA certificates again once a minute
    void checksClientCertificates() throws Exception {
        assertThat(callAs(first)).isEqualTo(Code.UNIMPLEMENTED);
        assertThat(callAs(second)).isEqualTo(Code.UNAVAILABLE);

        TestCertificate.replace(authorities, Files.copy(second.certificate(), folder.resolve("next.crt")));

        await().atMost(Duration.ofSeconds(90)).until(() -> callAs(second) == Code.UNIMPLEMENTED);
        assertThat(callAs(first)).isEqualTo(Code.UNAVAILABLE);
    }
}
