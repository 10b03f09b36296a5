package dev.trimtab.engine.validation;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.expression.AxisName;
import dev.trimtab.engine.expression.Expression;
import dev.trimtab.engine.expression.NodeTest;
import dev.trimtab.engine.expression.Operator;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.xpath.XSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;

/**
 * Recognises a {@code must} that says what {@code unique} does, such as {@code count(/v[u = current()]) <= 1}, so that an index can answer
 * it. Evaluated as written, each change would compare all entries with all others.
 *
 * <p>It has to count entries of the list that it stands in, by comparing their leaves with the same leaves of its own entry.
 *
 * @param scope entries are compared if they are below the same instance of it
 * @param leaves the way from an entry to each leaf that is compared
 * @param context the way from an entry to the node that has the statement
 */
record CountedUniqueness(XSchema list, XSchema scope, List<List<XSchema>> leaves, List<XSchema> context) {

    /** Where a path leads, and the highest node on its way. */
    private record Way(XSchema top, XSchema end) {}

    /** Empty for every other expression. */
    static Optional<CountedUniqueness> of(XSchema node, Expression must) {
        XSchema list = entryOf(node);
        if (list == null
                || !(must instanceof Expression.Binary(Operator operator, Expression left, Expression right))) {
            return Optional.empty();
        }
        boolean isCountFirst = right instanceof Expression.Numeral;
        if (!((isCountFirst ? right : left) instanceof Expression.Numeral(double number))
                || !((isCountFirst ? left : right) instanceof Expression.Call count)
                || !count.function().equals("count")
                || !(count.arguments().getFirst() instanceof Expression.Path counted)) {
            return Optional.empty();
        }
        // An entry counts itself only if it has all the leaves, which is certain if the statement stands in the only
        // one.
        return of(node, list, counted)
                .filter(found -> operator == Operator.EQUAL
                        ? number == 1 && found.leaves.equals(List.of(found.context))
                        : isAtMostOne(operator, number, isCountFirst));
    }

    private static boolean isAtMostOne(Operator operator, double number, boolean isCountFirst) {
        return (operator == (isCountFirst ? Operator.LESS_OR_EQUAL : Operator.GREATER_OR_EQUAL) && number == 1)
                || (operator == (isCountFirst ? Operator.LESS : Operator.GREATER) && number == 2);
    }

    private static Optional<CountedUniqueness> of(XSchema node, XSchema list, Expression.Path counted) {
        List<Expression.Step> steps = new ArrayList<>(counted.steps());
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        Expression.Step last = steps.removeLast();
        steps.add(new Expression.Step(last.axis(), last.test(), List.of(), last.position()));
        Way way = follow(counted.origin() == Expression.Origin.ROOT ? rootOf(node) : node, steps, node);
        if (way == null || way.top.isWithin(list) || entryOf(way.end) != list) {
            return Optional.empty();
        }
        List<XSchema> leaves = new ArrayList<>();
        for (Expression condition :
                last.predicates().stream().flatMap(CountedUniqueness::conjuncts).toList()) {
            XSchema leaf = comparedLeaf(condition, way.end, node);
            if (leaf == null || entryOf(leaf) != list || !leaf.isWithin(way.end)) {
                return Optional.empty();
            }
            leaves.add(leaf);
        }
        if (leaves.isEmpty() || !(node == list || leaves.contains(node))) {
            return Optional.empty();
        }
        return Optional.of(new CountedUniqueness(
                list, way.top, leaves.stream().map(leaf -> down(list, leaf)).toList(), down(list, node)));
    }

    private static Stream<Expression> conjuncts(Expression predicate) {
        return predicate instanceof Expression.Conjunction all ? all.operands().stream() : Stream.of(predicate);
    }

    /** The leaf of {@code leaf = current()/...}, in either order, if both sides lead to it within their entries. */
    private static @Nullable XSchema comparedLeaf(Expression condition, XSchema counted, XSchema node) {
        if (!(condition instanceof Expression.Binary(Operator operator, Expression left, Expression right))
                || operator != Operator.EQUAL) {
            return null;
        }
        boolean isOtherFirst = left instanceof Expression.Path;
        if (!((isOtherFirst ? left : right) instanceof Expression.Path path)
                || path.origin() != Expression.Origin.CONTEXT) {
            return null;
        }
        Way other = follow(counted, path.steps(), node);
        Way own = fromCurrent(isOtherFirst ? right : left, node);
        XSchema list = entryOf(node);
        boolean isSame = other != null
                && own != null
                && other.end == own.end
                && entryOf(other.top) == list
                && entryOf(own.top) == list;
        return isSame && requireNonNull(own).end.kind() == SchemaNode.Kind.LEAF ? own.end : null;
    }

    private static @Nullable Way fromCurrent(Expression expression, XSchema node) {
        if (expression instanceof Expression.Continued continued) {
            return isCurrent(continued.start()) ? follow(node, continued.steps(), node) : null;
        }
        return isCurrent(expression) ? new Way(node, node) : null;
    }

    private static boolean isCurrent(Expression expression) {
        return expression instanceof Expression.Call call && call.function().equals("current");
    }

    /** Follows steps up, then down by name, without predicates; null for any other path. */
    private static @Nullable Way follow(XSchema from, List<Expression.Step> steps, XSchema node) {
        XSchema top = from;
        XSchema at = from;
        for (Expression.Step step : steps) {
            boolean isAny = step.test() == NodeTest.Kind.NODE;
            XSchema next = null;
            if (step.axis() == AxisName.SELF && isAny) {
                next = at;
            } else if (step.axis() == AxisName.PARENT && isAny && at == top) {
                next = at.parent();
            } else if (step.axis() == AxisName.CHILD && step.test() instanceof NodeTest.Named(var module, var name)) {
                next = at.child(QName.create(module == null ? node.name().getModule() : module, name));
            }
            if (next == null || !step.predicates().isEmpty()) {
                return null;
            }
            at = next;
            top = step.axis() == AxisName.PARENT ? at : top;
        }
        return new Way(top, at);
    }

    /** The innermost list that a node is or lies in; null if there is none. */
    private static @Nullable XSchema entryOf(XSchema node) {
        XSchema at = node;
        while (at != null && at.kind() != SchemaNode.Kind.LIST) {
            at = at.parent();
        }
        return at;
    }

    private static XSchema rootOf(XSchema node) {
        XSchema parent = node.parent();
        return parent == null ? node : rootOf(parent);
    }

    private static List<XSchema> down(XSchema list, XSchema node) {
        List<XSchema> steps = new ArrayList<>();
        for (XSchema at = node; at != list; at = requireNonNull(at.parent())) {
            steps.addFirst(at);
        }
        return steps;
    }

    /** @param broken reports an instance of the node that has the statement */
    KeyIndex index(XPathCompiler compiler, Rule.Check broken, RuleName name) {
        return UniqueRules.index(
                list,
                scope,
                leaves,
                compiler,
                (entry, _, report) -> {
                    XNode at = entry;
                    for (XSchema step : context) {
                        at = requireNonNull(at.firstChild(step));
                    }
                    broken.on(at, report);
                },
                name);
    }
}
