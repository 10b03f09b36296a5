package dev.trimtab.engine.validation;

import dev.trimtab.engine.expression.XPathSyntaxException;
import dev.trimtab.engine.schema.ConstraintStatement;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.xpath.Operand;
import dev.trimtab.engine.xpath.UnsupportedXPathException;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.xpath.XSchema;
import java.util.ArrayList;
import java.util.List;

/** Compiles the expressions in the statements of {@code trimtab-constraints} on one leaf. */
record Operands(XSchema leaf, XPathCompiler compiler) {

    Operand of(ConstraintStatement statement) {
        return of(statement, statement.argument());
    }

    Operand of(ConstraintStatement statement, String expression) {
        try {
            return compiler.operand(expression, leaf);
        } catch (UnsupportedXPathException | XPathSyntaxException e) {
            throw fault(statement, String.valueOf(e.getMessage()));
        }
    }

    /** The expressions of all substatements with this keyword. */
    List<Operand> all(ConstraintStatement parent, String keyword) {
        return parent.all(keyword).stream().map(this::of).toList();
    }

    /** What the operands read, and what the leaf's existence depends on. */
    List<Reading> readings(List<Operand> operands, RuleIndex.Builder rules) {
        List<Reading> readings = new ArrayList<>();
        operands.forEach(operand -> readings.addAll(Reading.of(operand.dependencies())));
        var existence = compiler.existence(leaf);
        return Reading.with(new KeyedReadings(leaf, existence, rules).pinned(readings), Reading.ofExistence(existence));
    }

    ModelLoadException fault(ConstraintStatement statement, String reason) {
        return new ModelLoadException(
                "module " + leaf.node().module() + ", node " + leaf + ", " + statement.keyword() + " '"
                        + statement.argument() + "': " + reason,
                null);
    }
}
