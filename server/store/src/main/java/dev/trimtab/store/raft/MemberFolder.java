package dev.trimtab.store.raft;

import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * The data folder of a cluster node, and the ways in which it becomes a member's. Not thread-safe.
 *
 * <p>Each way ends with writing the {@link Membership}, which is atomic. A crash before that leaves the folder as it was.
 */
public final class MemberFolder implements AutoCloseable {
    private static final int SUFFIX_BYTES = 3;

    private final ClusterSettings cluster;
    private final RaftSettings settings;
    private final DataFolder data;
    private final SecureRandom random = new SecureRandom();

    private MemberFolder(ClusterSettings cluster, RaftSettings settings, DataFolder data) {
        this.cluster = cluster;
        this.settings = settings;
        this.data = data;
    }

    /** Locks the folder; throws {@link StartException} as {@link RaftConfigStore#open} does. */
    public static MemberFolder open(ClusterSettings cluster, RaftSettings settings) {
        return new MemberFolder(cluster, settings, DataFolder.open(settings.dataFolder(), settings.key()));
    }

    /** Id of the key that wraps its keyring. */
    public String keyId() {
        return data.keyring().wrapper().id();
    }

    /** Empty while it belongs to no cluster. */
    public Optional<Membership> membership() throws IOException {
        return Membership.read(data);
    }

    /** Whether it has the data of a single node, or a restored backup. Such a node can create a cluster, but cannot join one. */
    public boolean hasOwnData() throws IOException {
        return data.hasSingleNodeData();
    }

    /** Makes it the first member of a new cluster, with all that it has as a single node. */
    public Membership createCluster() throws IOException {
        Membership first = newMembership(UUID.randomUUID(), true);
        if (hasOwnData()) {
            try (var log = AtomixLog.open(settings, data, new DiskSpace(data.raft(), settings.bounds()))) {
                stateOf(log.replica()).writeSeed(log.generation(), first.seed(data));
            }
        } else {
            stateOf(Replica.open(data, settings)).writeSeed(0, first.seed(data));
        }
        first.write(data);
        return first;
    }

    /** Makes it a member that the cluster has yet to add. */
    public Membership join(UUID id) throws IOException {
        Membership joining = newMembership(id, false);
        joining.write(data);
        return joining;
    }

    /** Notes that the cluster has added it. */
    public Membership markAdded(Membership joining) throws IOException {
        var added = new Membership(joining.cluster(), joining.name(), joining.address(), true);
        added.write(data);
        return added;
    }

    /**
     * Makes a member that does not run the only one of a new cluster. Its whole log is applied: an entry that it does not know to be committed may
     * have been acknowledged.
     */
    public Membership recover(Membership old) throws IOException {
        Membership first = newMembership(UUID.randomUUID(), true);
        ClusterReplica state = stateOf(Replica.open(data, settings));
        try {
            TermIndex snapshot = new Snapshots(data, old, state)
                    .load()
                    .orElseThrow(() -> new IOException("this node has not received the cluster's data"));
            new RatisLogFiles(old, data).forEachAfter(snapshot.getIndex(), entry -> {
                if (entry.hasStateMachineLogEntry()) {
                    var _ = RatisMachine.apply(state, entry);
                }
            });
            // As after a restore, clients and backends may have seen numbers, terms and changes that this node has not.
            state.replica().jump();
            state.writeSeed(random.nextLong(1, Long.MAX_VALUE), first.seed(data));
        } finally {
            state.replica().close();
        }
        first.write(data);
        return first;
    }

    private ClusterReplica stateOf(Replica replica) {
        return new ClusterReplica(replica, cluster.versionKnown());
    }

    private Membership newMembership(UUID id, boolean isAdded) {
        byte[] suffix = new byte[SUFFIX_BYTES];
        random.nextBytes(suffix);
        String name = cluster.name() + "-" + HexFormat.of().formatHex(suffix);
        return new Membership(id, name, cluster.address().toString(), isAdded);
    }

    /** Starts the member. */
    public RaftMember start(Membership membership, ClusterTls tls) throws IOException {
        deleteEarlierLogs(membership);
        return new RaftMember(cluster, tls, settings, data, membership);
    }

    /** The seed has all that the log of a single node or of an earlier cluster had. */
    private void deleteEarlierLogs(Membership membership) throws IOException {
        for (Path file : DurableFiles.list(data.raft())) {
            DurableFiles.delete(file);
        }
        DurableFiles.delete(data.origin().file());
        for (Path file : DurableFiles.list(data.cluster())) {
            String name = file.getFileName().toString();
            if (!name.startsWith(membership.cluster().toString()) && !name.equals(Membership.FILE)) {
                DurableFiles.delete(file);
            }
        }
    }

    /** Deletes the seed of the first member; called when it has led, so that its log has a configuration. */
    public void deleteSeed(Membership membership) throws IOException {
        Files.deleteIfExists(membership.seed(data));
    }

    @Override
    public void close() {
        data.close();
    }
}
