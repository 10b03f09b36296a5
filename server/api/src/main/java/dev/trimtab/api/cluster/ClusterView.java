package dev.trimtab.api.cluster;

import dev.trimtab.api.audit.AuditFilter;
import dev.trimtab.api.audit.AuditLog;
import dev.trimtab.api.audit.AuditMerge;
import dev.trimtab.api.cluster.status.Answer;
import dev.trimtab.api.cluster.status.ClusterStatus;
import dev.trimtab.api.cluster.status.Inventory;
import dev.trimtab.api.cluster.status.NodeStatus;
import dev.trimtab.core.audit.AuditQuery;
import dev.trimtab.store.node.NodeAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the members how they are, and for their audit events. It needs no leader. Thread-safe. */
public final class ClusterView {
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(20);

    private final LocalNode node;
    private final NodeServices services;
    private final Routing routing;
    private final NodeClient client;
    private final Supplier<Inventory> inventory;

    public ClusterView(
            LocalNode node, NodeServices services, Routing routing, NodeClient client, Supplier<Inventory> inventory) {
        this.node = node;
        this.services = services;
        this.routing = routing;
        this.client = client;
        this.inventory = inventory;
    }

    public NodeStatus self() {
        return node.describe(routing.isReady(), services.problem(), inventory.get());
    }

    public ClusterStatus status() {
        long asked = System.currentTimeMillis();
        NodeStatus self = self();
        var own = new Answer(self, asked, System.currentTimeMillis());
        if (!self.hasMember(self.name())) {
            return ClusterStatus.of(self, List.of(own.among(List.of(own))));
        }
        List<Reply> replies = NodeClient.askAll(
                self.members(),
                member -> member.name().equals(self.name()) ? new Reply(member, own, "") : ask(member, self));
        List<Answer> answers =
                replies.stream().map(Reply::answer).filter(Objects::nonNull).toList();
        return ClusterStatus.of(
                self, replies.stream().map(reply -> reply.among(answers)).toList());
    }

    /** A member's answer, or why there is none. */
    private record Reply(NodeStatus.Member member, @Nullable Answer answer, String problem) {
        ClusterStatus.Node among(List<Answer> all) {
            return answer == null ? ClusterStatus.Node.unreachable(member, problem) : answer.among(all);
        }
    }

    private Reply ask(NodeStatus.Member member, NodeStatus self) {
        try {
            long asked = System.currentTimeMillis();
            NodeStatus answer = client.describe(NodeAddress.parse(member.address()));
            if (answer.cluster().isEmpty()) {
                return new Reply(member, null, "a node with an empty data folder has its address");
            }
            if (!answer.cluster().equals(self.cluster())) {
                return new Reply(member, null, "a node of another cluster has its address");
            }
            return answer.name().equals(member.name())
                    ? new Reply(member, new Answer(answer, asked, System.currentTimeMillis()), "")
                    : new Reply(member, null, "member " + answer.name() + " has its address");
        } catch (ClusterException e) {
            return new Reply(member, null, String.valueOf(e.getMessage()));
        }
    }

    /** The newest events of all members together, each with the name of its node. */
    public AuditLog.Page searchAudit(AuditQuery query) {
        var command = new NodeCommand.SearchAudit(AuditFilter.of(query));
        List<NodeStatus.Member> members = self().members();
        return AuditMerge.of(query.limit(), NodeClient.askAll(members, member -> {
            try {
                var address = NodeAddress.parse(member.address());
                return client.send(address, command, AuditFilter.Found.class, SEARCH_TIMEOUT)
                        .of(member.name());
            } catch (ClusterException _) {
                return AuditMerge.Part.unreachable(member.name());
            }
        }));
    }
}
