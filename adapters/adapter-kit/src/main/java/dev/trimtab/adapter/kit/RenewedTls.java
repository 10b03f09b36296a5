package dev.trimtab.adapter.kit;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS from files that are read for each new connection, so that renewed certificates count at once. While the files cannot be used, the
 * last good ones stay. Whether callers need a certificate is decided at the start: a file that goes missing lets nobody in. Thread-safe.
 */
final class RenewedTls extends SslContext {
    private static final Logger log = LoggerFactory.getLogger(RenewedTls.class);

    private final Path folder;
    private final boolean asksCallers;
    private Pem pem;
    private volatile SslContext context;

    /** @throws IOException when a file is missing or cannot be used */
    RenewedTls(Path folder) throws IOException {
        this.folder = folder;
        this.asksCallers = Files.exists(folder.resolve("ca.crt"));
        this.pem = Pem.read(folder, asksCallers);
        this.context = pem.context();
    }

    private record Pem(
            String certificate, String key, @Nullable String authorities) {
        static Pem read(Path folder, boolean asksCallers) throws IOException {
            return new Pem(
                    Files.readString(folder.resolve("tls.crt")),
                    Files.readString(folder.resolve("tls.key")),
                    asksCallers ? Files.readString(folder.resolve("ca.crt")) : null);
        }

        SslContext context() throws IOException {
            SslContextBuilder builder = GrpcSslContexts.forServer(stream(certificate), stream(key));
            if (authorities != null) {
                builder.trustManager(stream(authorities)).clientAuth(ClientAuth.REQUIRE);
            }
            return builder.build();
        }

        private static InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String toString() {
            return "(secret)";
        }
    }

    private synchronized SslContext present() {
        try {
            Pem now = Pem.read(folder, asksCallers);
            if (!now.equals(pem)) {
                pem = now;
                context = now.context();
                log.atInfo().log("new certificates are in use");
            }
        } catch (IOException | IllegalArgumentException e) {
            log.atWarn()
                    .addKeyValue("reason", e.toString())
                    .log("the certificates cannot be used; the earlier ones stay");
        }
        return context;
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return present().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String peerHost, int peerPort) {
        return present().newEngine(allocator, peerHost, peerPort);
    }

    @Override
    public boolean isClient() {
        return false;
    }

    @Override
    public List<String> cipherSuites() {
        return context.cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // Netty has deprecated the type, and still asks for it
    public io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return context.applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return context.sessionContext();
    }
}
