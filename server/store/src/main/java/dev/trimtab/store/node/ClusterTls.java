package dev.trimtab.store.node;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.tls.TlsFiles;
import io.grpc.util.AdvancedTlsX509KeyManager;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * The mutual TLS of a node, for all its ports and clients. Only the cluster's own CA certificates are trusted. Thread-safe.
 *
 * <p>They are read once: open connections and resumed sessions would outlast a CA that is dropped while the node runs. See ADR 95.
 */
public final class ClusterTls {
    private final TlsFiles files;
    private final Path authoritiesFile;
    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
    private final Tls authorities;
    private final X509TrustManager trust;
    private final SSLContext context;
    private volatile CertifiedKey own;

    /** Reads the files; throws {@link StartException} when one cannot be used. */
    public ClusterTls(ClusterSettings.Certificates certificates) {
        this.files = new TlsFiles("cluster", certificates.certificate(), certificates.key());
        this.authoritiesFile = certificates.authorities();
        this.own = files.read();
        keys.updateIdentityCredentials(own.certificates(), own.key());
        try {
            this.authorities = NodeFile.trusting(authoritiesFile);
        } catch (CredentialsException e) {
            throw new StartException(e.getMessage(), e);
        }
        this.trust = (X509TrustManager) authorities.trustManager();
        this.context = Tls.context(new KeyManager[] {keys}, new TrustManager[] {trust});
    }

    /** New connections get a certificate that was renewed. */
    public synchronized void reload() {
        files.look(this::use);
    }

    /** One of a CA that this node does not trust yet would most likely cut it off from the others. */
    private void use(CertifiedKey renewed) throws CertificateException {
        if (!isTrusted(renewed) && isTrusted(own)) {
            throw new CertificateException("it is not of a CA that this node has trusted since its start");
        }
        keys.updateIdentityCredentials(renewed.certificates(), renewed.key());
        own = renewed;
    }

    private boolean isTrusted(CertifiedKey key) {
        try {
            trust.checkClientTrusted(key.certificates(), key.key().getAlgorithm());
            return true;
        } catch (CertificateException _) {
            return false;
        }
    }

    /** The chain that it shows now. */
    public List<X509Certificate> chain() {
        return own.chain();
    }

    /** The CA certificates that it trusts. */
    public List<X509Certificate> authorities() {
        return authorities.trusted();
    }

    /** Whether the file has other CA certificates than at the start. */
    public boolean needsRestart() {
        try {
            return !Set.copyOf(NodeFile.trusting(authoritiesFile).trusted()).equals(Set.copyOf(authorities()));
        } catch (CredentialsException _) { // it is being replaced
            return false;
        }
    }

    public KeyManager keyManager() {
        return keys;
    }

    public TrustManager trustManager() {
        return trust;
    }

    public SSLContext context() {
        return context;
    }
}
