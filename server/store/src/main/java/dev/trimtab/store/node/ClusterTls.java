package dev.trimtab.store.node;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import dev.trimtab.core.start.StartException;
import dev.trimtab.store.tls.TlsFiles;
import io.grpc.util.AdvancedTlsX509KeyManager;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** The mutual TLS of a node, for all its ports and clients. Only the cluster's own CA certificates are trusted. Thread-safe. */
public final class ClusterTls {
    private final TlsFiles files;
    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
    private final TrustManager trust;
    private final SSLContext context;

    /** Reads the files; throws {@link StartException} when one cannot be used. */
    public ClusterTls(ClusterSettings.Certificates certificates) {
        this.files = new TlsFiles("cluster", certificates.certificate(), certificates.key());
        use(files.read());
        try {
            this.trust = Tls.trusting(certificates.authorities()).trustManager();
        } catch (CredentialsException e) {
            throw new StartException(e.getMessage(), e);
        }
        this.context = Tls.context(new KeyManager[] {keys}, new TrustManager[] {trust});
    }

    private void use(CertifiedKey own) {
        keys.updateIdentityCredentials(own.certificates(), own.key());
    }

    /** New connections get a certificate that was renewed. */
    public synchronized void reload() {
        files.look(this::use);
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
