package dev.trimtab.connections;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Parses certificates and private keys. Text around the blocks, and blocks of other kinds, are skipped. Source: RFC 7468. */
final class Pem {
    private static final Pattern BLOCK = Pattern.compile("-BEGIN ([A-Z0-9 ]++)-++([^-]*+)");
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte[] VERSION_0 = {0x02, 1, 0};

    private Pem() {}

    /** One or more. A file without such blocks may be DER or PKCS#7. */
    static List<X509Certificate> certificates(CredentialFile file) {
        List<X509Certificate> found = new ArrayList<>();
        try {
            var factory = CertificateFactory.getInstance("X.509");
            for (MatchResult block : blocks(file, "CERTIFICATE")) {
                found.add((X509Certificate)
                        factory.generateCertificate(new ByteArrayInputStream(decode(block.group(2)))));
            }
            if (found.isEmpty()) {
                factory.generateCertificates(new ByteArrayInputStream(file.bytes()))
                        .forEach(certificate -> found.add((X509Certificate) certificate));
            }
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw file.problem("has something other than certificates in PEM form");
        }
        if (found.isEmpty()) {
            throw file.problem("has no certificate");
        }
        return found;
    }

    /** The first key of a file, as PKCS#8, PKCS#1 or SEC1. PKCS#8 may lack the lines around it. */
    static PrivateKey privateKey(CredentialFile file, PublicKey certified) {
        List<MatchResult> blocks = blocks(file, "PRIVATE KEY");
        String label = blocks.isEmpty() ? "PRIVATE KEY" : blocks.getFirst().group(1);
        String body = blocks.isEmpty() ? ascii(file) : blocks.getFirst().group(2);
        if (label.startsWith("ENCRYPTED") || body.strip().equals("Proc")) { // "Proc-Type: 4,ENCRYPTED"
            throw file.problem("is encrypted; 'openssl pkey' writes the key without a passphrase");
        }
        try {
            byte[] pkcs8 = label.equals("PRIVATE KEY") ? decode(body) : pkcs8(decode(body), certified);
            return KeyFactory.getInstance(certified.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            throw file.problem("has no private key in PEM form for the certificate's " + certified.getAlgorithm());
        }
    }

    private static List<MatchResult> blocks(CredentialFile file, String kind) {
        return BLOCK.matcher(ascii(file))
                .results()
                .filter(block -> block.group(1).endsWith(kind))
                .toList();
    }

    private static String ascii(CredentialFile file) {
        return new String(file.bytes(), StandardCharsets.ISO_8859_1);
    }

    private static byte[] decode(String base64) {
        return Base64.getMimeDecoder().decode(base64);
    }

    /** PKCS#8 is the older form behind the algorithm's identifier (RFC 5208, 5), with which the public key begins too (RFC 5280, 4.1). */
    private static byte[] pkcs8(byte[] key, PublicKey certified) {
        byte[] info = certified.getEncoded();
        int start = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
        byte[] algorithm = Arrays.copyOfRange(info, start, start + 2 + (info[start + 1] & 0x7f));
        return der(SEQUENCE, VERSION_0, algorithm, der(OCTET_STRING, key));
    }

    private static byte[] der(int tag, byte[]... parts) {
        var content = new ByteArrayOutputStream();
        Arrays.stream(parts).forEach(content::writeBytes);
        int length = content.size();
        int lengthBytes = length < 0x80 ? 0 : Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
        return ByteBuffer.allocate(2 + lengthBytes + length)
                .put((byte) tag)
                .put((byte) (lengthBytes == 0 ? length : 0x80 | lengthBytes))
                .put(
                        ByteBuffer.allocate(Integer.BYTES).putInt(length).array(),
                        Integer.BYTES - lengthBytes,
                        lengthBytes)
                .put(content.toByteArray())
                .array();
    }
}
