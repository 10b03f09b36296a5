package dev.trimtab.api.cluster;

import dev.trimtab.api.audit.AuditFilter;
import dev.trimtab.api.audit.AuditLog;
import dev.trimtab.api.audit.AuditMerge;
import dev.trimtab.api.cluster.status.ClusterStatus;
import dev.trimtab.api.cluster.status.NodeStatus;
import dev.trimtab.core.audit.AuditQuery;
import dev.trimtab.store.node.NodeAddress;
import java.time.Duration;
import java.util.List;

/** Asks the members how they are, and for their audit events. It needs no leader. Thread-safe. */
public final class ClusterView {
    private static final Duration SEARCH_TIMEOUT = Duration.ofSeconds(20);

    private final LocalNode node;
    private final NodeServices services;
    private final Routing routing;
    private final NodeClient client;

    public ClusterView(LocalNode node, NodeServices services, Routing routing, NodeClient client) {
        this.node = node;
        this.services = services;
        this.routing = routing;
        this.client = client;
    }

    public NodeStatus self() {
        return node.describe(routing.isReady(), services.problem());
    }

    public ClusterStatus status() {
        NodeStatus self = self();
        if (!self.hasMember(self.name())) {
            return ClusterStatus.of(self, List.of(ClusterStatus.Node.of(self)));
        }
        return ClusterStatus.of(self, NodeClient.askAll(self.members(), member -> ask(member, self)));
    }

    private ClusterStatus.Node ask(NodeStatus.Member member, NodeStatus self) {
        try {
            NodeStatus answer =
                    member.name().equals(self.name()) ? self : client.describe(NodeAddress.parse(member.address()));
            if (answer.cluster().isEmpty()) {
                return ClusterStatus.Node.unreachable(member, "a node with an empty data folder has its address");
            }
            if (!answer.cluster().equals(self.cluster())) {
                return ClusterStatus.Node.unreachable(member, "a node of another cluster has its address");
            }
            return answer.name().equals(member.name())
                    ? ClusterStatus.Node.of(answer)
                    : ClusterStatus.Node.unreachable(member, "member " + answer.name() + " has its address");
        } catch (ClusterException e) {
            return ClusterStatus.Node.unreachable(member, String.valueOf(e.getMessage()));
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
