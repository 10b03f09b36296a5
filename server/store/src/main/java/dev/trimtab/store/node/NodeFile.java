package dev.trimtab.store.node;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.connections.CredentialFile;
import dev.trimtab.connections.Tls;
import dev.trimtab.core.log.encryption.FileKeys;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The one file that a node needs to be in a cluster; {@code cluster-file}. It is PEM, so it also serves as the node's certificate and key file.
 * Source: ADR 95.
 */
public final class NodeFile {
    private static final String CA = "TRIMTAB CLUSTER CA";
    private static final String DATA_KEY = "TRIMTAB DATA KEY";

    private final String text;

    public NodeFile(byte[] content) {
        this.text = new String(content, StandardCharsets.ISO_8859_1);
    }

    /** The text of a new one. */
    public static String write(
            NodeAddress address,
            List<NodeAddress> join,
            CertifiedKey own,
            List<X509Certificate> trusted,
            FileKeys keys) {
        return "The node file of one member of a Trimtab cluster. It is secret. See docs/how-to/run-a-cluster.md.\n"
                + "address = " + address + "\n"
                + "join = " + join.stream().map(NodeAddress::toString).collect(Collectors.joining(", ")) + "\n"
                + pem(own)
                + blocks(CA, trusted)
                + keys.keys().stream().map(key -> block(DATA_KEY, key.bytes())).collect(Collectors.joining());
    }

    /** A certificate chain and its key, as PEM. */
    public static String pem(CertifiedKey own) {
        return blocks("CERTIFICATE", own.chain())
                + block("PRIVATE KEY", own.key().getEncoded());
    }

    private static String blocks(String label, List<X509Certificate> certificates) {
        var all = new StringBuilder();
        try {
            for (X509Certificate certificate : certificates) {
                all.append(block(label, certificate.getEncoded()));
            }
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException("a certificate cannot be encoded", e);
        }
        return all.toString();
    }

    private static String block(String label, byte[] bytes) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /**
     * Trusts the CAs of a node file, or all certificates of any other file.
     *
     * @throws dev.trimtab.connections.CredentialsException if it has none
     */
    public static Tls trusting(Path path) {
        CredentialFile file = CredentialFile.read(path);
        var node = new NodeFile(file.bytes());
        String authorities = node.bodies(CA).stream()
                .map(body -> "-----BEGIN CERTIFICATE-----\n" + body + "\n-----END CERTIFICATE-----\n")
                .collect(Collectors.joining());
        return Tls.trusting(
                authorities.isEmpty()
                        ? file
                        : new CredentialFile(path.toString(), authorities.getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** The node's address; empty if this is no node file, or only the beginning of one. */
    public Optional<String> address() {
        return field("address").filter(_ -> !bodies(CA).isEmpty() && !dataKeys().isEmpty());
    }

    /** The addresses of other nodes, with commas. */
    public Optional<String> join() {
        return field("join");
    }

    /** Those of a key file, in Base64. */
    public List<String> dataKeys() {
        return bodies(DATA_KEY);
    }

    private Optional<String> field(String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + " = "))
                .map(line -> line.substring(line.indexOf('=') + 1).strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private List<String> bodies(String label) {
        return Pattern.compile("-BEGIN " + label + "-++([^-]*+)-++END")
                .matcher(text)
                .results()
                .map(block -> block.group(1).strip())
                .toList();
    }
}
