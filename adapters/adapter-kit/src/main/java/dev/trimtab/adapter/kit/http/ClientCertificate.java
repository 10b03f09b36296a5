package dev.trimtab.adapter.kit.http;

import io.grpc.util.CertificateUtils;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Shows {@code tls.crt} of a folder to systems that ask. Reads the files for each handshake, so a renewed certificate needs no restart. */
final class ClientCertificate extends X509ExtendedKeyManager {
    private static final Logger log = LoggerFactory.getLogger(ClientCertificate.class);
    private static final String ALIAS = "client";

    private final Path folder;
    private volatile Identity identity;

    private record Identity(List<X509Certificate> chain, PrivateKey key) {}

    /** @throws IllegalArgumentException if the files cannot be used */
    ClientCertificate(Path folder) {
        this.folder = folder;
        this.identity = read(folder);
    }

    private static Identity read(Path folder) {
        try (InputStream certificate = Files.newInputStream(folder.resolve("tls.crt"));
                InputStream key = Files.newInputStream(folder.resolve("tls.key"))) {
            List<X509Certificate> chain = List.of(CertificateUtils.getX509Certificates(certificate));
            if (chain.isEmpty()) {
                throw new CertificateException("tls.crt has no certificate");
            }
            return new Identity(chain, CertificateUtils.getPrivateKey(key));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "tls.crt and tls.key (PKCS #8) of the credentials '" + folder.getFileName() + "' cannot be used: "
                            + e.getMessage(),
                    e);
        }
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        try {
            identity = read(folder);
        } catch (IllegalArgumentException e) {
            log.atWarn().addKeyValue("reason", e.getMessage()).log("the previous client certificate stays in use");
        }
        return List.of(keyTypes).contains(identity.key.getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, SSLEngine engine) {
        return chooseClientAlias(keyTypes, issuers, null);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return identity.chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return identity.key;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }
}
