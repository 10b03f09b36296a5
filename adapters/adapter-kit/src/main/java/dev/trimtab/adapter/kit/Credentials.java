package dev.trimtab.adapter.kit;

import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettySslContextServerCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How an adapter proves who it is, and asks who calls: a folder with files as in a Kubernetes secret. {@code tls.crt} and {@code tls.key} are
 * its own. With {@code ca.crt}, only clients with a certificate of that authority are served; with {@code token}, only those who show it.
 */
final class Credentials {
    private final @Nullable Path folder;

    /**
     * The credentials of a folder.
     *
     * @param folder null to serve everybody, without TLS
     */
    Credentials(@Nullable Path folder) {
        this.folder = folder;
    }

    /** @throws IOException when a file is missing or cannot be used */
    ServerCredentials ofServer() throws IOException {
        if (folder == null) {
            return InsecureServerCredentials.create();
        }
        return NettySslContextServerCredentials.create(new RenewedTls(folder));
    }

    /** Whether callers have to prove who they are. */
    boolean askCallers() {
        return folder != null && (Files.exists(folder.resolve("ca.crt")) || Files.exists(folder.resolve("token")));
    }

    /** The service for those who may call it. Whether a token is needed is decided at the start. */
    ServerServiceDefinition protect(ServerServiceDefinition service) {
        Path token = folder == null ? null : folder.resolve("token");
        return token == null || !Files.exists(token)
                ? service
                : ServerInterceptors.intercept(service, new Callers(token));
    }
}
