package dev.trimtab.engine.xpath;

import dev.trimtab.engine.expression.BoundExpression;
import dev.trimtab.engine.schema.LoadedModel;
import java.util.List;
import java.util.Set;

/**
 * An expression outside a YANG module. It may use variables. A prefix is the name of a module, and is needed only where a name is
 * ambiguous. A name that leads nowhere is an error. Immutable.
 */
public final class TemplateExpression {
    private final Typed typed;
    private final XPath.Dependencies dependencies;

    /**
     * Compiles an expression.
     *
     * @param models all that the context and the variables lie in
     * @throws UnsupportedXPathException or {@link dev.trimtab.engine.expression.XPathSyntaxException}
     */
    public TemplateExpression(String text, List<LoadedModel> models, XSchema context, Variables variables) {
        var source = new BoundExpression(
                text,
                prefix -> models.stream()
                        .flatMap(model -> model.schema().findModules(prefix).stream())
                        .map(module -> module.getQNameModule())
                        .findFirst()
                        .orElse(null));
        var compiler = new XPathCompiler(models.stream()
                .filter(model -> model.root().equals(context.node().root()))
                .findFirst()
                .orElseThrow());
        Reads reads = compiler.newReads();
        Set<Place> at = Set.of(Place.at(context));
        typed = compiler.compile(
                source.root(), new Scope(source, context.name().getModule(), at, at, reads, variables));
        dependencies = reads.toDependencies();
    }

    public XPath.Dependencies dependencies() {
        return dependencies;
    }

    public boolean givesNodes() {
        return typed.expr() instanceof Expr.OfNodes;
    }

    /** Where the nodes that it gives may lie. */
    public Set<Place> results() {
        return typed.places();
    }

    public List<XNode> nodes(XNode context, Bindings variables) {
        return ((Expr.OfNodes) typed.expr()).select(start(context, variables));
    }

    public String text(XNode context, Bindings variables) {
        return typed.expr().asText(start(context, variables));
    }

    public boolean holds(XNode context, Bindings variables) {
        return typed.expr().asBoolean(start(context, variables));
    }

    private static Context start(XNode context, Bindings variables) {
        context.tree().bind(variables);
        return Context.start(context);
    }
}
