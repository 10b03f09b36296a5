package dev.trimtab.api.gnmi;

import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import java.io.ByteArrayInputStream;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The client of a call as its connection shows it. A node that forwards a call tells the leader in the metadata.
 *
 * @param address empty if it is none
 * @param certificate that TLS has verified; empty if the client has shown none
 */
record Sender(String address, Optional<X509Certificate> certificate) {
    private static final Metadata.Key<String> ADDRESS =
            Metadata.Key.of("trimtab-sender-address", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<byte[]> CERTIFICATE =
            Metadata.Key.of("trimtab-sender-certificate-bin", Metadata.BINARY_BYTE_MARSHALLER);
    private static final Context.Key<Sender> FORWARDED = Context.key("sender of a forwarded call");

    static Sender of(ServerCall<?, ?> call) {
        Sender forwarded = FORWARDED.get();
        if (forwarded != null) {
            return forwarded;
        }
        SocketAddress client = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        return new Sender(
                client instanceof InetSocketAddress at ? at.getAddress().getHostAddress() : "", certificate(call));
    }

    private static Optional<X509Certificate> certificate(ServerCall<?, ?> call) {
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        try {
            return session != null && session.getPeerCertificates()[0] instanceof X509Certificate first
                    ? Optional.of(first)
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException _) {
            return Optional.empty();
        }
    }

    /** Replaces whatever the client itself has put there. */
    void writeTo(Metadata headers) {
        headers.discardAll(ADDRESS);
        headers.discardAll(CERTIFICATE);
        headers.put(ADDRESS, address);
        try {
            if (certificate.isPresent()) {
                headers.put(CERTIFICATE, certificate.get().getEncoded());
            }
        } catch (CertificateException e) {
            throw new IllegalStateException("a certificate that TLS has verified has no encoding", e);
        }
    }

    /** The context of a call on the cluster port, the only one where the metadata is believed. */
    static Context forwarded(Metadata headers) {
        byte[] encoded = headers.get(CERTIFICATE);
        try {
            Optional<X509Certificate> certificate = encoded == null
                    ? Optional.empty()
                    : Optional.of((X509Certificate) CertificateFactory.getInstance("X.509")
                            .generateCertificate(new ByteArrayInputStream(encoded)));
            var sender = new Sender(Objects.requireNonNullElse(headers.get(ADDRESS), ""), certificate);
            return Context.current().withValue(FORWARDED, sender);
        } catch (CertificateException e) {
            throw new IllegalStateException("a node has forwarded a damaged certificate", e);
        }
    }
}
