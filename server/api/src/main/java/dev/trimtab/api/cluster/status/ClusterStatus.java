package dev.trimtab.api.cluster.status;

import java.util.Comparator;
import java.util.List;

/**
 * How a cluster is.
 *
 * @param cluster its id; empty for a single node, and for a node that is waiting
 * @param leader its name; empty if there is none
 * @param version in which it writes
 * @param quorum how many members a majority is
 * @param mayFail how many more members may fail before the cluster stops
 * @param nodes by name
 */
public record ClusterStatus(String cluster, String leader, int version, int quorum, int mayFail, List<Node> nodes) {
    /** Of a server that is no node of a cluster. */
    public static final ClusterStatus SINGLE_NODE = new ClusterStatus("", "", 0, 1, 0, List.of());

    public ClusterStatus {
        nodes = List.copyOf(nodes);
    }

    /** One member; see {@link NodeStatus}. */
    public record Node(
            String name,
            String address,
            Role role,
            boolean ready,
            long term,
            long transaction,
            String release,
            int version,
            String problem) {
        public static Node of(NodeStatus node) {
            return new Node(
                    node.name(),
                    node.address(),
                    node.role(),
                    node.ready(),
                    node.term(),
                    node.transaction(),
                    node.release(),
                    node.version(),
                    node.problem());
        }

        public static Node unreachable(NodeStatus.Member member, String why) {
            return new Node(member.name(), member.address(), Role.UNREACHABLE, false, 0, 0, "", 0, why);
        }
    }

    /** What follows from the answers of the members that {@code asked} knows. */
    public static ClusterStatus of(NodeStatus asked, List<Node> nodes) {
        String leader = nodes.stream()
                .filter(node -> node.role() == Role.LEADER)
                .max(Comparator.comparingLong(Node::term))
                .map(Node::name)
                .orElse("");
        int quorum = majorityOf(nodes.size());
        int ready = (int) nodes.stream().filter(Node::ready).count();
        return new ClusterStatus(
                asked.cluster(), leader, asked.clusterVersion(), quorum, Math.max(0, ready - quorum), nodes);
    }

    public static int majorityOf(int members) {
        return members / 2 + 1;
    }

    /** The members that answer, ready or not. */
    public List<Node> reachable() {
        return nodes.stream().filter(node -> node.role() != Role.UNREACHABLE).toList();
    }
}
