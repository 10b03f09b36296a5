package dev.trimtab.southbound.gnmi;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.Tls;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Makes what TLS needs of PEM files, once for all targets that have the same. Thread-safe. */
final class TlsContexts {
    private final Map<String, Made> made = new ConcurrentHashMap<>();

    /**
     * @param files the texts that it was made of; to compare them is cheaper than to parse them
     */
    record Made(List<Optional<String>> files, SslContext context) {
        /** The text of {@code ca.crt}, if only that is trusted. */
        Optional<String> authority() {
            return files.isEmpty() ? Optional.empty() : files.getFirst();
        }
    }

    /** @param credentials null for none */
    Made of(@Nullable Credentials credentials) throws SSLException {
        String name = credentials == null ? "" : credentials.name();
        List<Optional<String>> files = credentials == null
                ? List.of()
                : Stream.of("ca.crt", "tls.crt", "tls.key")
                        .map(file -> credentials.files().apply(file).map(CredentialFile::text))
                        .toList();
        Made present = made.get(name);
        if (present == null || !present.files().equals(files)) {
            Tls tls = credentials == null ? Tls.DEFAULT : credentials.tls();
            present = new Made(files, context(tls));
            made.put(name, present);
        }
        return present;
    }

    private static SslContext context(Tls tls) throws SSLException {
        SslContextBuilder context = GrpcSslContexts.forClient();
        if (!tls.trusted().isEmpty()) {
            context.trustManager(tls.trusted());
        }
        CertifiedKey own = tls.own();
        return (own == null ? context : context.keyManager(own.key(), own.chain())).build();
    }
}
