package dev.trimtab.adapter.kit;

import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextServerCredentials;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may call an adapter, by its credentials. {@code tls.crt} and {@code tls.key} are its own. With {@code ca.crt}, only clients
 * with a certificate of that authority are served; with {@code token}, only those who show it. The token is read for each call.
 *
 * @param credentials null to serve everybody, without TLS
 */
record Callers(@Nullable Credentials credentials) implements ServerInterceptor {
    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    /** @throws IOException when a file is missing or cannot be used */
    ServerCredentials tls() throws IOException {
        return credentials == null
                ? InsecureServerCredentials.create()
                : NettySslContextServerCredentials.create(new RenewedTls(credentials));
    }

    boolean mustAuthenticate() {
        return credentials != null && (credentials.has("ca.crt") || credentials.has("token"));
    }

    /** The service for those who may call it. Whether a token is needed is decided at the start. */
    ServerServiceDefinition protect(ServerServiceDefinition service) {
        return credentials != null && credentials.has("token") ? ServerInterceptors.intercept(service, this) : service;
    }

    @Override
    public <A, B> ServerCall.Listener<A> interceptCall(
            ServerCall<A, B> call, Metadata headers, ServerCallHandler<A, B> next) {
        String shown = headers.get(AUTHORIZATION);
        if (shown != null && isRight(shown)) {
            return next.startCall(call, headers);
        }
        call.close(Status.UNAUTHENTICATED.withDescription("the adapter wants its token"), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private boolean isRight(String shown) {
        try {
            String wanted = credentials == null ? "" : credentials.text("token");
            return !wanted.isEmpty()
                    && MessageDigest.isEqual(
                            ("Bearer " + wanted).getBytes(StandardCharsets.UTF_8),
                            shown.getBytes(StandardCharsets.UTF_8));
        } catch (CredentialsException _) {
            return false;
        }
    }
}
