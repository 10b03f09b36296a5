package dev.trimtab.engine.yang;

import java.util.ArrayList;
import java.util.List;
import org.opendaylight.yangtools.yang.ir.IRStatement;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;
import org.opendaylight.yangtools.yang.model.api.stmt.ChoiceEffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.SchemaTreeAwareEffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.SchemaTreeEffectiveStatement;

/** What an augment of a module may add to (RFC 7950 section 7.17); yangtools drops one that adds to a leaf without a word. */
final class AugmentRules {
    private final TargetNodes targets;
    private final List<Fault> faults = new ArrayList<>();

    private final Omissions omissions;

    private AugmentRules(Sources sources, EffectiveModelContext schema, Omissions omissions) {
        this.omissions = omissions;
        this.targets = new TargetNodes(sources, schema);
    }

    static List<Fault> check(Sources sources, EffectiveModelContext schema, Omissions omissions) {
        var rules = new AugmentRules(sources, schema, omissions);
        sources.all().stream()
                .filter(sources::isImplemented)
                .forEach(source ->
                        Statements.children(source.root(), "augment").forEach(augment -> rules.check(source, augment)));
        return rules.faults;
    }

    private void check(Source source, IRStatement augment) {
        targets.of(source, augment).ifPresent(target -> checkTarget(source, augment, target));
    }

    private void checkTarget(Source source, IRStatement augment, SchemaTreeEffectiveStatement<?> target) {
        String keyword = target.statementDefinition().getStatementName().getLocalName();
        if (!(target instanceof SchemaTreeAwareEffectiveStatement)) {
            omissions.add(source.fault(augment, "adds nodes to a " + keyword), "it is left out");
        } else if (!(target instanceof ChoiceEffectiveStatement)) {
            Statements.children(augment, "case")
                    .map(inCase -> source.fault(inCase, "is added to a " + keyword + "; cases are for choices"))
                    .forEach(faults::add);
        }
    }
}
