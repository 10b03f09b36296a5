package dev.trimtab.southbound.gnmi;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLException;

/** Makes what TLS needs of PEM files, once for all targets that have the same. Thread-safe. */
final class TlsContexts {
    private final Map<String, Made> made = new ConcurrentHashMap<>();

    private record Made(Credentials.Pem pem, SslContext context) {}

    /** @param name of the folder that the files are in; empty for none */
    SslContext of(String name, Credentials.Pem pem) throws DialException {
        Made present = made.get(name);
        if (present == null || !present.pem().equals(pem)) {
            present = new Made(pem, make(name, pem));
            made.put(name, present);
        }
        return present.context();
    }

    private static SslContext make(String name, Credentials.Pem pem) throws DialException {
        SslContextBuilder context = GrpcSslContexts.forClient();
        try {
            if (pem.authority() != null) {
                context.trustManager(stream(pem.authority()));
            }
            if (pem.certificate() != null && pem.key() != null) {
                context.keyManager(stream(pem.certificate()), stream(pem.key()));
            }
            return context.build();
        } catch (IllegalArgumentException | SSLException e) {
            throw new DialException("credentials '" + name
                    + "': ca.crt and tls.crt must have certificates as PEM, tls.key its private key as PKCS#8");
        }
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }
}
