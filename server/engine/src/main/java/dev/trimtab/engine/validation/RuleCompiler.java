package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.ConstraintStatement;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.xpath.XSchema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;

/** Turns the statements of a model into rules. */
final class RuleCompiler {
    private final XPathCompiler xpaths;
    private final RequireInstance requireInstance;
    private final RuleIndex.Builder rules;
    private final Map<String, List<KeyIndex>> claims = new HashMap<>();

    private RuleCompiler(XPathCompiler xpaths, RequireInstance requireInstance) {
        this.xpaths = xpaths;
        this.requireInstance = requireInstance;
        this.rules = new RuleIndex.Builder(xpaths::existence);
    }

    /** All rules at {@code root} and below. */
    static RuleIndex compile(XSchema root, EffectiveModelContext model, XPathCompiler xpaths) {
        var compiler = new RuleCompiler(xpaths, new RequireInstance(model));
        compiler.addAll(root);
        return compiler.rules.build();
    }

    private void addAll(XSchema node) {
        List<Rule> found = new ArrayList<>();
        found.addAll(WhenRules.of(node, xpaths));
        found.addAll(MustRules.of(node, xpaths, rules));
        found.addAll(PatternRules.of(node));
        found.addAll(ChoiceRules.of(node, xpaths));
        found.addAll(MandatoryRules.of(node, xpaths));
        found.addAll(CountRules.of(node, xpaths));
        if (!found.isEmpty()) {
            var existence = xpaths.existence(node);
            found.forEach(rule -> rules.add(rule.dependingOn(existence)));
        }
        ReferenceRules.add(node, xpaths, requireInstance, rules);
        UniqueRules.of(node, xpaths).forEach(rules::add);
        if (node.kind() == SchemaNode.Kind.LEAF) {
            var operands = new Operands(node, xpaths);
            rules.add(Pool.compile(operands, claims, rules));
            ConstraintStatement.of(node.node(), "refers-to")
                    .forEach(statement -> rules.add(new LinkRule(statement, operands, rules)));
        }
        node.children().forEach(this::addAll);
    }
}
