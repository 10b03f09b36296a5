package dev.trimtab.adapter.kubernetes;

import dev.trimtab.adapter.kit.Access;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.connections.proxy.ProxyBridge;
import dev.trimtab.connections.proxy.ProxyException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An API server and the login to it. Texts are empty where there is nothing.
 *
 * @param caCertificates PEM
 * @param certificate PEM of the client's certificate
 * @param key PEM of its private key
 * @param bridge null unless the server is behind a proxy
 */
public record KubeConnection(
        URI server,
        String caCertificates,
        String token,
        String certificate,
        String key,
        @Nullable ProxyBridge bridge) {
    public KubeConnection(URI server, String caCertificates, String token, String certificate, String key) {
        this(server, caCertificates, token, certificate, key, null);
    }

    /**
     * Reads credentials. They have either a file {@code kubeconfig}, or {@code ca.crt} with {@code token} or with {@code tls.crt}
     * and {@code tls.key}. Source: ADR 31.
     *
     * @param server replaces the server of a kubeconfig
     * @param credentials their name; null for no login
     * @param proxy its name; null for none
     * @throws BackendRefusedException for a host or credentials that are not allowed, and for files that cannot be used
     */
    public static KubeConnection of(
            Access access, @Nullable URI server, @Nullable String credentials, @Nullable String proxy)
            throws BackendRefusedException {
        try {
            KubeConnection direct = read(server, credentials == null ? null : access.login(credentials));
            URI address = ProxiedUri.of(direct.server, proxy);
            access.requireRoute(address);
            direct.requireSafeLogin();
            return new KubeConnection(
                    address,
                    direct.caCertificates,
                    direct.token,
                    direct.certificate,
                    direct.key,
                    access.proxies().bridge(address).orElse(null));
        } catch (CredentialsException | ProxyException e) {
            throw new BackendRefusedException(String.valueOf(e.getMessage()));
        }
    }

    private static KubeConnection read(@Nullable URI server, @Nullable Credentials files)
            throws BackendRefusedException {
        if (files != null && files.has("kubeconfig")) {
            return Kubeconfig.read(
                    files.text("kubeconfig"), server, "the kubeconfig of the credentials '" + files.name() + "'");
        }
        if (server == null) {
            throw new BackendRefusedException("no API server is named, and the credentials have no kubeconfig");
        }
        return files == null
                ? new KubeConnection(server, "", "", "", "")
                : new KubeConnection(
                        server,
                        files.text("ca.crt"),
                        files.text("token"),
                        files.text("tls.crt"),
                        files.text("tls.key"));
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

    /** Why the proxy has failed to reach the server. */
    Optional<String> proxyProblem() {
        return Optional.ofNullable(bridge).flatMap(one -> one.problem(server));
    }

    Tls tls() {
        Tls tls = caCertificates.isEmpty() ? Tls.DEFAULT : Tls.trusting(pem("ca.crt", caCertificates));
        return key.isEmpty() ? tls : tls.showing(CertifiedKey.of(pem("tls.crt", certificate), pem("tls.key", key)));
    }

    private static CredentialFile pem(String name, String text) {
        return new CredentialFile(name, text.getBytes(StandardCharsets.UTF_8));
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
