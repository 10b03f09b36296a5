package dev.trimtab.connections;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * Whom one end of a connection trusts, and what it shows. Two are equal if they have the same certificates and key.
 *
 * @param trusted CA certificates; empty for those of the JDK
 * @param own null to show no certificate
 */
public record Tls(List<X509Certificate> trusted, @Nullable CertifiedKey own) {
    public static final Tls DEFAULT = new Tls(List.of(), null);

    public Tls {
        trusted = List.copyOf(trusted);
    }

    /** Trusts the certificates of a file and no others; throws {@link CredentialsException} if it has none. */
    public static Tls trusting(CredentialFile authorities) {
        return new Tls(Pem.certificates(authorities), null);
    }

    /** The same for a file that a setting names. */
    public static Tls trusting(Path authorities) {
        return trusting(CredentialFile.read(authorities));
    }

    public Tls showing(CertifiedKey key) {
        return new Tls(trusted, key);
    }

    public SSLContext context() {
        return context(keyManagers(), trustManagers());
    }

    /** Empty where the JDK's default context does the same, which clients can share. */
    public Optional<SSLContext> ownContext() {
        return equals(DEFAULT) ? Optional.empty() : Optional.of(context());
    }

    /** A context of managers, each null as for {@link SSLContext#init}. */
    public static SSLContext context(KeyManager @Nullable [] keys, TrustManager @Nullable [] trust) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys, trust, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK's TLS cannot be used", e);
        }
    }

    /** Null without a certificate. */
    public KeyManager @Nullable [] keyManagers() {
        CertifiedKey key = own;
        return key == null ? null : renewing(() -> key);
    }

    /** Key managers that ask {@code key} now and at each handshake. */
    public static KeyManager[] renewing(Supplier<CertifiedKey> key) {
        return new KeyManager[] {new SingleKeyManager(key)};
    }

    /** Null for the CA certificates of the JDK. */
    public TrustManager @Nullable [] trustManagers() {
        return trusted.isEmpty() ? null : new TrustManager[] {trustManager()};
    }

    /** Trusts exactly {@link #trusted}. */
    public TrustManager trustManager() {
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (X509Certificate each : trusted) {
                store.setCertificateEntry("authority-" + store.size(), each);
            }
            return trustManager(store);
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("the JDK's TLS cannot be used", e);
        }
    }

    /** Trusts the CA certificates of the JDK. */
    public static TrustManager trustManagerOfJdk() {
        return trustManager(null);
    }

    private static TrustManager trustManager(@Nullable KeyStore store) {
        try {
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the JDK's TLS cannot be used", e);
        }
    }
}
