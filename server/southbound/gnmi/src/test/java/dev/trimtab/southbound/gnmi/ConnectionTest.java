package dev.trimtab.southbound.gnmi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.store.tls.TestCertificate;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the server finds a backend, and how the two prove to each other who they are. */
class ConnectionTest {
    private static final BackendChange NOTHING = new BackendChange(1, List.of(), List.of(), List.of());

    @TempDir
    static Path certificates;

    private static TestCertificate ofDevice;
    private static TestCertificate ofServer;

    @TempDir
    private Path folder;

    private @Nullable Server device;

    @SuppressWarnings("NullAway.Init") // each test connects first
    private Backend backend;

    /** Takes any change from {@code admin} with the password {@code secret}. */
    private static final class Device extends gNMIGrpc.gNMIImplBase implements ServerInterceptor {
        @Override
        public void set(SetRequest request, StreamObserver<SetResponse> answer) {
            answer.onNext(SetResponse.getDefaultInstance());
            answer.onCompleted();
        }

        @Override
        public <A, B> ServerCall.Listener<A> interceptCall(
                ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
            if ("admin".equals(header(headers, "username")) && "secret".equals(header(headers, "password"))) {
                return next.startCall(call, headers);
            }
            call.close(Status.UNAUTHENTICATED.withDescription("wrong password"), new Metadata());
            return new ServerCall.Listener<>() {};
        }

        private static @Nullable String header(Metadata headers, String name) {
            return headers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
        }
    }

    @BeforeAll
    static void makeCertificates() throws Exception {
        ofDevice = TestCertificate.make(certificates, "device");
        ofServer = TestCertificate.make(certificates, "server");
    }

    @AfterEach
    void close() {
        if (backend != null) {
            backend.close();
        }
        if (device != null) {
            device.shutdownNow();
        }
    }

    @Test
    void subscriptionEndsWhileItsAdapterIsSlowToStop() {
        var stopping = new CompletableFuture<Boolean>();
        var stopped = new CompletableFuture<Boolean>();
        ManagedChannel channel =
                InProcessChannelBuilder.forName("nobody").build().shutdownNow();
        var connection = new GnmiConnection(
                new Dialer() {
                    @Override
                    public List<String> addresses() {
                        return List.of();
                    }

                    @Override
                    public ManagedChannel open(String address) {
                        return channel;
                    }

                    @Override
                    public ManagedChannel openForReports(String address) {
                        return channel;
                    }

                    @Override
                    public String explain(String address, Status status) {
                        return "";
                    }

                    @Override
                    public void close() {
                        stopping.complete(true);
                        stopped.join();
                    }
                },
                new EngineRoute(() -> null, Duration.ZERO),
                () -> {});
        Thread.startVirtualThread(connection::close);
        stopping.join();

        assertThat(CompletableFuture.runAsync(() -> connection.reportEnded(channel)))
                .succeedsWithin(Duration.ofMinutes(1));
        stopped.complete(true);
    }

    @Test
    void certificatesAndPasswordOfAFolderOpenTheWay() throws Exception {
        startSecured();
        credentials("ca.crt", Files.readString(ofDevice.certificate()));
        credentials("tls.crt", Files.readString(ofServer.certificate()));
        credentials("tls.key", Files.readString(ofServer.key()));
        credentials("username", "admin\n");
        credentials("password", "secret\n");

        connect(List.of("127.0.0.1"), secured());

        await().until(() -> backend.session() > 0);
        backend.set(NOTHING);
    }

    @Test
    void newPasswordIsUsedWithoutANewConnection() throws Exception {
        startSecured();
        credentials("ca.crt", Files.readString(ofDevice.certificate()));
        credentials("tls.crt", Files.readString(ofServer.certificate()));
        credentials("tls.key", Files.readString(ofServer.key()));
        connect(List.of("127.0.0.1"), secured());
        await().until(() -> backend.session() > 0);
        credentials("username", "admin");
        credentials("password", "old");
        org.assertj.core.api.Assertions.assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> backend.set(NOTHING))
                .withMessageContaining("does not accept the server's credentials");

        credentials("password", "secret");

        backend.set(NOTHING);
        assertThat(backend.session()).isEqualTo(1);
    }

    @Test
    void backendGetsNoPasswordOnceTheCredentialsTrustAnotherAuthority() throws Exception {
        startSecured();
        credentials("ca.crt", Files.readString(ofDevice.certificate()));
        credentials("tls.crt", Files.readString(ofServer.certificate()));
        credentials("tls.key", Files.readString(ofServer.key()));
        connect(List.of("127.0.0.1"), secured());
        await().until(() -> backend.session() > 0);

        credentials("ca.crt", Files.readString(ofServer.certificate()));
        credentials("username", "admin");
        credentials("password", "secret");

        org.assertj.core.api.Assertions.assertThatExceptionOfType(BackendUnavailableException.class)
                .isThrownBy(() -> backend.set(NOTHING));
        await().untilAsserted(() -> assertThat(backend.problem()).contains("signed by nobody whom this server trusts"));

        credentials("ca.crt", Files.readString(ofDevice.certificate()));

        await().until(() -> backend.session() > 0);
        backend.set(NOTHING);
    }

    @Test
    void backendOfAnUnknownAuthorityIsNotTrusted() throws Exception {
        startSecured();
        credentials("ca.crt", Files.readString(ofServer.certificate()));

        connect(List.of("127.0.0.1"), secured());

        await().untilAsserted(() -> assertThat(backend.problem()).contains("signed by nobody whom this server trusts"));
        assertThat(backend.session()).isZero();
    }

    @Test
    void renewedCertificateOfTheSameSubjectIsNotBlamedOnItsName() {
        Status renewed = Status.UNAVAILABLE.withCause(
                new CertificateException(new CertPathValidatorException("signature check failed")));

        assertThat(ConnectionProblem.of("a", settings(List.of("a"), secured()), renewed, "'pin'"))
                .contains("signed by nobody", "with 'pin'");
    }

    @Test
    void commandThatPinsNamesTheFilesOfTheCredentials() throws Exception {
        credentials("token", "secret");

        connect(List.of("127.0.0.1"), secured());

        await().untilAsserted(() -> assertThat(backend.problem())
                .contains("'trimtab credentials set lab --ask token --tls-host 127.0.0.1:1'"));
    }

    @Test
    void passwordGoesNowhereWithoutAnAuthorityBesideIt() throws Exception {
        credentials("username", "admin");
        credentials("password", "secret");

        connect(List.of("127.0.0.1"), secured());

        await().untilAsserted(() -> assertThat(backend.problem()).contains("needs a ca.crt beside it"));
    }

    @Test
    void missingCredentialsAreNamed() {
        connect(List.of("127.0.0.1"), secured());

        await().untilAsserted(() -> assertThat(backend.problem()).contains("has no folder 'lab'"));
    }

    @Test
    void otherAddressIsTriedWhereTheFirstDoesNotAnswer() throws Exception {
        startPlain();

        connect(List.of("127.0.0.2", "127.0.0.1"), ConnectionSettings.Security.NONE);

        await().untilAsserted(() -> assertThat(backend.problem()).contains("127.0.0.2", "takes no connections"));
        await().until(() -> backend.session() > 0);
        assertThat(backend.problem()).isEmpty();
    }

    @Test
    void quietBackendIsCalledAgainAndAgainThoughItDoesNotKnowTheCall() throws IOException {
        var calls = new AtomicInteger();
        device = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(
                            String name, @Nullable String authority) {
                        calls.incrementAndGet();
                        return null;
                    }
                })
                .build()
                .start();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", device.getPort())
                .usePlaintext()
                .build();

        try {
            Heartbeat.on(channel, Duration.ofMillis(50)).getState(true);

            await().until(() -> calls.get() > 2);
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void backendWithoutTlsIsNamedAsSuch() throws Exception {
        startPlain();

        connect(List.of("127.0.0.1"), new ConnectionSettings.Security(true, null, null));

        await().untilAsserted(() -> assertThat(backend.problem()).contains("does not speak TLS"));
    }

    @Test
    void peerOfAnotherProtocolIsExplainedWithoutTheLibrarysTerms() {
        Status garbled = Status.INTERNAL
                .withDescription("http2 exception")
                .withCause(new Http2Exception(Http2Error.PROTOCOL_ERROR));
        Status closed = Status.UNAVAILABLE.withDescription(
                "Connection closed while performing TLS negotiation\nChannel Pipeline: [SslHandler#0]");
        ConnectionSettings plain = settings(List.of("a"), ConnectionSettings.Security.NONE);

        assertThat(ConnectionProblem.of("a", plain, garbled, "")).contains("it may want TLS");
        assertThat(ConnectionProblem.of("a", settings(List.of("a"), secured()), closed, ""))
                .contains("it may speak NETCONF")
                .doesNotContain("Pipeline");
    }

    private static ConnectionSettings.Security secured() {
        return new ConnectionSettings.Security(true, null, "lab");
    }

    private void credentials(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve("lab"));
        Files.writeString(folder.resolve("lab").resolve(file), text);
    }

    private void startSecured() throws IOException {
        var tls = GrpcSslContexts.forServer(
                        ofDevice.certificate().toFile(), ofDevice.key().toFile())
                .trustManager(ofServer.certificate().toFile())
                .clientAuth(ClientAuth.REQUIRE)
                .build();
        var service = new Device();
        device = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .sslContext(tls)
                .addService(service)
                .intercept(service)
                .build()
                .start();
    }

    private void startPlain() throws IOException {
        device = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Device())
                .build()
                .start();
    }

    private void connect(List<String> addresses, ConnectionSettings.Security security) {
        backend = new GnmiConnector(
                        CredentialSource.below(folder), Proxies.NONE, 1 << 20, NoAdapters.HOST, _ -> Optional.empty())
                .connect(new TargetId("leaf"), settings(addresses, security), () -> {});
    }

    private ConnectionSettings settings(List<String> addresses, ConnectionSettings.Security security) {
        int port = device == null ? 1 : device.getPort();
        return new ConnectionSettings(
                addresses,
                port,
                security,
                Duration.ofSeconds(10),
                Duration.ofSeconds(20),
                false,
                ConnectionSettings.Drift.DEFAULT,
                ConnectionSettings.Messages.UNBOUNDED,
                false,
                null);
    }
}
