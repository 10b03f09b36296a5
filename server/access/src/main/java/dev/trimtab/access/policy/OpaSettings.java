package dev.trimtab.access.policy;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.Tls;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * An Open Policy Agent server that decides.
 *
 * @param timeout longest wait for an answer
 * @param keptFor how long an answer is good, whether or not the server can be reached
 * @param token file with the bearer token that it asks for; read for each question, so that it can be replaced
 * @param tls whom to trust, and the client certificate; empty for Java's defaults
 */
public record OpaSettings(URI url, Duration timeout, Duration keptFor, Optional<Path> token, Optional<SSLContext> tls) {
    /** A server that asks for no credentials. */
    public OpaSettings(URI url, Duration timeout, Duration keptFor) {
        this(url, timeout, keptFor, Optional.empty(), Optional.empty());
    }

    /** The value for {@link #tls()}. */
    public static Optional<SSLContext> tls(Optional<Path> authorities, Optional<CertifiedKey> own) {
        Tls trust = authorities.map(Tls::trusting).orElse(Tls.DEFAULT);
        return own.map(trust::showing).orElse(trust).ownContext();
    }
}
