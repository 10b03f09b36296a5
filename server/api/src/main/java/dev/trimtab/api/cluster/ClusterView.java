package dev.trimtab.api.cluster;

import dev.trimtab.api.cluster.status.ClusterStatus;
import dev.trimtab.api.cluster.status.NodeStatus;
import dev.trimtab.store.node.NodeAddress;
import java.util.List;

/** Asks the members how they are. It needs no leader. Thread-safe. */
public final class ClusterView {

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
}
