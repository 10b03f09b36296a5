package dev.trimtab.feature.services.render;

import dev.trimtab.engine.schema.Instance;
import java.util.List;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;

/** Stands for everything below some nested list entries, by their keys from the root down. */
record Prefix(List<NodeIdentifierWithPredicates> keys) {
    static final Prefix ALL = new Prefix(List.of());

    /** The outermost entries on the way to a node. */
    static Prefix of(Instance node, int lists) {
        return new Prefix(node.id().getPathArguments().stream()
                .filter(NodeIdentifierWithPredicates.class::isInstance)
                .map(NodeIdentifierWithPredicates.class::cast)
                .limit(lists)
                .toList());
    }
}
