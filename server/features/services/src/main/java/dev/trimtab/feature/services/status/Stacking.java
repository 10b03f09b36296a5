package dev.trimtab.feature.services.status;

import com.google.common.graph.Graphs;
import com.google.common.graph.MutableValueGraph;
import com.google.common.graph.ValueGraphBuilder;
import dev.trimtab.claims.RenderInput;
import java.util.List;
import java.util.Set;

/** Which instances write into which other instances. Not thread-safe. */
final class Stacking {
    /** An edge leads down, and has the number of claims. */
    private final MutableValueGraph<RenderInput, Integer> graph =
            ValueGraphBuilder.directed().allowsSelfLoops(true).build();

    void count(RenderInput upper, RenderInput lower, int more) {
        int claims = more
                + (graph.hasEdgeConnecting(upper, lower)
                        ? graph.edgeValue(upper, lower).orElseThrow()
                        : 0);
        if (claims > 0) {
            graph.putEdgeValue(upper, lower, claims);
            return;
        }
        graph.removeEdge(upper, lower);
        for (RenderInput end : List.of(upper, lower)) {
            if (graph.nodes().contains(end) && graph.degree(end) == 0) {
                graph.removeNode(end);
            }
        }
    }

    Set<RenderInput> atAndBelow(RenderInput instance) {
        return graph.nodes().contains(instance) ? Graphs.reachableNodes(graph.asGraph(), instance) : Set.of(instance);
    }

    Set<RenderInput> atAndAbove(RenderInput instance) {
        return graph.nodes().contains(instance)
                ? Graphs.reachableNodes(Graphs.transpose(graph.asGraph()), instance)
                : Set.of(instance);
    }
}
