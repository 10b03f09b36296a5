package dev.trimtab.store.node;

import dev.trimtab.core.start.StartException;
import dev.trimtab.store.tls.PemTls;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** TLS for the server as a client of another one. */
public final class ClientTls {
    private ClientTls() {}

    /**
     * A context that checks the other server, and shows a certificate if it is asked for one.
     *
     * @param authorities PEM file of those that may have signed the other's certificate; empty for those that Java trusts
     * @param own the client certificate; empty for none
     * @throws StartException in one sentence, when a file cannot be used
     */
    public static SSLContext context(Optional<Path> authorities, Optional<PemTls> own) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    own.isPresent() ? own.get().keyManagers() : null,
                    authorities.map(ClientTls::trusting).orElse(null),
                    null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new StartException("the client certificate and its key cannot be used: " + e.getMessage(), e);
        }
    }

    static TrustManager[] trusting(Path authorities) {
        try (InputStream pem = Files.newInputStream(authorities)) {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                trusted.setCertificateEntry("authority-" + trusted.size(), each);
            }
            if (trusted.size() == 0) {
                throw new StartException("the file " + authorities + " has no certificate");
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            return trust.getTrustManagers();
        } catch (IOException | GeneralSecurityException e) {
            throw new StartException("the certificates in " + authorities + " cannot be used: " + e.getMessage(), e);
        }
    }
}
