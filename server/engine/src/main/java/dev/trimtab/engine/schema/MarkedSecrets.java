package dev.trimtab.engine.schema;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The leaves that a model's settings make secret. Immutable. Source: ADR 133. */
public final class MarkedSecrets {

    public static final MarkedSecrets NONE = new MarkedSecrets(SecretPaths.NONE, Set.of());

    private final SecretPaths settings;
    private final Set<SchemaNode> leaves;
    private final Set<SchemaNode> ways = new HashSet<>();
    private final Set<SchemaNode> waysToKeys = new HashSet<>();
    private final Set<SchemaNode> lists = new HashSet<>();

    MarkedSecrets(SecretPaths settings, Set<SchemaNode> leaves) {
        this.settings = settings;
        this.leaves = leaves;
        for (SchemaNode leaf : leaves) {
            for (SchemaNode node = leaf; node != null; node = node.parent()) {
                ways.add(node);
                if (leaf.isKey()) {
                    waysToKeys.add(node);
                }
            }
            if (leaf.isKey()) {
                lists.add(leaf.parent());
            }
        }
    }

    public SecretPaths settings() {
        return settings;
    }

    public Set<SchemaNode> leaves() {
        return leaves;
    }

    /** The lists with a secret key. */
    public Set<SchemaNode> lists() {
        return Collections.unmodifiableSet(lists);
    }

    /** The paths of the leaves that {@code other} lacks, sorted. */
    public List<String> beyond(MarkedSecrets other) {
        return leaves.stream()
                .filter(leaf -> !other.leaves.contains(leaf))
                .map(SchemaNode::toString)
                .sorted()
                .toList();
    }

    /** The leaves, and all nodes above them. */
    Set<SchemaNode> ways() {
        return ways;
    }

    boolean leadsToKey(SchemaNode node) {
        return waysToKeys.contains(node);
    }
}
