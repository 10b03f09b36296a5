package dev.trimtab.cluster;

import dev.trimtab.access.audit.AuditFilter;
import dev.trimtab.access.audit.AuditMerge;
import dev.trimtab.access.audit.AuditOffer;
import dev.trimtab.access.audit.AuditPeers;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.store.node.NodeAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Sends the audit log's requests to the other members, and answers theirs. Thread-safe. */
public record AuditNodes(ClusterView view, Routing routing, NodeClient client) implements AuditPeers {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Override
    public List<AuditMerge.Part> search(AuditFilter filter) {
        return NodeClient.askAll(members(), member -> {
            if (client.find(member.address())
                    .filter(node -> node.name().equals(member.name()))
                    .isEmpty()) {
                return AuditMerge.Part.unreachable(member.name()); // an empty node may have its address
            }
            try {
                return member.send(new NodeCommand.SearchAudit(filter), AuditFilter.Found.class, TIMEOUT)
                        .of(member.name());
            } catch (IOException _) {
                return AuditMerge.Part.unreachable(member.name());
            }
        });
    }

    @Override
    public List<Peer> others() {
        return List.copyOf(members());
    }

    @Override
    public Optional<Peer> leader() {
        Routing.Route route = routing.current();
        return members().stream()
                .filter(member -> route.equals(new Routing.Remote(member.address())))
                .findFirst()
                .map(Peer.class::cast);
    }

    private List<Member> members() {
        NodeStatus self = view.self();
        return self.members().stream()
                .filter(member -> !member.name().equals(self.name()))
                .map(member -> new Member(member.name(), NodeAddress.parse(member.address()), client))
                .toList();
    }

    /** The files that this node offers, if it is the member that was asked. Another one may have had its address. */
    static AuditOffer offer(NodeCommand.OfferAudit command, NodeStatus self, Path folder) throws IOException {
        if (!self.name().equals(command.member())) {
            throw new ClusterException("node " + self.address() + " is not member " + command.member());
        }
        return AuditOffer.of(folder, self.name(), command.recent(), Instant.now());
    }

    private record Member(String name, NodeAddress address, NodeClient client) implements Peer {
        @Override
        public AuditOffer offer(boolean isRecent) throws IOException {
            return send(new NodeCommand.OfferAudit(name, isRecent), AuditOffer.class, NodeClient.QUICK);
        }

        @Override
        public AuditOffer.Piece read(AuditOffer.Place place) throws IOException {
            return send(new NodeCommand.ReadAudit(place), AuditOffer.Piece.class, TIMEOUT);
        }

        <T> T send(NodeCommand command, Class<T> answer, Duration timeout) throws IOException {
            try {
                return client.send(address, command, answer, timeout);
            } catch (ClusterException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
    }
}
