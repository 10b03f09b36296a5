package dev.trimtab.store.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a node of a cluster.
 *
 * @param address where the other nodes reach this one; {@code cluster-address}
 * @param listen the address to bind; {@code cluster-listen}, default the host of {@code address}
 * @param name with which its member name begins; {@code cluster-name}, default the first label of the machine's name
 * @param tls what it shows to other nodes, and whom it trusts
 * @param join nodes through which it joins a cluster by itself; {@code cluster-join}, default none
 * @param electionTimeout least time that a follower waits for its leader; {@code cluster-election-timeout-ms}, default 750
 * @param snapshotBytes length of the log after which it takes a snapshot; {@code cluster-snapshot-kibibytes}, default 32 MiB
 * @param versionKnown the newest cluster version that it reads; {@link #VERSION} but in tests of upgrades
 */
public record ClusterSettings(
        NodeAddress address,
        String listen,
        String name,
        Certificates tls,
        List<NodeAddress> join,
        Duration electionTimeout,
        long snapshotBytes,
        int versionKnown) {
    /**
     * The newest cluster version of this release. A release raises it if it writes anything that the one before cannot apply: entries, snapshots,
     * records, or nodes of built-in models. See docs/how-to/upgrade.md.
     */
    public static final int VERSION = 7;

    /** The cluster version of the previous release. A leader writes nothing older, so an older member stops and asks for its upgrade. */
    public static final int PREVIOUS_VERSION = 6;

    /** PEM files; {@code cluster-certificate}, {@code cluster-key} and {@code cluster-authorities}. */
    public record Certificates(Path certificate, Path key, Path authorities) {}

    public ClusterSettings {
        join = List.copyOf(join);
    }

    /** What {@code trimtab cluster} needs, also where no node runs. */
    public record Client(Certificates tls, Optional<NodeAddress> node) {}

    public ClusterSettings withVersionKnown(int version) {
        return new ClusterSettings(address, listen, name, tls, join, electionTimeout, snapshotBytes, version);
    }
}
