package dev.trimtab.store.raft;

import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Where Trimtab departs from the defaults of Ratis, and why. */
final class RatisOptions {
    /** Of one entry, and of what is sent to a follower at a time. */
    static final SizeInBytes ENTRY_BYTES_MAX = SizeInBytes.valueOf("1MB");

    private static final int SEGMENT_BYTES_MAX = 8 << 20;
    private static final int BYTES_PER_KEPT_ENTRY = 4 << 10;

    /** Held, or its level would be forgotten. The gRPC inside Ratis logs past SLF4J. */
    private static final Logger TRANSPORT = Logger.getLogger("org.apache.ratis.thirdparty");

    static {
        TRANSPORT.setLevel(Level.SEVERE);
    }

    private RatisOptions() {}

    static RaftProperties properties(ClusterSettings cluster, DataFolder data) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(data.cluster().toAbsolutePath().toFile()));
        RaftConfigKeys.Rpc.setType(properties, new RatisTransport());
        GrpcConfigKeys.Server.setHost(properties, cluster.listen());
        GrpcConfigKeys.Server.setPort(properties, cluster.address().port());
        // One connection to each member: under load, heartbeats then cost no stream of their own.
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, false);
        timeouts(properties, cluster.electionTimeout());
        log(properties, segmentBytes(cluster));

        Log.setPurgePreservationLogNum(properties, keptEntries(cluster));
        return properties;
    }

    static long segmentBytes(ClusterSettings cluster) {
        return Math.min(SEGMENT_BYTES_MAX, cluster.snapshotBytes() / 4);
    }

    /** A member that is a little behind gets entries, not a snapshot with the whole history. */
    static long keptEntries(ClusterSettings cluster) {
        return cluster.snapshotBytes() / BYTES_PER_KEPT_ENTRY;
    }

    private static void timeouts(RaftProperties properties, Duration election) {
        Rpc.setTimeoutMin(properties, time(election));
        Rpc.setTimeoutMax(properties, time(election.multipliedBy(2)));
        Rpc.setRequestTimeout(properties, time(election.multipliedBy(4)));
        // A new member answers nothing while it installs a large snapshot.
        RaftServerConfigKeys.setStagingTimeout(properties, time(Duration.ofSeconds(60)));
        GrpcConfigKeys.Server.setInstallSnapshotRequestTimeout(properties, time(RatisAppender.CHUNK_TIMEOUT));
        // After a pause of a minute Ratis would close itself. Terms and the lease make that needless.
        RaftServerConfigKeys.setCloseThreshold(properties, time(Duration.ofDays(365)));
        // A leader that lost its majority would not stand for election for 10 s. Ratis also steps down after a pause of
        // the JVM that is this long, as it would for the answers that are missing then.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, time(election.multipliedBy(2)));
        // A member that returns would wait up to 5 s for the leader's next try.
        Log.Appender.setRetryPolicy(properties, "10ms,10, 200ms,1000000000");
        // Appends are never repeated under the same call id.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, time(Duration.ofSeconds(2)));
    }

    private static void log(RaftProperties properties, long segmentBytes) {
        Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(segmentBytes));
        Log.setSegmentCacheNumMax(properties, 1);
        Log.Appender.setBufferByteLimit(properties, ENTRY_BYTES_MAX);
        Log.setWriteBufferSize(properties, SizeInBytes.valueOf(2 * ENTRY_BYTES_MAX.getSize()));
        Log.Appender.setSnapshotChunkSizeMax(properties, ENTRY_BYTES_MAX);
        // Composed, one append that fails because a snapshot has overtaken it makes all later ones fail.
        Log.setAppendEntriesComposeEnabled(properties, false);
        // An entry for each advance of the commit index would double the fsyncs.
        Log.setLogMetadataEnabled(properties, false);
        // A member that is away must not fill the others' disks.
        Log.setPurgeUptoSnapshotIndex(properties, true);
        Log.setPurgeGap(properties, 1);
        Snapshot.setCreationGap(properties, 1);
    }

    static Parameters parameters(ClusterTls tls, Candidacy candidacy) {
        var parameters = new Parameters();
        parameters.put(RatisTransport.CANDIDACY, candidacy, Candidacy.class);
        GrpcConfigKeys.TLS.setConf(parameters, new GrpcTlsConfig(tls.keyManager(), tls.trustManager(), true));
        return parameters;
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
