package dev.trimtab.engine.xpath;

import dev.trimtab.engine.expression.Expression;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.Quirk;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Comparisons of a boolean leaf with {@code true()} or {@code false()}. In XPath a node that exists is true, so that {@code . = false()}
 * never holds. With the quirk the leaf's value counts; a leaf that does not exist is false either way.
 */
final class TypedComparisons {
    private final boolean isOn;
    private final Set<String> untyped = new LinkedHashSet<>();

    TypedComparisons(boolean isOn) {
        this.isOn = isOn;
    }

    /**
     * One side of a comparison, as it is compared.
     *
     * @param other the other side
     */
    Expr comparable(Expr expr, Set<Place> places, Expression other, Scope scope) {
        if (!(expr instanceof Expr.OfNodes nodes)
                || !isBooleanConstant(other)
                || places.stream().noneMatch(TypedComparisons::isBoolean)) {
            return expr;
        }
        if (isOn) {
            return (Expr.OfBoolean)
                    context -> nodes.select(context).stream().anyMatch(node -> !Boolean.FALSE.equals(node.value()));
        }
        Optional.ofNullable(scope.source()).ifPresent(source -> untyped.add(source.text()));
        return expr;
    }

    private static boolean isBooleanConstant(Expression expression) {
        return expression instanceof Expression.Call call
                && (call.function().equals("true") || call.function().equals("false"));
    }

    private static boolean isBoolean(Place place) {
        LeafType type = place.schema().type();
        return type != null && type.codec().holds(true);
    }

    /** One sentence if the model seems to need the quirk. */
    List<String> warnings() {
        return untyped.stream()
                .limit(1)
                .map(first -> "'" + first + "' compares a boolean leaf with true() or false(), which in XPath only asks"
                        + " whether the leaf exists"
                        + (untyped.size() > 1 ? " (" + untyped.size() + " expressions)" : "")
                        + "; if its value is meant, add the model with the quirk '"
                        + Quirk.TYPED_COMPARISONS.text() + "'")
                .toList();
    }
}
