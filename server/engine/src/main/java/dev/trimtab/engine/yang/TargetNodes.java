package dev.trimtab.engine.yang;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.ir.IRStatement;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;
import org.opendaylight.yangtools.yang.model.api.stmt.SchemaNodeIdentifier;
import org.opendaylight.yangtools.yang.model.api.stmt.SchemaTreeEffectiveStatement;

/** Finds the nodes that augments and deviations name. */
record TargetNodes(Sources sources, EffectiveModelContext schema) {

    /** Empty for a node that is under a feature that is not enabled, or deviated away. */
    Optional<SchemaTreeEffectiveStatement<?>> of(Source source, IRStatement statement) {
        return target(source, Statements.argument(statement)).flatMap(schema::findSchemaTreeNode);
    }

    Optional<SchemaNodeIdentifier> target(Source source, String path) {
        List<QName> steps = Arrays.stream(path.strip().split("/", -1))
                .filter(step -> !step.isBlank())
                .map(step -> qname(source, step.strip()))
                .flatMap(Optional::stream)
                .toList();
        return steps.isEmpty() ? Optional.empty() : Optional.of(SchemaNodeIdentifier.Absolute.of(steps));
    }

    private Optional<QName> qname(Source source, String step) {
        int colon = step.indexOf(':');
        return module(source, step.substring(0, Math.max(0, colon)))
                .map(module -> QName.create(module.qnameModule(), step.substring(colon + 1)));
    }

    private Optional<Source> module(Source source, String prefix) {
        if (prefix.isEmpty() || prefix.equals(source.prefix())) {
            return sources.wholeModule(source).stream().filter(Source::isModule).findFirst();
        }
        return source.imports().stream()
                .filter(reference -> reference.prefix().equals(prefix))
                .findFirst()
                .flatMap(sources::imported);
    }
}
