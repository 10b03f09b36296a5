package dev.trimtab.app.start;

import com.google.common.net.InetAddresses;
import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.NodeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** The CA of a cluster, which signs the certificates of its nodes. */
record ClusterCa(CertifiedKey own) {
    private static final Duration VALID = Duration.ofDays(3650);

    /** A node whose clock is behind must still connect, so that the status can name it. */
    private static final Duration BACKDATED = Duration.ofDays(1);

    /** Source: RFC 5280, appendix A. */
    private static final int COMMON_NAME_MAX = 64;

    /** A new one. Its name is unique, since two are trusted while one replaces the other. */
    static ClusterCa create() {
        var name = new X500Principal(
                "CN=trimtab-cluster-" + UUID.randomUUID().toString().substring(0, 8));
        try {
            KeyPair pair = newKey();
            X509v3CertificateBuilder builder = builder(
                            name, name, pair.getPublic(), Instant.now().plus(VALID))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
            return new ClusterCa(new CertifiedKey(List.of(sign(builder, pair.getPrivate())), pair.getPrivate()));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new StartException("no CA can be made: " + e.getMessage(), e);
        }
    }

    X509Certificate certificate() {
        return own.chain().getFirst();
    }

    /** A new key, with a certificate for this node's host alone. It ends no later than the CA's. */
    CertifiedKey issue(NodeAddress node, Duration valid) {
        String host = node.bareHost();
        String name = node.port() == NodeAddress.DEFAULT_PORT ? host : node.toString();
        var subject = new X500Principal("CN=" + name.substring(0, Math.min(name.length(), COMMON_NAME_MAX)));
        var alternative =
                new GeneralName(InetAddresses.isInetAddress(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
        KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
        Instant wanted = Instant.now().plus(valid);
        Instant last = certificate().getNotAfter().toInstant();
        try {
            KeyPair pair = newKey();
            X509v3CertificateBuilder builder = builder(
                            certificate().getSubjectX500Principal(),
                            subject,
                            pair.getPublic(),
                            wanted.isAfter(last) ? last : wanted)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternative));
            return new CertifiedKey(List.of(sign(builder, own.key())), pair.getPrivate());
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new StartException("no certificate can be made for " + node + ": " + e.getMessage(), e);
        }
    }

    private static KeyPair newKey() throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, PublicKey key, Instant end) {
        BigInteger serial = new BigInteger(127, new SecureRandom()).add(BigInteger.ONE);
        return new JcaX509v3CertificateBuilder(
                issuer, serial, Date.from(Instant.now().minus(BACKDATED)), Date.from(end), subject, key);
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        String algorithm = switch (key.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> throw new GeneralSecurityException("the CA's key must be EC or RSA");
        };
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder(algorithm).build(key)));
    }
}
