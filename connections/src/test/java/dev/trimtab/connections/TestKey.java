package dev.trimtab.connections;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A key with a self-signed certificate for the loopback address. */
record TestKey(KeyPair pair, X509CertificateHolder holder) {

    static TestKey of(String algorithm) throws Exception {
        var generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("RSA")) {
            generator.initialize(1024); // the default size takes seconds
        }
        KeyPair pair = generator.generateKeyPair();
        var name = new X500Name("CN=" + algorithm);
        String signature = switch (algorithm) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> algorithm;
        };
        Instant now = Instant.now();
        return new TestKey(
                pair,
                new JcaX509v3CertificateBuilder(
                                name,
                                BigInteger.ONE,
                                Date.from(now.minusSeconds(60)),
                                Date.from(now.plusSeconds(86_400)),
                                name,
                                pair.getPublic())
                        .addExtension(
                                Extension.subjectAlternativeName,
                                false,
                                new GeneralNames(new GeneralName(GeneralName.iPAddress, "127.0.0.1")))
                        .build(new JcaContentSignerBuilder(signature).build(pair.getPrivate())));
    }

    String certificate() throws IOException {
        return pem(holder);
    }

    String pkcs8() throws IOException {
        return pem(new JcaPKCS8Generator(pair.getPrivate(), null));
    }

    /** PKCS#1 or SEC1. */
    String olderForm() throws IOException {
        return pem(pair.getPrivate());
    }

    CertifiedKey certified() throws IOException {
        return CertifiedKey.of(file("tls.crt", certificate()), file("tls.key", pkcs8()));
    }

    Tls trusted() throws IOException {
        return Tls.trusting(file("ca.crt", certificate()));
    }

    static CredentialFile file(String name, String text) {
        return new CredentialFile(name, text.getBytes(StandardCharsets.UTF_8));
    }

    static String pem(Object object) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        }
        return text.toString();
    }
}
