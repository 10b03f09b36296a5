package dev.trimtab.cluster;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.trimtab.access.audit.AuditFilter;
import dev.trimtab.access.audit.AuditOffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A command to a node, from an operator or another node. Nodes of two releases exchange these as JSON, so commands and fields are only added.
 *
 * <p>Whoever has a certificate of the cluster may send all of them.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "command")
@JsonSubTypes({
    @JsonSubTypes.Type(value = NodeCommand.Describe.class, name = "describe"),
    @JsonSubTypes.Type(value = NodeCommand.Status.class, name = "status"),
    @JsonSubTypes.Type(value = NodeCommand.SupportBundle.class, name = "support-bundle"),
    @JsonSubTypes.Type(value = NodeCommand.Connect.class, name = "connect"),
    @JsonSubTypes.Type(value = NodeCommand.Serves.class, name = "serves"),
    @JsonSubTypes.Type(value = NodeCommand.LogEnd.class, name = "log-end"),
    @JsonSubTypes.Type(value = NodeCommand.Init.class, name = "init"),
    @JsonSubTypes.Type(value = NodeCommand.Join.class, name = "join"),
    @JsonSubTypes.Type(value = NodeCommand.Recover.class, name = "recover"),
    @JsonSubTypes.Type(value = NodeCommand.SearchAudit.class, name = "search-audit"),
    @JsonSubTypes.Type(value = NodeCommand.OfferAudit.class, name = "offer-audit"),
    @JsonSubTypes.Type(value = NodeCommand.ReadAudit.class, name = "read-audit"),
    @JsonSubTypes.Type(value = NodeCommand.Admit.class, name = "admit"),
    @JsonSubTypes.Type(value = NodeCommand.Add.class, name = "add"),
    @JsonSubTypes.Type(value = NodeCommand.Remove.class, name = "remove"),
    @JsonSubTypes.Type(value = NodeCommand.TransferLeader.class, name = "transfer-leader"),
    @JsonSubTypes.Type(value = NodeCommand.ResetPassword.class, name = "reset-password")
})
public sealed interface NodeCommand {
    /** Answered with the node's {@link dev.trimtab.cluster.status.NodeStatus}. */
    record Describe() implements NodeCommand {}

    /** Answered with the {@link dev.trimtab.cluster.status.ClusterStatus}, with or without a leader. */
    record Status() implements NodeCommand {}

    /** Answered with the bytes of a zip for a bug report, with or without a leader. */
    record SupportBundle() implements NodeCommand {}

    /** Has the member connect to all others, since it is about to stand for election. Answered with whether all have answered. */
    record Connect() implements NodeCommand {}

    /** Answered with whether this node leads, and its services run. It waits a moment for that. */
    record Serves() implements NodeCommand {}

    /** Answered with the position of the last entry in this node's log. */
    record LogEnd() implements NodeCommand {}

    /**
     * Creates a cluster with this node as its first member.
     *
     * @param password of {@code admin}, if the node has no users; null for a random one, which the answer shows
     */
    record Init(boolean ifMissing, @Nullable String password) implements NodeCommand {
        public Init(boolean ifMissing) {
            this(ifMissing, null);
        }

        @Override
        public String toString() {
            return "Init[" + ifMissing + "]";
        }
    }

    /** Makes this node a member of the cluster of another one. */
    record Join(String through) implements NodeCommand {}

    /** Makes this node the only member of a new cluster, after the majority is lost for good. */
    record Recover() implements NodeCommand {}

    /** Answered with {@link AuditFilter.Found}: this node's events, by their time. */
    record SearchAudit(AuditFilter filter) implements NodeCommand {}

    /** Answered with an {@link AuditOffer}, if this node is that member. */
    record OfferAudit(String member, boolean recent) implements NodeCommand {}

    /** Answered with an {@link AuditOffer.Piece}. */
    record ReadAudit(AuditOffer.Place place) implements NodeCommand {}

    /** A command for the leader. Another member passes it on. */
    sealed interface ForLeader extends NodeCommand {}

    /**
     * Asks whether a node may join. Answered with the cluster's id as the only line.
     *
     * @param process of the node that asks; the leader checks that it is this one that answers at the address
     * @param key the id of its data key
     */
    record Admit(String process, String address, String key, int version) implements ForLeader {}

    /** Adds a node that was admitted, once it has caught up. */
    record Add(String cluster, String name, String address) implements ForLeader {}

    record Remove(String member) implements ForLeader {}

    /** Makes another member the leader: the one that is named, or with an empty name any that is ready. */
    record TransferLeader(String member) implements ForLeader {}

    record ResetPassword(String user) implements ForLeader {}

    /** The answer to a command that changes something, as sentences for the operator. */
    record Done(List<String> lines) {
        public Done {
            lines = List.copyOf(lines);
        }

        public static Done saying(String line) {
            return new Done(List.of(line));
        }
    }
}
