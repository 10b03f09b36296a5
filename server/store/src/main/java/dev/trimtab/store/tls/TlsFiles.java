package dev.trimtab.store.tls;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.core.runtime.StartException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a server's certificate and key, which somebody renews while it runs: both, or only the certificate. Used by one thread at a
 * time.
 */
public final class TlsFiles {
    private static final Logger log = LoggerFactory.getLogger(TlsFiles.class);

    private final String edge;
    private final Path certificate;
    private final Path key;
    /** When the files that are in use were written. */
    private List<Long> written = List.of();

    /** Takes what is new into use. */
    @FunctionalInterface
    public interface Use {
        void take(CertifiedKey renewed) throws Exception;
    }

    /** @param edge what the server speaks, for the log */
    public TlsFiles(String edge, Path certificate, Path key) {
        this.edge = edge;
        this.certificate = certificate;
        this.key = key;
    }

    private List<Long> times() {
        return List.of(certificate.toFile().lastModified(), key.toFile().lastModified());
    }

    /**
     * What the files hold now.
     *
     * @throws StartException as {@link CertifiedKey#readValid}
     */
    public CertifiedKey read() {
        List<Long> now = times();
        try {
            CertifiedKey read = CertifiedKey.readValid(certificate, key);
            written = now;
            return read;
        } catch (CredentialsException e) {
            throw new StartException(e.getMessage(), e);
        }
    }

    /** Reads the files again if one has changed. What cannot be used, such as a certificate whose key is still to come, is tried again. */
    public void look(Use use) {
        List<Long> now = times();
        if (now.equals(written)) {
            return;
        }
        try {
            use.take(CertifiedKey.readValid(certificate, key));
            written = now;
            log.atInfo()
                    .addKeyValue("edge", edge)
                    .addKeyValue("certificate", certificate)
                    .log("the new certificate is used");
        } catch (Exception e) { // whatever it is, the next look comes
            log.atWarn()
                    .addKeyValue("edge", edge)
                    .addKeyValue("reason", e.getMessage())
                    .log("the new certificate cannot be used; the last one stays in use");
        }
    }
}
