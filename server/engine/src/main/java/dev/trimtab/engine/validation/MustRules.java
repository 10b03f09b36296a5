package dev.trimtab.engine.validation;

import dev.trimtab.engine.expression.BoundExpression;
import dev.trimtab.engine.xpath.XPath;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.xpath.XSchema;
import java.util.List;
import java.util.Optional;
import org.opendaylight.yangtools.yang.model.api.MustConstraintAware;
import org.opendaylight.yangtools.yang.model.api.MustDefinition;

/** {@code must}: RFC 7950 sections 7.5.3 and 15.4. */
final class MustRules {
    private static final String APP_TAG = "must-violation";

    private MustRules() {}

    /** @param indexes gets the statements that an index answers */
    static List<Rule> of(XSchema node, XPathCompiler compiler, RuleIndex.Builder indexes) {
        if (node.parent() == null || !(node.node().effective() instanceof MustConstraintAware constrained)) {
            return List.of();
        }
        return constrained.getMustConstraints().stream()
                .filter(must -> FeatureConditions.hold(must, compiler.description()))
                .map(must -> rule(node, must, compiler, indexes))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Rule> rule(
            XSchema node, MustDefinition must, XPathCompiler compiler, RuleIndex.Builder indexes) {
        String text = text(must);
        String message = must.getErrorMessage().orElse("'" + text + "' is not true");
        String appTag = must.getErrorAppTag().orElse(APP_TAG);
        XPath condition = Compiling.of(
                        compiler,
                        node,
                        "must",
                        text,
                        () -> compiler.compile(must.getXpath(), node.name().getModule(), node))
                .orElse(null);
        if (condition == null) {
            return Optional.empty();
        }
        var name = new RuleName("must", node, text);
        Rule.Check broken = (context, report) -> report.add(context, "must", message, appTag);
        Optional<CountedUniqueness> unique = CountedUniqueness.of(node, ((BoundExpression) must.getXpath()).root());
        if (unique.isPresent()) {
            indexes.add(unique.get().index(compiler, broken, name));
            return Optional.empty();
        }
        return Optional.of(Rule.of(node, condition.dependencies(), (context, report) -> {
                    if (!condition.holds(context)) {
                        broken.on(context, report);
                    }
                })
                .named(name));
    }

    private static String text(MustDefinition must) {
        var declared = must.asEffectiveStatement().getDeclared();
        String raw = declared == null ? null : declared.rawArgument();
        return raw == null ? must.getXpath().toString() : raw;
    }
}
