package dev.trimtab.cluster;

import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.MemberStore;
import dev.trimtab.store.raft.RaftMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The periodic work of a node in any role. */
final class Maintenance {
    private static final Logger log = LoggerFactory.getLogger(Maintenance.class);

    private final LeaderPreference preference = new LeaderPreference(System::nanoTime);
    private final LocalNode node;
    private final NodeServices services;
    private final ClusterView view;
    private final Joining joining;
    private final LeaderCommands leader;
    private final NodeClient client;

    Maintenance(
            LocalNode node,
            NodeServices services,
            ClusterView view,
            Joining joining,
            LeaderCommands leader,
            NodeClient client) {
        this.node = node;
        this.services = services;
        this.view = view;
        this.joining = joining;
        this.leader = leader;
        this.client = client;
    }

    /** Takes a snapshot when the log has grown long. Not while it catches up: its checkpoints may be newer than its state then. */
    void compact() {
        node.member()
                .filter(member -> member.isSnapshotDue(node.settings().snapshotBytes()) && member.isUpToDate())
                .ifPresent(member -> member.compact().join());
    }

    void findLostTransactions() {
        node.member().ifPresent(RaftMember::findLostTransactions);
    }

    /** Joins, or finds out that it was removed. */
    void checkMembership() {
        try {
            if (node.isVoting()) {
                node.member().filter(member -> member.leader().isEmpty()).ifPresent(this::checkRemoved);
            } else {
                join();
            }
        } catch (IOException | ClusterException e) {
            if (node.noteProblem("it cannot join: " + e.getMessage())) {
                log.atWarn().addKeyValue("reason", e.getMessage()).log("this node cannot join the cluster");
            }
        }
    }

    private void join() throws IOException {
        NodeStatus self = view.self();
        if (self.role() == Role.JOINING && self.hasMember(self.name())) {
            node.markAdded(); // the leader's answer was lost
        } else {
            joining.joinBySetting();
        }
    }

    private void checkRemoved(RaftMember member) {
        boolean isRemoved =
                NodeClient.askAll(member.peers(), peer -> client.find(NodeAddress.parse(peer.address()))).stream()
                        .flatMap(Optional::stream)
                        .anyMatch(
                                other -> other.cluster().equals(member.cluster().toString())
                                        && other.role() == Role.LEADER
                                        && other.term() >= member.term()
                                        && !other.hasMember(member.name()));
        if (isRemoved) {
            log.atWarn().addKeyValue("member", member.name()).log("this node was removed from its cluster");
            services.whileClosed(node::markRemoved);
        }
    }

    /** On the leader: hands over if its disk is full or it lacks something, and sees an upgrade through. */
    void checkLeader() {
        MemberStore leading = services.leading().orElse(null);
        RaftMember member = node.member().orElse(null);
        if (leading == null || member == null) {
            return;
        }
        try {
            node.deleteSeed();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (member.isDiskFull()) {
            LeaderCommands.findSuccessor(view.status()).ifPresent(to -> leader.handOver(to, "its disk is nearly full"));
            return;
        }
        if (member.version() < node.settings().versionKnown()) {
            upgrade(leading, view.status());
        }
        if (!leading.isOver() && !leader.isBusy()) {
            preference
                    .successor(member.name(), member.term(), view::status)
                    .ifPresent(to -> leader.handOver(to, "it lacks a plugin or credentials"));
        }
    }

    /** An older member leads for as long as there is one, so that nothing is written that it cannot read. */
    private void upgrade(MemberStore leading, ClusterStatus status) {
        int known = node.settings().versionKnown();
        int ofAll = status.nodes().stream()
                .mapToInt(ClusterStatus.Node::version)
                .min()
                .orElse(0);
        if (ofAll > status.version()) {
            leading.raiseVersion(ofAll);
            log.atInfo().addKeyValue("version", ofAll).log("all members are upgraded; the cluster's version is raised");
        } else {
            LeaderCommands.findSuccessor(status)
                    .filter(other -> other.version() < known)
                    .ifPresent(to -> leader.handOver(to, "an older release leads during an upgrade"));
        }
    }
}
