package dev.trimtab.engine.xpath;

import dev.trimtab.engine.expression.BoundExpression;
import dev.trimtab.engine.expression.Expression;
import dev.trimtab.engine.expression.NodeTest;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QNameModule;

/**
 * What a part of an expression is compiled in.
 *
 * @param source the whole expression, which knows its prefixes; null for the path of a leafref
 * @param module what names without a prefix belong to
 * @param context where the context node may lie
 * @param current where the node lies that the whole expression starts from
 * @param reads collects what is read
 * @param variables null unless it is a {@link TemplateExpression}
 */
record Scope(
        @Nullable BoundExpression source,
        QNameModule module,
        Set<Place> context,
        Set<Place> current,
        Reads reads,
        @Nullable Variables variables) {

    Scope(@Nullable BoundExpression source, QNameModule module, Set<Place> context, Set<Place> current, Reads reads) {
        this(source, module, context, current, reads, null);
    }

    /** Binds the name in a step. In a template it belongs to the module of the one node with that name among {@code candidates}. */
    NodeMatcher matcher(Expression.Step step, Stream<Place> candidates) {
        if (variables == null || !(step.test() instanceof NodeTest.Named named)) {
            return NodeMatcher.of(step.test(), module);
        }
        List<QNameModule> modules = candidates
                .map(Place::schema)
                .filter(schema -> !schema.isText() && schema.node().name().equals(named.name()))
                .map(schema -> schema.name().getModule())
                .filter(found -> named.module() == null || found.equals(named.module()))
                .distinct()
                .toList();
        if (modules.size() != 1) {
            throw new UnsupportedXPathException(
                    modules.isEmpty()
                            ? "there is no configuration node '" + named.name() + "' here"
                            : "'" + named.name() + "' is ambiguous; write it as MODULE:" + named.name(),
                    step.position());
        }
        return NodeMatcher.of(named, modules.getFirst());
    }

    /** Notes a part that is asked whether it is true. */
    Typed condition(Typed part) {
        if (variables != null) {
            variables.flags().addAll(part.flags());
        }
        return part;
    }

    /** The same, for a part whose reads are collected apart. */
    Scope reading(Reads others) {
        return new Scope(source, module, context, current, others, variables);
    }

    Scope at(Set<Place> places) {
        return new Scope(source, module, places, current, reads, variables);
    }

    /**
     * Whether many context nodes have the node in common that is {@code distance} levels above them: a list lies between. Asked of the
     * expression as a whole and its operands, not of predicates.
     */
    boolean isSharedFrom(int distance) {
        if (distance == 0 || distance == Distance.READS_NOTHING || context.size() != 1 || !context.equals(current)) {
            return false;
        }
        XSchema at = context.iterator().next().schema();
        for (int i = 0; i < distance && at != null; i++) {
            if (at.repeats()) {
                return true;
            }
            at = at.parent();
        }
        return false;
    }
}
