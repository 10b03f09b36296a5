package dev.trimtab.engine.xpath;

import dev.trimtab.engine.expression.BoundExpression;
import dev.trimtab.engine.schema.LoadedModel;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An expression outside a YANG module. It may use variables. A prefix is the name of a module, and is needed only where a name is
 * ambiguous. A name that leads nowhere is an error. Immutable.
 */
public final class TemplateExpression {
    private final Typed typed;
    private final Set<XSchema> seen;
    private final Set<String> names = new HashSet<>();
    private final Set<String> flags = new TreeSet<>();
    private final boolean usesPosition;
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
        var own = new Variables(variables.nodes(), variables.isText(), variables.tables(), names, flags);
        Set<Place> at = Set.of(Place.at(context));
        typed = compiler.compile(source.root(), new Scope(source, context.name().getModule(), at, at, reads, own));
        variables.used().addAll(names);
        dependencies = reads.toDependencies();
        seen = reads.seen();
        usesPosition = Syntax.usesPosition(source.root());
    }

    public XPath.Dependencies dependencies() {
        return dependencies;
    }

    /** Whether it asks where the context node stands in its loop. */
    public boolean usesPosition() {
        return usesPosition;
    }

    /**
     * The names of the boolean leaves that stand alone as a condition, which then holds also while they are false.
     *
     * @param isCondition whether the expression as a whole is one
     */
    public List<String> flags(boolean isCondition) {
        return Stream.concat(flags.stream(), isCondition ? typed.flags().stream() : Stream.empty())
                .toList();
    }

    public boolean uses(String variable) {
        return names.contains(variable);
    }

    /** The nodes that it passes or gives. Unlike its dependencies, they include the context node. */
    public Stream<XSchema> looksAt() {
        return Stream.concat(seen.stream(), results().stream().map(Place::schema));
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

    /** The same in the user's order, or else by their keys. */
    public List<XNode> sortedNodes(XNode context, Bindings variables) {
        return DocumentOrder.repeatable(nodes(context, variables));
    }

    /** Empty if it gives nothing. */
    public Optional<String> text(XNode context, Bindings variables) {
        return Expr.OfOptionalText.of(typed.expr()).find(start(context, variables));
    }

    public boolean holds(XNode context, Bindings variables) {
        return typed.expr().asBoolean(start(context, variables));
    }

    private Context start(XNode context, Bindings variables) {
        context.tree().bind(variables);
        if (!usesPosition) {
            return Context.start(context);
        }
        Bindings.Position position = variables.position(context);
        return new Context(context, context, position.index(), position.size());
    }
}
