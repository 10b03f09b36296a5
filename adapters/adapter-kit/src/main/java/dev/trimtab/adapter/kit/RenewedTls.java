package dev.trimtab.adapter.kit;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS from files that are read for each new connection, so that renewed certificates count at once. While the files cannot be used, the
 * last good ones stay. Whether callers need a certificate is decided at the start: a file that goes missing lets nobody in. Thread-safe.
 */
final class RenewedTls extends SslContext {
    private static final Logger log = LoggerFactory.getLogger(RenewedTls.class);

    private final Credentials credentials;
    private final boolean asksCallers;
    private Tls tls;
    private volatile SslContext context;

    /** @throws IOException when a file is missing or cannot be used */
    RenewedTls(Credentials credentials) throws IOException {
        this.credentials = credentials;
        try {
            this.asksCallers = credentials.has("ca.crt");
            this.tls = read();
        } catch (CredentialsException e) {
            throw new IOException(e.getMessage(), e);
        }
        this.context = context(tls);
    }

    private Tls read() {
        return (asksCallers ? Tls.trusting(credentials.require("ca.crt")) : Tls.DEFAULT)
                .showing(credentials.certifiedKey());
    }

    private SslContext context(Tls tls) throws IOException {
        CertifiedKey own = Objects.requireNonNull(tls.own());
        SslContextBuilder builder = GrpcSslContexts.configure(SslContextBuilder.forServer(own.key(), own.chain()));
        return (asksCallers ? builder.trustManager(tls.trusted()).clientAuth(ClientAuth.REQUIRE) : builder).build();
    }

    private synchronized SslContext present() {
        try {
            Tls now = read();
            if (!now.equals(tls)) {
                context = context(now);
                tls = now;
                log.atInfo().log("new certificates are in use");
            }
        } catch (IOException | IllegalArgumentException e) {
            log.atWarn()
                    .addKeyValue("reason", e.getMessage())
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
