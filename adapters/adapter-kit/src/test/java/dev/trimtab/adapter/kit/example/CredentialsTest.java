package dev.trimtab.adapter.kit.example;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.trimtab.adapter.kit.AdapterServer;
import dev.trimtab.adapter.kit.AdapterSettings;
import dev.trimtab.adapter.kit.fake.FakeSystems;
import dev.trimtab.proto.gnmi.CapabilityRequest;
import dev.trimtab.proto.gnmi.CapabilityResponse;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.SelfSignedCertificate;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An adapter with a certificate, which asks for a client's certificate and for a token. */
@SuppressWarnings("deprecation") // Netty warns of its certificates, which are good for tests only
class CredentialsTest {
    // Shared by the tests: a certificate takes a second to make.
    private static SelfSignedCertificate first;
    private static SelfSignedCertificate client;

    private SelfSignedCertificate own;
    private final Path credentials;
    private final AdapterServer adapter;

    CredentialsTest(@TempDir Path folder) throws Exception {
        own = requireNonNull(first);
        credentials = Files.createDirectory(folder.resolve("credentials"));
        Files.copy(own.certificate().toPath(), credentials.resolve("tls.crt"));
        Files.copy(own.privateKey().toPath(), credentials.resolve("tls.key"));
        Files.copy(client.certificate().toPath(), credentials.resolve("ca.crt"));
        Files.writeString(credentials.resolve("token"), "open-sesame\n");
        var settings = AdapterSettings.of("127.0.0.1", 0, folder).withCredentials(credentials);
        adapter = HostsProcess.start(settings, new FakeSystems(HostsTranslation.RECORD));
    }

    @BeforeAll
    static void makeCertificates() throws Exception {
        first = new SelfSignedCertificate("localhost");
        client = new SelfSignedCertificate("trimtab");
    }

    @AfterAll
    static void deleteCertificates() {
        first.delete();
        client.delete();
    }

    @AfterEach
    void close() {
        adapter.close();
    }

    @Test
    void whoHasBothIsServed() throws IOException {
        assertThat(capabilities(client, "open-sesame").getSupportedModelsList()).isNotEmpty();
    }

    @Test
    void whoHasNoTokenOrAWrongOneIsTurnedAway() {
        for (String token : new String[] {"", "open-barley"}) {
            assertThatExceptionOfType(StatusRuntimeException.class)
                    .isThrownBy(() -> capabilities(client, token))
                    .satisfies(e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED));
        }
    }

    @Test
    void whoHasACertificateOfAnotherAuthorityGetsNoConnection() {
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(() -> capabilities(own, "open-sesame"))
                .satisfies(e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE));
    }

    @Test
    void renewedCertificateCountsWithTheNextConnectionAndBrokenFilesOpenNoDoor() throws Exception {
        own = new SelfSignedCertificate("localhost");
        Files.copy(own.certificate().toPath(), credentials.resolve("tls.crt"), REPLACE_EXISTING);
        Files.copy(own.privateKey().toPath(), credentials.resolve("tls.key"), REPLACE_EXISTING);
        assertThat(capabilities(client, "open-sesame").getSupportedModelsList()).isNotEmpty();

        Files.writeString(credentials.resolve("ca.crt"), "");
        assertThat(capabilities(client, "open-sesame").getSupportedModelsList()).isNotEmpty();
        Files.delete(credentials.resolve("ca.crt"));
        assertThatExceptionOfType(StatusRuntimeException.class).isThrownBy(() -> capabilities(own, "open-sesame"));
    }

    @Test
    void adapterThatAsksNobodyIsForItsOwnMachineOnly(@TempDir Path other) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HostsProcess.start(
                        AdapterSettings.of("0.0.0.0", 0, other), new FakeSystems(HostsTranslation.RECORD)))
                .withMessageContaining("everybody on the network");
    }

    private CapabilityResponse capabilities(SelfSignedCertificate shown, String token) throws IOException {
        var tls = TlsChannelCredentials.newBuilder()
                .trustManager(own.certificate())
                .keyManager(shown.certificate(), shown.privateKey())
                .build();
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", adapter.port(), tls)
                .overrideAuthority("localhost")
                .build();
        var headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
        try {
            return gNMIGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                    .capabilities(CapabilityRequest.getDefaultInstance());
        } finally {
            channel.shutdownNow();
        }
    }
}
