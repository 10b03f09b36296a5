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
 * @param tables what {@code lookup()} reads, by their names
 * @param used gets the names that expressions have
 * @param flags gets the names of the boolean leaves that stand alone as a condition
 */
public record Variables(
        Map<String, XSchema> nodes,
        Predicate<String> isText,
        Map<String, Map<String, String>> tables,
        Set<String> used,
        Set<String> flags) {

    Typed compile(Expression.Variable variable) {
        String name = variable.name();
        XSchema schema = nodes.get(name);
        used.add(name);
        if (schema != null) {
            Expr.OfNodes node =
                    context -> List.of(context.current().tree().variables().node(name));
            return new Typed(node, Set.of(Place.at(schema)));
        }
        if (!isText.test(name)) {
            throw new UnsupportedXPathException("there is no variable $" + name + " here", variable.position());
        }
        return Typed.value((Expr.OfOptionalText)
                context -> context.current().tree().variables().text(name));
    }
}
