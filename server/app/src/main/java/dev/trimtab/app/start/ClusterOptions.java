package dev.trimtab.app.start;

import dev.trimtab.connections.CredentialFile;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterSettings.Certificates;
import dev.trimtab.store.node.ClusterSettings.Client;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.node.NodeFile;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the settings that begin with {@code cluster-}. */
final class ClusterOptions {
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,55}");
    static final int JOIN_MAX = 16;

    private ClusterOptions() {}

    static Client client(ServerConfig.Settings settings) {
        return new Client(
                certificates(settings).orElseThrow(ClusterOptions::withoutTls),
                ownAddress(settings).map(text -> address("cluster-address", text)));
    }

    /** The file with the data key: that of {@code data-key}, or else the node file; null for the default. */
    static @Nullable String dataKey(ServerConfig.Settings settings) {
        String given = settings.optional("data-key");
        return given == null ? settings.file("cluster-file").map(Path::toString).orElse(null) : given;
    }

    private static Optional<NodeFile> nodeFile(ServerConfig.Settings settings) {
        return settings.file("cluster-file").map(path -> {
            var file = new NodeFile(CredentialFile.read(path).bytes());
            if (file.address().isEmpty()) {
                throw new StartException("setting cluster-file names " + path
                        + ", which is no whole node file; 'trimtab cluster issue' makes them");
            }
            return file;
        });
    }

    private static Optional<String> ownAddress(ServerConfig.Settings settings) {
        return Optional.ofNullable(settings.optional("cluster-address"))
                .or(() -> nodeFile(settings).flatMap(NodeFile::address));
    }

    private static StartException withoutTls() {
        return new StartException(
                "nodes of a cluster talk with mutual TLS: set cluster-file, or cluster-certificate, cluster-key and cluster-authorities");
    }

    private static Optional<Certificates> certificates(ServerConfig.Settings settings) {
        Optional<Path> certificate = settings.file("cluster-certificate");
        Optional<Path> key = settings.file("cluster-key");
        Optional<Path> authorities = settings.file("cluster-authorities");
        Optional<Path> all = nodeFile(settings).flatMap(_ -> settings.file("cluster-file"));
        if (certificate.isEmpty() && key.isEmpty() && authorities.isEmpty()) {
            return all.map(file -> new Certificates(file, file, file));
        }
        if (all.isPresent()) {
            throw new StartException(
                    "setting cluster-file replaces cluster-certificate, cluster-key and cluster-authorities; remove them");
        }
        if (certificate.isEmpty() || key.isEmpty() || authorities.isEmpty()) {
            throw new StartException(
                    "settings cluster-certificate, cluster-key and cluster-authorities go together; one is missing");
        }
        return Optional.of(new Certificates(certificate.get(), key.get(), authorities.get()));
    }

    /** Empty for a single node. */
    static Optional<ClusterSettings> read(ServerConfig.Settings settings) {
        Optional<Certificates> tls = certificates(settings);
        String given = ownAddress(settings).orElse(null);
        String listen = settings.optional("cluster-listen");
        String name = settings.optional("cluster-name");
        String join = Optional.ofNullable(settings.optional("cluster-join"))
                .or(() -> nodeFile(settings).flatMap(NodeFile::join))
                .orElse(null);
        int election = settings.number("cluster-election-timeout-ms", 300, 60_000, 750);
        int snapshot = settings.number("cluster-snapshot-kibibytes", 64, 1 << 20, 32 << 10);
        if (given == null) {
            if (tls.isPresent() || settings.hasAny("cluster-")) {
                throw new StartException(
                        "setting cluster-address is missing, and the other settings of a cluster need it");
            }
            return Optional.empty();
        }
        NodeAddress address = address("cluster-address", given);
        if (List.of("0.0.0.0", "[::]").contains(address.host())) {
            throw new StartException("setting cluster-address is '" + given
                    + "'; it must be where other nodes reach this one, and cluster-listen may be "
                    + address.bareHost());
        }
        return Optional.of(new ClusterSettings(
                address,
                listen == null ? address.bareHost() : listen,
                name(name),
                tls.orElseThrow(ClusterOptions::withoutTls),
                join == null ? List.of() : addresses(join),
                Duration.ofMillis(election),
                (long) snapshot << 10,
                ClusterSettings.VERSION));
    }

    private static List<NodeAddress> addresses(String text) {
        List<NodeAddress> all = Stream.of(text.split("\\s*,\\s*", -1))
                .map(one -> address("cluster-join", one))
                .toList();
        if (all.size() > JOIN_MAX) {
            throw new StartException("setting cluster-join has " + all.size() + " addresses; at most " + JOIN_MAX);
        }
        return all;
    }

    private static NodeAddress address(String key, String text) {
        try {
            return NodeAddress.parse(text);
        } catch (IllegalArgumentException e) {
            throw new StartException("setting " + key + " is wrong: " + e.getMessage(), e);
        }
    }

    static String name(@Nullable String given) {
        if (given == null) {
            return hostName().filter(NAME.asMatchPredicate()).orElse("node");
        }
        if (!NAME.matcher(given).matches()) {
            throw new StartException("setting cluster-name is '" + given
                    + "'; it must be 1 to 56 small letters, digits and dashes, and not begin with a dash");
        }
        return given;
    }

    private static Optional<String> hostName() {
        try {
            return Optional.of(InetAddress.getLocalHost()
                    .getHostName()
                    .toLowerCase(Locale.ROOT)
                    .split("\\.", 2)[0]);
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }
}
