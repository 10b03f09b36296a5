package dev.trimtab.engine.xpath;

import java.util.List;

/** An expression that is compiled for one context node and whose value is used, not only its truth. */
public final class Operand {
    private final Expr expr;
    private final XPath.Dependencies dependencies;

    Operand(Expr expr, XPath.Dependencies dependencies) {
        this.expr = expr;
        this.dependencies = dependencies;
    }

    /** What the value depends on: the values of the leaves that it gives, and the existence of other nodes. */
    public XPath.Dependencies dependencies() {
        return dependencies;
    }

    /** The nodes that it gives; none if it gives a string, number or boolean. */
    public List<XNode> nodes(XNode context) {
        return expr instanceof Expr.OfNodes nodes ? nodes.select(Context.start(context)) : List.of();
    }

    /** The value of each leaf that it gives, or its one string, number or boolean. */
    public List<String> texts(XNode context) {
        return expr instanceof Expr.OfNodes
                ? nodes(context).stream()
                        .filter(node -> node.value() != null)
                        .map(XNode::text)
                        .toList()
                : List.of(expr.asText(Context.start(context)));
    }
}
