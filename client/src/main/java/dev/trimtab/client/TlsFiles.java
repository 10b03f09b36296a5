package dev.trimtab.client;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.Tls;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * PEM files for a connection with TLS, each null where the usual applies.
 *
 * @param authorities certificates of which one must have signed the server's, in place of those that the JDK trusts
 * @param certificate what the client shows the server, with its chain
 * @param key private key of the certificate
 */
public record TlsFiles(
        @Nullable Path authorities,
        @Nullable Path certificate,
        @Nullable Path key) {
    public static final TlsFiles NONE = new TlsFiles(null, null, null);

    /**
     * A context with these files.
     *
     * @throws WrongInputException in one sentence, when a file does not hold what it should
     */
    public SSLContext context() {
        try {
            if (equals(NONE)) {
                return SSLContext.getDefault();
            }
            Tls tls = authorities == null ? Tls.DEFAULT : Tls.trusting(authorities);
            return (certificate == null || key == null ? tls : tls.showing(CertifiedKey.read(certificate, key)))
                    .context();
        } catch (CredentialsException | NoSuchAlgorithmException e) {
            throw new WrongInputException("TLS cannot be used: " + e.getMessage(), e);
        }
    }
}
