package dev.trimtab.engine.type;

import java.util.NoSuchElementException;
import java.util.Optional;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.common.QNameModule;
import org.opendaylight.yangtools.yang.model.api.PathExpression;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;
import org.opendaylight.yangtools.yang.model.api.TypedDataSchemaNode;
import org.opendaylight.yangtools.yang.model.api.meta.EffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.ActionEffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.InputEffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.OutputEffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.RpcEffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.type.LeafrefTypeDefinition;
import org.opendaylight.yangtools.yang.model.util.SchemaInferenceStack;
import org.opendaylight.yangtools.yang.xpath.api.YangLocationPath;

/**
 * Follows leafrefs that begin in the input or output of an action. yangtools counts {@code input} and {@code output} as a level of their own;
 * RFC 7950 section 6.4.1 does not.
 */
final class ParameterLeafrefs {
    private static final int CHAIN_MAX = 100;

    private ParameterLeafrefs() {}

    /** The name of the {@code input} or {@code output} that {@code place} is in. */
    static Optional<QName> around(SchemaInferenceStack place) {
        return place.toInference().statementPath().stream()
                .filter(ParameterLeafrefs::isParameters)
                .map(statement -> (QName) statement.argument())
                .findFirst();
    }

    /**
     * Moves {@code place} along a chain of leafrefs, and gives the type at its end.
     *
     * @throws IllegalArgumentException if it leads to no node, or back to itself
     */
    static TypeDefinition<?> follow(LeafrefTypeDefinition first, SchemaInferenceStack place) {
        TypeDefinition<?> type = first;
        for (int length = 0; type instanceof LeafrefTypeDefinition leafref; length++) {
            if (length == CHAIN_MAX) {
                throw new IllegalArgumentException("the leafref loops back to itself");
            }
            PathExpression path = leafref.getPathStatement();
            Optional<QName> parameters = around(place);
            if (parameters.isPresent() && path.getSteps() instanceof PathExpression.LocationPathSteps steps) {
                walk(steps.getLocationPath(), place, parameters.get());
            } else {
                place.resolvePathExpression(path);
            }
            if (!(place.currentStatement() instanceof TypedDataSchemaNode leaf)) {
                throw new IllegalStateException("the leafref leads to no leaf");
            }
            type = leaf.getType();
        }
        return type;
    }

    private static void walk(YangLocationPath path, SchemaInferenceStack place, QName parameters) {
        QNameModule module = ((QName) place.currentStatement().argument()).getModule();
        Object action = place.toInference().statementPath().stream()
                .filter(statement ->
                        statement instanceof ActionEffectiveStatement || statement instanceof RpcEffectiveStatement)
                .findFirst()
                .orElseThrow()
                .argument();
        if (path.isAbsolute()) {
            place.clear();
        }
        for (YangLocationPath.Step step : path.getSteps()) {
            if (step instanceof YangLocationPath.QNameStep child) {
                QName name = child.getQName() instanceof QName bound
                        ? bound
                        : child.getQName().bindTo(module);
                if (name.equals(action)) {
                    place.enterSchemaTree(name);
                    place.enterSchemaTree(parameters);
                } else {
                    place.enterDataTree(name);
                }
            } else if (place.isEmpty()) {
                throw new IllegalArgumentException("the leafref leads above the root", new NoSuchElementException());
            } else if (isParameters(place.currentStatement())) {
                place.exit();
                place.exit();
            } else {
                place.exitToDataTree();
            }
        }
    }

    private static boolean isParameters(EffectiveStatement<?, ?> statement) {
        return statement instanceof InputEffectiveStatement || statement instanceof OutputEffectiveStatement;
    }
}
