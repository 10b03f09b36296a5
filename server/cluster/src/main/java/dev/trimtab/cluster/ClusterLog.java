package dev.trimtab.cluster;

import dev.trimtab.store.raft.RaftMember;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line for each change of the leader, and on the leader for each member that stops or begins to answer. Used by one thread. */
final class ClusterLog {
    private static final Logger log = LoggerFactory.getLogger(ClusterLog.class);

    private final Duration electionTimeout;
    private final Duration silenceMax;
    private final Set<String> lost = new HashSet<>();
    private String leader = "";
    private String former = "";
    private long seen = System.nanoTime();
    private long term;
    private long termBegan = System.nanoTime();

    /** A member is out of reach when a follower would have stood for election. */
    ClusterLog(Duration electionTimeout) {
        this.electionTimeout = electionTimeout;
        this.silenceMax = electionTimeout.multipliedBy(2);
    }

    void check(RaftMember member) {
        long termNow = member.term();
        String leaderNow = member.leader().map(RaftMember.Peer::name).orElse("");
        if (termNow != member.term()) {
            return;
        }
        checkLeader(leaderNow, termNow);
        if (leaderNow.equals(member.name())) {
            if (System.nanoTime() - termBegan > silenceMax.toNanos()) { // before that, silence says nothing
                checkReach(member.peers(), member.silences());
            }
        } else if (!leaderNow.isEmpty()) {
            lost.clear(); // the leader reports them
        }
    }

    /** The short gap of an election that succeeds has no line of its own. */
    private void checkLeader(String leaderNow, long termNow) {
        long now = System.nanoTime();
        if (leaderNow.isEmpty()) {
            if (!leader.isEmpty() && now - seen > electionTimeout.toNanos()) {
                log.atWarn()
                        .addKeyValue("member", leader)
                        .addKeyValue("term", term)
                        .log("the cluster has lost its leader");
                leader = "";
            }
            return;
        }
        seen = now;
        if (!leaderNow.equals(leader) || termNow != term) {
            log.atInfo()
                    .addKeyValue("member", leaderNow)
                    .addKeyValue("term", termNow)
                    .addKeyValue("former", former)
                    .log("the cluster has a new leader");
            termBegan = now;
            leader = leaderNow;
            former = leaderNow;
            term = termNow;
        }
    }

    private void checkReach(List<RaftMember.Peer> members, Map<RaftMember.Peer, Duration> silences) {
        lost.retainAll(members.stream().map(RaftMember.Peer::name).toList());
        for (RaftMember.Peer peer : members) {
            Duration silence = silences.get(peer);
            boolean isLost = silence != null && silence.compareTo(silenceMax) > 0;
            if (isLost && lost.add(peer.name())) {
                log.atWarn()
                        .addKeyValue("member", peer.name())
                        .addKeyValue("address", peer.address())
                        .log("a member does not answer");
            } else if (silence != null && !isLost && lost.remove(peer.name())) {
                log.atInfo()
                        .addKeyValue("member", peer.name())
                        .addKeyValue("address", peer.address())
                        .log("a member answers again");
            }
        }
    }
}
