package dev.trimtab.store.tls;

import dev.trimtab.core.start.StartException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * What a server proves itself with, from PEM files.
 *
 * @param chain its certificate first
 * @param key of that certificate
 */
public record PemTls(List<X509Certificate> chain, PrivateKey key) {
    private static final List<String> ALGORITHMS = List.of("RSA", "EC", "Ed25519");
    private static final char[] NO_PASSWORD = new char[0];

    public PemTls {
        chain = List.copyOf(chain);
    }

    /**
     * Reads the files.
     *
     * @throws StartException in one sentence, when they do not hold what they should, or do not belong together
     */
    public static PemTls read(Path certificate, Path key) {
        try {
            var tls = new PemTls(chain(Files.readAllBytes(certificate)), key(Files.readString(key)));
            requireValid(certificate, tls.chain());
            if (!belong(tls.chain().getFirst().getPublicKey(), tls.key())) {
                throw new StartException("the key " + key + " is not that of the certificate " + certificate);
            }
            return tls;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new StartException(
                    "certificate " + certificate + " and key " + key + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** The same for those who take a context. */
    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(), null, null);
            return context;
        } catch (IOException | GeneralSecurityException e) {
            throw new StartException("the certificate and its key cannot be used: " + e.getMessage(), e);
        }
    }

    public KeyManager[] keyManagers() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, NO_PASSWORD);
        store.setKeyEntry("server", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, NO_PASSWORD);
        return keys.getKeyManagers();
    }

    private static List<X509Certificate> chain(byte[] pem) throws GeneralSecurityException {
        return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem)).stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    private static void requireValid(Path file, List<X509Certificate> chain) {
        if (chain.isEmpty()) {
            throw new StartException("the file " + file + " has no certificate");
        }
        try {
            chain.getFirst().checkValidity();
        } catch (CertificateExpiredException e) {
            throw new StartException("the certificate " + file + " has expired: " + e.getMessage(), e);
        } catch (CertificateNotYetValidException e) {
            throw new StartException("the certificate " + file + " is not valid yet: " + e.getMessage(), e);
        }
    }

    /** Signs something with one and verifies it with the other. */
    private static boolean belong(PublicKey publicKey, PrivateKey privateKey) throws GeneralSecurityException {
        if (!publicKey.getAlgorithm().equals(privateKey.getAlgorithm())) {
            return false;
        }
        String algorithm = switch (privateKey.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> privateKey.getAlgorithm();
        };
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(privateKey);
        byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        return signature.verify(signed);
    }

    /** PKCS#8 does not tell Java's key factories apart, so each is tried. */
    private static PrivateKey key(String pem) throws GeneralSecurityException {
        String base64 = pem.replaceAll("-----(BEGIN|END) PRIVATE KEY-----", "").replaceAll("\\s", "");
        var encoded = new PKCS8EncodedKeySpec(Base64.getDecoder().decode(base64.getBytes(StandardCharsets.US_ASCII)));
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException _) {
                // Not of this algorithm.
            }
        }
        throw new InvalidKeySpecException("the key is not a PKCS#8 key of " + ALGORITHMS);
    }
}
