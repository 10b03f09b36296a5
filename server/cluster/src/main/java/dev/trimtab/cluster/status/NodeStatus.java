package dev.trimtab.cluster.status;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of a node. Nodes of two releases exchange it, so fields are only added.
 *
 * @param process tells this run of the node from every other
 * @param cluster the cluster's id; empty while it is waiting
 * @param name its member name; empty while it is waiting
 * @param term the Raft term
 * @param ready whether it is a member, knows the leader, and has applied the log
 * @param transaction the newest one that it has
 * @param version the newest cluster version that it knows
 * @param clusterVersion the version that the cluster writes
 * @param problem what keeps it from working; empty if nothing does
 * @param stall the {@link Stall#word}; null if it has none, and from a node of an earlier release
 * @param members as far as it knows
 * @param inventory null from a node of an earlier release
 */
public record NodeStatus(
        String process,
        String cluster,
        String name,
        String address,
        Role role,
        long term,
        boolean ready,
        long transaction,
        String release,
        int version,
        int clusterVersion,
        String problem,
        @Nullable String stall,
        List<Member> members,
        @Nullable Inventory inventory) {
    public NodeStatus {
        members = List.copyOf(members);
    }

    /** A member in the configuration of a cluster. */
    public record Member(String name, String address) {}

    public boolean has(Stall cause) {
        return cause.word().equals(stall);
    }

    public boolean hasMember(String member) {
        return members.stream().anyMatch(one -> one.name().equals(member));
    }
}
