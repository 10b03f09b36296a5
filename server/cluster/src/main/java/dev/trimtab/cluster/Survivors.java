package dev.trimtab.cluster;

import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.LogPosition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Checks that a recovery at this node loses nothing that another running node has. */
record Survivors(NodeClient client, ClusterStatus status) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The members' transactions do not tell whose log is the newest: one that has restarted shows only those of its snapshot. */
    void requireNoneNewerThan(LogPosition own) {
        NodeClient.askAll(silent(), this::objection).stream()
                .filter(objection -> !objection.isEmpty())
                .findFirst()
                .ifPresent(objection -> {
                    throw new ClusterException(objection);
                });
        status.reachable().stream()
                .map(survivor -> Map.entry(survivor, logEndOf(survivor)))
                .filter(other -> other.getValue().compareTo(own) > 0)
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .ifPresent(newest -> {
                    throw new ClusterException("member " + newest.name() + " has a newer log than this one: recover at "
                            + newest.address());
                });
    }

    /** The members that have not answered, so that their logs are not compared. */
    List<ClusterStatus.Node> silent() {
        return status.nodes().stream()
                .filter(node -> node.role() == Role.UNREACHABLE)
                .toList();
    }

    /** Why a silent member does not count as lost; empty if it does. A dead machine and a frozen process both time out, but only one accepts. */
    private String objection(ClusterStatus.Node member) {
        NodeAddress address = NodeAddress.parse(member.address());
        if (!accepts(address)) {
            return "";
        }
        try {
            NodeStatus there = client.describe(address);
            if (there.name().equals(member.name())) {
                return "member " + member.name() + " answers again: repeat the command";
            }
            return there.cluster().isEmpty() || there.cluster().equals(status.cluster())
                    ? ""
                    : "the node at " + address + " is in another cluster. If it has been recovered, stop this node,"
                            + " empty its data folder, and let it join there. Otherwise stop that node first";
        } catch (ClusterException e) {
            return e.isTimeout() ? doubt(member, e) : "";
        }
    }

    private static boolean accepts(NodeAddress node) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(node.host(), node.httpPort()), (int) NodeClient.QUICK.toMillis());
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private LogPosition logEndOf(ClusterStatus.Node member) {
        try {
            return client.send(
                    NodeAddress.parse(member.address()), new NodeCommand.LogEnd(), LogPosition.class, TIMEOUT);
        } catch (ClusterException e) {
            throw new ClusterException(doubt(member, e));
        }
    }

    private static String doubt(ClusterStatus.Node member, ClusterException cause) {
        return "member " + member.name() + " runs and may have a newer log, but it cannot be compared ("
                + cause.getMessage() + "): restart or upgrade it, or stop it to recover without its changes";
    }
}
