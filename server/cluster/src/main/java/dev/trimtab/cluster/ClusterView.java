package dev.trimtab.cluster;

import com.google.common.collect.Maps;
import dev.trimtab.cluster.status.Answer;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.Inventory;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.store.keys.NodeKeys;
import dev.trimtab.store.node.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks the members how they are. It needs no leader. Thread-safe. */
public final class ClusterView {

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
        return node.describe(routing.isReady(), routing.stall(), services.problem(), inventory.get());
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

    /** The heap of each member, by its name; empty for one that does not tell now. */
    public Map<String, OptionalLong> heaps() {
        return Maps.transformValues(
                inventories(),
                one -> one.map(own -> OptionalLong.of(own.heapBytes())).orElseGet(OptionalLong::empty));
    }

    /** The same for their keys. */
    public SortedMap<String, Optional<NodeKeys>> keys() {
        return Maps.transformValues(inventories(), one -> one.map(Inventory::keys));
    }

    private SortedMap<String, Optional<Inventory>> inventories() {
        NodeStatus self = self();
        SortedMap<String, Optional<Inventory>> all = new TreeMap<>();
        NodeClient.askAll(self.members(), member -> ask(member, self))
                .forEach(reply -> all.put(
                        reply.member().name(),
                        Optional.ofNullable(reply.answer())
                                .map(answer -> answer.node().inventory())));
        return all;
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
}
