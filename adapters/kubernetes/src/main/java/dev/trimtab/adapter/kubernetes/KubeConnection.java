package dev.trimtab.adapter.kubernetes;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * An API server and the login to it. Texts are empty where there is nothing.
 *
 * @param caCertificates PEM
 * @param certificate PEM of the client's certificate
 * @param key PEM of its private key
 */
public record KubeConnection(URI server, String caCertificates, String token, String certificate, String key) {
    private static final int FILE_BYTES_MAX = 1 << 20;

    /**
     * Reads a credentials folder. It has either a file {@code kubeconfig}, or {@code ca.crt} with {@code token} or with {@code tls.crt}
     * and {@code tls.key}. Source: ADR 31.
     *
     * @param server replaces the server of a kubeconfig
     * @param credentials the folder's name; null for no login
     * @throws BackendRefusedException for a host or folder that is not allowed, and for files that cannot be used
     */
    public static KubeConnection of(Access access, @Nullable URI server, @Nullable String credentials)
            throws BackendRefusedException {
        KubeConnection connection;
        Path folder = credentials == null ? null : access.credentials(credentials);
        if (folder != null && Files.exists(folder.resolve("kubeconfig"))) {
            connection = Kubeconfig.read(
                    file(folder, "kubeconfig"), server, "the kubeconfig of the credentials '" + credentials + "'");
        } else if (server == null) {
            throw new BackendRefusedException("no API server is named, and the credentials have no kubeconfig");
        } else if (folder == null) {
            connection = new KubeConnection(server, "", "", "", "");
        } else {
            connection = new KubeConnection(
                    server,
                    file(folder, "ca.crt"),
                    file(folder, "token").strip(),
                    file(folder, "tls.crt"),
                    file(folder, "tls.key"));
        }
        access.requireHost(connection.server);
        connection.requireSafeLogin();
        return connection;
    }

    private void requireSafeLogin() throws BackendRefusedException {
        boolean hasLogin = !token.isEmpty() || !certificate.isEmpty();
        if (hasLogin && (!"https".equals(server.getScheme()) || caCertificates.isEmpty())) {
            throw new BackendRefusedException(
                    "a login to " + server + " needs https, and its CA certificate in the same credentials");
        }
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new BackendRefusedException(
                    "the credentials for " + server + " have only one of a client certificate and its key");
        }
        if (!token.chars().allMatch(character -> character > ' ' && character < 0x7f)) {
            throw new BackendRefusedException(
                    "the token for " + server + " has spaces or characters that are not ASCII");
        }
    }

    private static String file(Path folder, String name) throws BackendRefusedException {
        Path file = folder.resolve(name);
        String what = "the file " + name + " of the credentials '" + folder.getFileName() + "'";
        try {
            if (!Files.exists(file)) {
                return "";
            }
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new BackendRefusedException(what + " is larger than 1 MiB");
            }
            return Files.readString(file);
        } catch (IOException _) {
            throw new BackendRefusedException(what + " cannot be read");
        }
    }

    /** A kubeconfig with exactly this connection, for programs such as Helm. It contains the login. */
    public String toKubeconfig() {
        return Kubeconfig.write(this);
    }

    /** Leaves out the login. */
    @Override
    public String toString() {
        return server.toString();
    }
}
