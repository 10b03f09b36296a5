package dev.trimtab.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.RaftMember;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a leader does before it stops: it hands over, and stays until another member serves. Until then its vote keeps the majority from
 * resting on every other member, and it forwards the requests that have waited at its ports. Source: ADR 150.
 */
record OrderlyStop(RaftMember member, Routing routing, NodeClient client, LeaderCommands commands) {
    private static final Logger log = LoggerFactory.getLogger(OrderlyStop.class);

    /** A third of the time that the chart and systemd give a node to stop. */
    private static final Duration STAY_MAX = Duration.ofSeconds(30);

    private static final Duration POLL = Duration.ofMillis(50);

    void handOver(ClusterView view) {
        ClusterStatus status = view.status();
        ClusterStatus.Node successor = LeaderCommands.findSuccessor(status).orElse(null);
        if (successor == null) {
            return;
        }
        if (!transfer(successor) && routing.current() instanceof Routing.Local) { // writes have not paused yet
            var _ = LeaderCommands.findSuccessor(view.status()).map(this::transfer);
        }
        long others = status.nodes().stream()
                .filter(node -> node.ready() && !node.name().equals(member.name()))
                .count();
        if (others >= ClusterStatus.majorityOf(status.nodes().size())) {
            awaitServing(NodeAddress.parse(successor.address()));
        }
    }

    private boolean transfer(ClusterStatus.Node successor) {
        try {
            commands.handOver(successor, "it stops");
            return true;
        } catch (ClusterException e) {
            log.atWarn().addKeyValue("reason", e.getMessage()).log("the transfer has failed");
            return false;
        }
    }

    private void awaitServing(NodeAddress successor) {
        long deadline = System.nanoTime() + STAY_MAX.toNanos();
        member.stepDown(); // it still leads if the transfer has failed
        while (!isSettled(routing.current() instanceof Routing.Remote(NodeAddress leader) ? leader : successor)) {
            if (System.nanoTime() - deadline > 0) {
                log.atWarn().log("the leader stops without a successor");
                return;
            }
            Uninterruptibles.sleepUninterruptibly(POLL);
            member.stepDown(); // each call keeps it out of the elections for a while
        }
    }

    /** There is nothing to wait for at a node that has stopped too, or whose release does not know the question. */
    private boolean isSettled(NodeAddress leader) {
        try {
            return client.send(leader, new NodeCommand.Serves(), Boolean.class, NodeClient.QUICK);
        } catch (ClusterException e) {
            return !e.isTimeout();
        }
    }
}
