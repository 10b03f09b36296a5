package dev.trimtab.queries.list;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.schema.SchemaNode;
import java.util.Comparator;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;

/** The order of a list's entries by their keys, the first key first. */
public record KeyOrder(SchemaNode list) implements Comparator<NodeIdentifierWithPredicates> {
    @Override
    public int compare(NodeIdentifierWithPredicates left, NodeIdentifierWithPredicates right) {
        for (SchemaNode key : list.keyNodes()) {
            int order = LeafValue.compare(
                    key.type(),
                    requireNonNull(left.getValue(key.qname())),
                    requireNonNull(right.getValue(key.qname())));
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }
}
