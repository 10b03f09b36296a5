package dev.trimtab.engine.yang;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.opendaylight.yangtools.yang.ir.IRStatement;

/** Groupings are found, do not use themselves (RFC 7950 sections 7.12 and 7.13), and do not grow beyond all bounds. */
final class GroupingRules {
    /** The parser expands groupings where they are defined too. Nested ones repeat the nodes of a model once for each level. */
    private static final int NESTING_MAX = 16;

    private static final String SETTING = ", the limit of the setting model-nodes-max";
    private static final Set<String> NODES =
            Set.of("anydata", "anyxml", "case", "choice", "container", "leaf", "leaf-list", "list");

    private final Definitions definitions;
    private final List<Fault> faults;
    private final List<Node> groupings = new ArrayList<>();
    private final IdentityHashMap<IRStatement, Long> sizes = new IdentityHashMap<>();
    private final long nodesMax;
    private long nodes;

    GroupingRules(Definitions definitions, List<Fault> faults, long nodesMax) {
        this.nodesMax = nodesMax;
        this.definitions = definitions;
        this.faults = faults;
    }

    void check(Node node) {
        if (node.is("grouping")) {
            groupings.add(node);
        } else if (node.is("uses") && grouping(node).isEmpty()) {
            faults.add(node.fault("is no grouping in scope"));
        }
    }

    private Optional<Node> grouping(Node uses) {
        return Optional.ofNullable(definitions.find(uses, "grouping", uses.argument()));
    }

    void checkCycles() {
        for (List<Node> cycle : Cycles.among(groupings, this::used)) {
            faults.add(cycle.getLast().fault("uses itself"));
        }
    }

    /** Groupings that are expanded with this one; those of groupings defined in it are their own. */
    private List<Node> used(Node grouping) {
        List<Node> used = new ArrayList<>();
        addUsed(grouping, used);
        return used;
    }

    private void addUsed(Node node, List<Node> used) {
        for (IRStatement statement : node.statement().statements()) {
            Node child = node.child(statement);
            if (child.is("uses")) {
                grouping(child).ifPresent(used::add);
            }
            if (!child.is("grouping")) {
                addUsed(child, used);
            }
        }
    }

    /** Called when no grouping uses itself: counts the nodes of the source with its groupings expanded. */
    void checkSize(Source source) {
        for (IRStatement statement : source.root().statements()) {
            Node node = Node.root(source).child(statement);
            if (!node.is("grouping")) {
                count(node);
            }
        }
    }

    private void count(Node node) {
        if (nodes <= nodesMax) {
            nodes += size(node);
            if (nodes > nodesMax) {
                faults.add(node.fault("brings the model beyond " + nodesMax + " nodes" + SETTING));
            }
        }
    }

    /** What {@link #checkSize} has counted. */
    long nodes() {
        return nodes;
    }

    /** Called after {@link #checkSize}. Groupings are no nodes of the model, but cost memory even if nothing uses them. */
    void checkSizes() {
        long total = 0;
        for (int i = 0; i < groupings.size() && faults.isEmpty(); i++) {
            Node grouping = groupings.get(i);
            total += size(grouping);
            if (size(grouping) > nodesMax) {
                faults.add(grouping.fault("grows beyond " + nodesMax + " nodes" + SETTING));
            } else if (total > NESTING_MAX * nodesMax) {
                faults.add(grouping.fault("brings all groupings together beyond " + NESTING_MAX + " times " + nodesMax
                        + " nodes" + SETTING));
            }
        }
    }

    private long size(Node node) {
        Long known = sizes.get(node.statement());
        if (known != null) {
            return known;
        }
        long size = isNode(node) ? 1 : 0;
        if (node.is("uses")) {
            size += grouping(node).map(this::size).orElse(0L);
        }
        for (IRStatement child : node.statement().statements()) {
            if (!Statements.is(child, "grouping")) {
                size += size(node.child(child));
            }
        }
        long bounded = Math.min(size, nodesMax + 1);
        sizes.put(node.statement(), bounded);
        return bounded;
    }

    private static boolean isNode(Node node) {
        return node.statement().keyword().prefix() == null
                && NODES.contains(node.statement().keyword().identifier());
    }
}
