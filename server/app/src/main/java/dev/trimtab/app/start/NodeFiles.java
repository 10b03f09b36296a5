package dev.trimtab.app.start;

import dev.trimtab.connections.CertifiedKey;
import dev.trimtab.core.log.encryption.FileKeys;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.node.NodeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * {@code trimtab cluster issue}: writes a {@link NodeFile} for each node, and makes the data key and the CA if they are missing. It overwrites
 * nothing.
 *
 * @param nodes 1 to 16
 * @param ca the file with the CA's certificate and key
 * @param trusted a file with further CA certificates that the nodes trust
 * @param folder for the node files
 * @param days how long the certificates are valid, 1 to 3,650
 * @param hasNewKey whether the files get a new key before those of the present key file
 * @param keysOf further key files or node files, whose keys go behind the new one
 */
public record NodeFiles(
        List<NodeAddress> nodes,
        Path ca,
        Optional<Path> trusted,
        Path folder,
        int days,
        boolean hasNewKey,
        List<Path> keysOf) {
    private static final int DAYS_MAX = 3650;

    public NodeFiles {
        nodes = nodes.stream().distinct().toList();
        if (nodes.isEmpty() || nodes.size() > ClusterOptions.JOIN_MAX) {
            throw new StartException("name 1 to " + ClusterOptions.JOIN_MAX + " nodes");
        }
        if (!hasNewKey && !keysOf.isEmpty()) {
            throw new StartException("--keys-of needs --new-key");
        }
        if (days < 1 || days > DAYS_MAX) {
            throw new StartException("--days is " + days + "; it must be 1 to " + DAYS_MAX);
        }
    }

    /** Writes the files, with the data key of {@code config}. Throws {@link StartException} if it cannot. */
    public void write(ServerConfig config, Consumer<String> say) throws IOException {
        nodes.forEach(node -> requireMissing(fileOf(node), "name another folder with --into"));
        List<X509Certificate> others =
                trusted.map(file -> NodeFile.trusting(file).trusted()).orElse(List.of());
        if (Files.notExists(ca) && config.cluster().isPresent()) {
            throw new StartException("there is no " + ca + ", and the other nodes would not trust a new CA:"
                    + " name the cluster's with --ca");
        }
        Optional<ClusterCa> existing = Files.notExists(ca) ? Optional.empty() : Optional.of(readCa());
        FileKeys dataKey = dataKey(config, say);
        if (hasNewKey) {
            config.dataKey().requireOpens(config.data());
            dataKey = config.dataKey().withNewKey(keysOf);
            say.accept("the files have the new key " + dataKey.id() + " too; keep a copy of one elsewhere");
            say.accept(
                    "each run makes another key, and the cluster switches when all members have the same: give every node a file of this run");
        }
        if (existing.isEmpty()) {
            createCa(ca, say);
        }
        ClusterCa signer = existing.orElseGet(this::readCa);
        List<X509Certificate> authorities = Stream.concat(Stream.of(signer.certificate()), others.stream())
                .distinct()
                .toList();
        for (NodeAddress node : nodes) {
            CertifiedKey own = signer.issue(node, Duration.ofDays(days));
            create(fileOf(node), NodeFile.write(node, join(node, config), own, authorities, dataKey));
            say.accept(fileOf(node) + " is for " + node + " alone, until "
                    + own.chain().getFirst().getNotAfter().toInstant());
        }
    }

    /** {@code trimtab cluster new-ca}: writes a new CA into a file that does not exist. */
    public static void createCa(Path file, Consumer<String> say) throws IOException {
        requireMissing(file, "name another file");
        create(file, NodeFile.pem(ClusterCa.create().own()));
        say.accept(
                file + " is a new CA; no node needs it, and whoever has it administers the cluster: keep it elsewhere");
    }

    private ClusterCa readCa() {
        var read = new ClusterCa(CertifiedKey.readValid(ca, ca));
        if (read.certificate().getBasicConstraints() < 0) {
            throw new StartException("the certificate in " + ca + " is not that of a CA");
        }
        return read;
    }

    /** A new key is made only where there is no data that needs the old one. */
    private static FileKeys dataKey(ServerConfig config, Consumer<String> say) throws IOException {
        DataKeyFile file = config.dataKey();
        if (Files.notExists(file.path()) && config.cluster().isEmpty() && isEmpty(config.data())) {
            var _ = file.readOrMake();
            say.accept(file.advice());
        } else {
            var _ = file.read();
            say.accept("the data key is that of " + file.path());
        }
        return file.read();
    }

    private static boolean isEmpty(Path data) throws IOException {
        if (Files.notExists(data)) {
            return true;
        }
        try (Stream<Path> files = Files.list(data)) {
            return files.allMatch(file -> file.endsWith("lost+found"));
        }
    }

    /** The other nodes: those that are named now, and those that the settings know. */
    private List<NodeAddress> join(NodeAddress node, ServerConfig config) {
        List<NodeAddress> all = new ArrayList<>(nodes);
        config.cluster().map(ClusterSettings::address).ifPresent(all::add);
        config.cluster().map(ClusterSettings::join).ifPresent(all::addAll);
        return all.stream()
                .distinct()
                .filter(other -> !other.equals(node))
                .limit(ClusterOptions.JOIN_MAX)
                .toList();
    }

    private Path fileOf(NodeAddress node) {
        String port = node.port() == NodeAddress.DEFAULT_PORT ? "" : "_" + node.port();
        return folder.resolve(node.bareHost().replace(':', '_') + port + ".pem");
    }

    private static void requireMissing(Path file, String advice) {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new StartException(file + " exists already, and nothing was written: " + advice);
        }
    }

    private static void create(Path file, String text) throws IOException {
        try {
            new PrivateFile(file).create(text.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new IOException(file + " cannot be written: " + e, e);
        }
    }
}
