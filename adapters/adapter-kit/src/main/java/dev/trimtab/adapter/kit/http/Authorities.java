package dev.trimtab.adapter.kit.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Who signs the certificates of the systems that an adapter speaks to. */
public final class Authorities {
    /** The public ones that Java comes with. */
    public static final Authorities OF_JAVA = new Authorities(Optional.empty(), null, null);

    private final Optional<SSLContext> context;
    private final KeyManager @Nullable [] keys;
    private final TrustManager @Nullable [] trust;

    private Authorities(Optional<SSLContext> context, KeyManager @Nullable [] keys, TrustManager @Nullable [] trust) {
        this.keys = keys;
        this.trust = trust;
        this.context = context;
    }

    /**
     * Those of a file and no others.
     *
     * @param pem one certificate or several
     * @throws IllegalArgumentException if the file has none or cannot be read
     */
    public static Authorities of(Path pem) {
        return of(pem, null);
    }

    /**
     * TLS as a folder of credentials says: only the CA certificates in {@code ca.crt} are trusted, and the client shows {@code tls.crt}
     * with {@code tls.key}. Both parts are optional. The client certificate is read for each new connection.
     *
     * @throws IllegalArgumentException if a file cannot be used
     */
    public static Authorities ofCredentials(Path folder) {
        Path ca = folder.resolve("ca.crt");
        boolean hasCertificate = Files.exists(folder.resolve("tls.crt")) || Files.exists(folder.resolve("tls.key"));
        return of(
                Files.exists(ca) ? ca : null, hasCertificate ? new KeyManager[] {new ClientCertificate(folder)} : null);
    }

    private static Authorities of(@Nullable Path pem, KeyManager @Nullable [] keys) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            TrustManager[] trust = pem == null ? null : trust(pem);
            context.init(keys, trust, null);
            return new Authorities(Optional.of(context), keys, trust);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException("the certificates in " + pem + " cannot be used: " + e.getMessage(), e);
        }
    }

    private static TrustManager[] trust(Path pem) throws IOException, GeneralSecurityException {
        try (InputStream in = Files.newInputStream(pem)) {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry("authority-" + trusted.size(), each);
            }
            if (trusted.size() == 0) {
                throw new IllegalArgumentException(pem + " has no certificate");
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            return trust.getTrustManagers();
        }
    }

    /** For a client other than {@link JsonHttp}; empty for Java's defaults. */
    public Optional<SSLContext> context() {
        return context;
    }

    /** As {@link SSLContext#init} takes them; null without a client certificate. */
    public KeyManager @Nullable [] keyManagers() {
        return keys == null ? null : keys.clone();
    }

    /** As {@link SSLContext#init} takes them; null for Java's CA certificates. */
    public TrustManager @Nullable [] trustManagers() {
        return trust == null ? null : trust.clone();
    }

    HttpClient.Builder trustedBy(HttpClient.Builder client) {
        return context.map(client::sslContext).orElse(client);
    }
}
