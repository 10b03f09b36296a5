package dev.trimtab.engine.schema;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.model.api.EffectiveStatementEquivalent;
import org.opendaylight.yangtools.yang.model.api.meta.DeclaredStatement;

/** A statement of the module {@code trimtab-constraints}, as a model has it. */
public record ConstraintStatement(String keyword, String argument, List<ConstraintStatement> children) {
    static final String MODULE = "trimtab-constraints";
    private static final String NAMESPACE = "https://trimtab.dev/yang/constraints";

    /** The statements with this keyword that stand directly in a node. */
    public static List<ConstraintStatement> of(SchemaNode node, String keyword) {
        if (node.parent() == null || !(node.effective() instanceof EffectiveStatementEquivalent<?> equivalent)) {
            return List.of();
        }
        return new ConstraintStatement(
                        "", "", in(equivalent.asEffectiveStatement().getDeclared()))
                .all(keyword);
    }

    private static List<ConstraintStatement> in(@Nullable DeclaredStatement<?> parent) {
        if (parent == null) {
            return List.of();
        }
        return parent.declaredSubstatements().stream()
                .filter(each -> name(each).getNamespace().toString().equals(NAMESPACE))
                .map(each -> new ConstraintStatement(
                        name(each).getLocalName(), String.valueOf(each.rawArgument()), in(each)))
                .toList();
    }

    private static QName name(DeclaredStatement<?> statement) {
        return statement.statementDefinition().getStatementName();
    }

    /** The substatements with this keyword. */
    public List<ConstraintStatement> all(String wanted) {
        return children.stream().filter(child -> child.keyword.equals(wanted)).toList();
    }

    /** The argument of the first substatement with this keyword. */
    public Optional<String> argumentOf(String wanted) {
        return all(wanted).stream().map(ConstraintStatement::argument).findFirst();
    }
}
