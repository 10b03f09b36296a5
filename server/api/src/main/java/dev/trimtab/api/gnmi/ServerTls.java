package dev.trimtab.api.gnmi;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.store.tls.TlsFiles;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.TlsServerCredentials.ClientAuth;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Makes a server's credentials of files, and looks again and again whether the files have changed. */
final class ServerTls implements AutoCloseable {

    private final Duration pause;
    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("trimtab-tls").factory());

    /** @param pause between two looks at the files */
    ServerTls(Duration pause) {
        this.pause = pause;
    }

    ServerCredentials credentials(GnmiSettings settings) throws IOException {
        GnmiSettings.Tls files = settings.tls();
        return files == null ? InsecureServerCredentials.create() : credentials(files);
    }

    ServerCredentials credentials(GnmiSettings.Tls files) throws IOException {
        try {
            var credentials = TlsServerCredentials.newBuilder().keyManager(key(files));
            Path authorities = files.clientAuthorities();
            if (authorities != null) {
                credentials.trustManager(trust(authorities)).clientAuth(ClientAuth.OPTIONAL);
            }
            return credentials.build();
        } catch (GeneralSecurityException e) {
            throw new IOException("the TLS files cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Not left to gRPC: that uses a new certificate with the old key while the new one is still to come, and overlooks one that keeps its key if
     * both files were written at the same time.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // looks end with the executor
    private AdvancedTlsX509KeyManager key(GnmiSettings.Tls files) {
        var own = new TlsFiles("gNMI", files.certificateChain(), files.privateKey());
        var manager = new AdvancedTlsX509KeyManager();
        use(manager, own.read());
        looks.scheduleWithFixedDelay(
                () -> own.look(renewed -> use(manager, renewed)),
                pause.toNanos(),
                pause.toNanos(),
                TimeUnit.NANOSECONDS);
        return manager;
    }

    private static void use(AdvancedTlsX509KeyManager manager, CertifiedKey tls) {
        manager.updateIdentityCredentials(tls.certificates(), tls.key());
    }

    private AdvancedTlsX509TrustManager trust(Path authorities) throws IOException, GeneralSecurityException {
        var manager = AdvancedTlsX509TrustManager.newBuilder()
                .setVerification(AdvancedTlsX509TrustManager.Verification.CERTIFICATE_ONLY_VERIFICATION)
                .build();
        manager.updateTrustCredentials(authorities.toFile(), pause.toNanos(), TimeUnit.NANOSECONDS, looks);
        return manager;
    }

    @Override
    public void close() {
        looks.shutdownNow();
    }
}
