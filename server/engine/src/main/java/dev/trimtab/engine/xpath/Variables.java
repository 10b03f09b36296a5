package dev.trimtab.engine.xpath;

import dev.trimtab.engine.expression.Expression;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The variables that an expression of a template may use.
 *
 * @param nodes those that stand for one node, of any model
 * @param isText whether a name is that of a string
 * @param used gets the names that expressions have
 */
public record Variables(Map<String, XSchema> nodes, Predicate<String> isText, Set<String> used) {

    Typed compile(Expression.Variable variable) {
        String name = variable.name();
        XSchema schema = nodes.get(name);
        used.add(name);
        if (schema != null) {
            Expr.OfNodes node =
                    context -> List.of((XNode) context.current().tree().variable(name));
            return new Typed(node, Set.of(Place.at(schema)));
        }
        if (!isText.test(name)) {
            throw new UnsupportedXPathException("there is no variable $" + name + " here", variable.position());
        }
        return Typed.value(
                (Expr.OfText) context -> (String) context.current().tree().variable(name));
    }
}
