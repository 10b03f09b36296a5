package dev.trimtab.store.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;

/**
 * Drops the connections to members that may be dead, and keeps a follower's others open. Used by one thread.
 *
 * <p>A machine that dies closes no socket. Ratis has no keepalive, so it would write to the old address until TCP gives up, after 15 minutes. A
 * new connection looks the name up again. See ADR 96.
 */
final class RatisConnections {
    private static final int ELECTION_TIMEOUTS_MAX = 8;

    /** Enough for a TLS handshake on a busy machine. */
    private static final Duration SILENCE_MIN = Duration.ofSeconds(6);

    /** A member answers nothing while it installs a large snapshot. */
    private static final Duration SILENCE_WITH_SNAPSHOT = Duration.ofSeconds(60);

    private final RaftServer.Division division;
    private final RatisMachine machine;
    private final Duration silenceMax;

    /** Holds the time since which each member's connection has had its chance to answer. */
    private final Map<RaftPeerId, Long> since = new HashMap<>();

    private State state = new State(0, Role.WITHOUT_LEADER);

    private enum Role {
        LEADER,
        FOLLOWER,
        WITHOUT_LEADER
    }

    /** The term is 0 without a leader: each election that fails has its own. */
    private record State(long term, Role role) {}

    RatisConnections(RaftServer.Division division, RatisMachine machine, Duration electionTimeout) {
        this.division = division;
        this.machine = machine;
        this.silenceMax = longer(SILENCE_MIN, electionTimeout.multipliedBy(ELECTION_TIMEOUTS_MAX));
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** On a leader, returns how long each follower has not answered. Elsewhere the map is empty. Thread-safe. */
    Map<RaftMember.Peer, Duration> silences() {
        Map<RaftMember.Peer, Duration> silences = new HashMap<>();
        for (ServerRpcProto follower :
                division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
            silences.put(
                    new RaftMember.Peer(
                            follower.getId().getId().toStringUtf8(),
                            follower.getId().getAddress()),
                    Duration.ofMillis(follower.getLastRpcElapsedTimeMs()));
        }
        return silences;
    }

    /** Replaces the connection to a member by a live one. Thread-safe. */
    boolean open(RaftPeerId peer) {
        drop(peer);
        return answers(peer);
    }

    /** Sends a pre-vote for term 0, which changes nothing. */
    private boolean answers(RaftPeerId peer) {
        var header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(division.getId().toByteString())
                .setReplyId(peer.toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder()
                        .setId(division.getMemberId().getGroupId().toByteString()));
        try {
            var _ = division.getRaftServer()
                    .getServerRpc()
                    .requestVote(RequestVoteRequestProto.newBuilder()
                            .setServerRequest(header)
                            .setPreVote(true)
                            .build());
            return true;
        } catch (IOException | StatusRuntimeException _) {
            return false;
        }
    }

    /** May take some seconds for each connection that is dropped. */
    void dropDead() {
        State now = stateNow();
        boolean isNew = !now.equals(state);
        state = now;
        if (isNew) {
            since.clear();
        }
        if (now.role() == Role.LEADER) {
            Duration limit = machine.hasSentWithin(SILENCE_WITH_SNAPSHOT)
                    ? longer(silenceMax, SILENCE_WITH_SNAPSHOT)
                    : silenceMax;
            silences().forEach((peer, silence) -> {
                if (silence.compareTo(limit) > 0) {
                    dropAtMostEvery(limit, RaftPeerId.valueOf(peer.name()), true);
                }
            });
        } else if (now.role() == Role.WITHOUT_LEADER) {
            others().forEach(peer -> dropAtMostEvery(silenceMax, peer, false));
        } else {
            others().forEach(this::keepOpen);
        }
    }

    /** A follower sends nothing until the next election, which would then wait for a handshake, in code that has never run. */
    private void keepOpen(RaftPeerId peer) {
        Long last = since.get(peer);
        if (last == null || System.nanoTime() - last > silenceMax.toNanos()) {
            since.put(peer, System.nanoTime());
            Thread.ofVirtual().name("trimtab-raft-ping").start(() -> {
                if (!answers(peer)) {
                    drop(peer);
                }
            });
        }
    }

    private State stateNow() {
        DivisionInfo info = division.getInfo();
        if (info.getLeaderId() == null) {
            return new State(0, Role.WITHOUT_LEADER);
        }
        return new State(info.getCurrentTerm(), info.isLeader() ? Role.LEADER : Role.FOLLOWER);
    }

    private List<RaftPeerId> others() {
        return division.getRaftConf().getAllPeers().stream()
                .map(RaftPeer::getId)
                .filter(peer -> !peer.equals(division.getId()))
                .toList();
    }

    private void dropAtMostEvery(Duration interval, RaftPeerId peer, boolean isDueAtFirst) {
        long now = System.nanoTime();
        Long last = since.putIfAbsent(peer, now);
        if (last == null ? isDueAtFirst : now - last > interval.toNanos()) {
            drop(peer);
            since.put(peer, System.nanoTime());
        }
    }

    private void drop(RaftPeerId peer) {
        division.getRaftServer().getServerRpc().handleException(peer, new IOException("no answer"), true);
    }
}
