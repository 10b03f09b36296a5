package dev.trimtab.instruments.metrics;

import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.cluster.status.Stall;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The cluster metrics of one node. A scrape asks no other node. */
public record ClusterMetrics(Supplier<NodeStatus> node) implements Consumer<Samples> {
    @Override
    public void accept(Samples samples) {
        NodeStatus status = node.get();
        samples.gauge("cluster_ready", "1 while this node is a member, knows the leader and has applied the log")
                .add(status.ready() ? 1 : 0);
        samples.gauge("cluster_members", "Members of the cluster, as far as this node knows")
                .add(status.members().size());
        samples.gauge("cluster_term", "The Raft term; it rises with each election")
                .add(status.term());
        var stalled = samples.gauge("cluster_stalled", "1 while this node takes no writes for this cause", "cause");
        for (Stall cause : Stall.values()) {
            stalled.add(status.has(cause) ? 1 : 0, cause.word());
        }
    }
}
