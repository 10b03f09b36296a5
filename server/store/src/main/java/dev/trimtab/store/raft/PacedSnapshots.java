package dev.trimtab.store.raft;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * The gRPC transport of Ratis, with a bound on the heap that sending a snapshot takes. Public because Ratis makes it by its name.
 *
 * <p>Ratis keeps each chunk on the heap until its timeout has passed, answered or not, and sends chunks again and again to a member that is down.
 * So a snapshot goes only to a member that answers heartbeats, and no faster than a sixteenth of the heap per timeout.
 */
public final class PacedSnapshots implements RpcType {
    static final Duration CHUNK_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RETRY = Duration.ofMillis(200);
    private static final double BYTES_PER_NANO = Runtime.getRuntime().maxMemory() / 16.0 / CHUNK_TIMEOUT.toNanos();

    @Override
    public String name() {
        return PacedSnapshots.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new GrpcFactory(parameters) {
            @Override
            public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
                return new Appender(server, state, follower);
            }
        };
    }

    private static final class Appender extends GrpcLogAppender {
        Appender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            super(server, state, follower);
        }

        /** Without entries for a member that it has no stream to, Ratis would spin until the next heartbeat. */
        @Override
        public long getWaitTimeMs() {
            return hasAppendEntries() ? super.getWaitTimeMs() : getHeartbeatWaitTimeMs();
        }

        /** After an exception Ratis sends a heartbeat, and tries again. */
        @Override
        public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String id, SnapshotInfo snapshot) {
            if (getFollower().getLastRpcResponseTime().elapsedTimeMs()
                    > getServer().properties().maxRpcTimeoutMs()) {
                LockSupport.parkNanos(RETRY.toNanos());
                throw new IllegalStateException(getFollowerId() + " does not answer");
            }
            return Iterables.transform(super.newInstallSnapshotRequests(id, snapshot), chunk -> {
                ((RatisMachine) getServer().getStateMachine()).noteSending();
                LockSupport.parkNanos((long) (chunk.getSerializedSize() / BYTES_PER_NANO));
                return chunk;
            });
        }
    }
}
