package dev.trimtab.adapter.kit.http;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who signs the certificates of the systems that an adapter speaks to. */
public final class Authorities {
    private static final Logger log = LoggerFactory.getLogger(Authorities.class);

    /** The public ones that Java comes with. */
    public static final Authorities OF_JAVA = new Authorities(null, null);

    private final Optional<SSLContext> context;
    private final KeyManager @Nullable [] keys;
    private final TrustManager @Nullable [] trust;

    private Authorities(KeyManager @Nullable [] keys, TrustManager @Nullable [] trust) {
        this.keys = keys;
        this.trust = trust;
        this.context = keys == null && trust == null ? Optional.empty() : Optional.of(Tls.context(keys, trust));
    }

    /**
     * Those of a file and no others.
     *
     * @param pem one certificate or several
     * @throws IllegalArgumentException if the file has none or cannot be read
     */
    public static Authorities of(Path pem) {
        return new Authorities(null, Tls.trusting(pem).trustManagers());
    }

    /**
     * TLS as a folder of credentials says: only the CA certificates in {@code ca.crt} are trusted, and the client shows {@code tls.crt}
     * with {@code tls.key}. Both parts are optional. The client certificate is read for each new connection.
     *
     * @throws IllegalArgumentException if a file cannot be used
     */
    public static Authorities ofCredentials(Path folder) {
        var credentials = Credentials.in(folder);
        return renewing(() -> credentials);
    }

    static Authorities renewing(Supplier<Credentials> credentials) {
        Tls tls = credentials.get().tls();
        CertifiedKey own = tls.own();
        return new Authorities(own == null ? null : renewing(credentials, own), tls.trustManagers());
    }

    private static KeyManager[] renewing(Supplier<Credentials> credentials, CertifiedKey first) {
        var last = new AtomicReference<>(first);
        return Tls.renewing(() -> {
            try {
                last.set(credentials.get().certifiedKey());
            } catch (CredentialsException e) {
                log.atWarn().addKeyValue("reason", e.getMessage()).log("the previous client certificate stays in use");
            }
            return Objects.requireNonNull(last.get());
        });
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
}
