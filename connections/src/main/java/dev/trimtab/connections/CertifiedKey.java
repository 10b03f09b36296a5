package dev.trimtab.connections;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.List;

/**
 * A private key with its certificate.
 *
 * @param chain the key's certificate first
 */
public record CertifiedKey(List<X509Certificate> chain, PrivateKey key) {
    public CertifiedKey {
        chain = List.copyOf(chain);
    }

    /**
     * Parses a certificate chain and its key.
     *
     * @throws CredentialsException if the files do not hold what they should, or do not belong together
     */
    public static CertifiedKey of(CredentialFile certificate, CredentialFile key) {
        List<X509Certificate> chain = Pem.certificates(certificate);
        PublicKey publicKey = chain.getFirst().getPublicKey();
        PrivateKey privateKey = Pem.privateKey(key, publicKey);
        if (!isPair(publicKey, privateKey)) {
            throw new CredentialsException("the key " + key + " is not that of the certificate " + certificate);
        }
        return new CertifiedKey(chain, privateKey);
    }

    /** As {@link #of}, for files that settings name. */
    public static CertifiedKey read(Path certificate, Path key) {
        return of(CredentialFile.read(certificate), CredentialFile.read(key));
    }

    /** As {@link #read}, and the certificate must be valid now. */
    public static CertifiedKey readValid(Path certificate, Path key) {
        CertifiedKey read = read(certificate, key);
        try {
            read.chain.getFirst().checkValidity();
            return read;
        } catch (CertificateExpiredException | CertificateNotYetValidException e) {
            String fault = e instanceof CertificateExpiredException ? " has expired: " : " is not valid yet: ";
            throw new CredentialsException("the certificate " + certificate + fault + e.getMessage());
        }
    }

    private static boolean isPair(PublicKey publicKey, PrivateKey privateKey) {
        if (publicKey instanceof RSAKey one && privateKey instanceof RSAKey other) {
            return one.getModulus().equals(other.getModulus());
        }
        try {
            Signature signature = Signature.getInstance(
                    switch (privateKey.getAlgorithm()) {
                        case "EC" -> "SHA256withECDSA";
                        case "DSA" -> "SHA256withDSA";
                        default -> privateKey.getAlgorithm();
                    });
            signature.initSign(privateKey);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            return signature.verify(signed);
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    /** The chain as Java's TLS takes it. */
    public X509Certificate[] certificates() {
        return chain.toArray(X509Certificate[]::new);
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return chain.getFirst().getSubjectX500Principal().toString();
    }
}
