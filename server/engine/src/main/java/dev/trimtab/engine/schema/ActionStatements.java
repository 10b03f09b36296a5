package dev.trimtab.engine.schema;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.model.api.ActionNodeContainer;
import org.opendaylight.yangtools.yang.model.api.ContainerLike;
import org.opendaylight.yangtools.yang.model.api.DataNodeContainer;
import org.opendaylight.yangtools.yang.model.api.OperationDefinition;
import org.opendaylight.yangtools.yang.model.api.SchemaContext;

/** Reads actions and RPCs from yangtools' schema. */
final class ActionStatements {
    private ActionStatements() {}

    /** Those of implemented modules, by name. */
    static List<OperationDefinition> of(DataNodeContainer container, ImplementedModules modules) {
        Collection<? extends OperationDefinition> all = switch (container) {
            case SchemaContext root -> root.getOperations();
            case ActionNodeContainer node -> node.getActions();
            default -> List.of();
        };
        return all.isEmpty()
                ? List.of()
                : all.stream()
                        .filter(action -> modules.contains(action.getQName().getModule()))
                        .sorted(Comparator.comparing(OperationDefinition::getQName))
                        .map(OperationDefinition.class::cast)
                        .toList();
    }

    /** The plain name, unless it means a data node, another module's action, or nothing. */
    static String pathName(
            OperationDefinition action,
            List<OperationDefinition> siblings,
            SchemaNode parent,
            ImplementedModules modules,
            PlainNames plainNames) {
        String name = action.getQName().getLocalName();
        String module = modules.name(action.getQName().getModule());
        List<String> owners = siblings.stream()
                .map(OperationDefinition::getQName)
                .filter(other -> other.getLocalName().equals(name))
                .map(other -> modules.name(other.getModule()))
                .toList();
        return parent.child(name) == null && plainNames.mean(module, parent.module(), owners)
                ? name
                : module + ":" + name;
    }

    /** Of the container that stands for the input or the output. */
    static SchemaFacts facts(OperationDefinition action, ContainerLike parameters, ImplementedModules modules) {
        QName name = action.getQName();
        return SchemaFacts.plain(
                name,
                name.getLocalName(),
                modules.name(name.getModule()),
                SchemaNode.Kind.CONTAINER,
                action.getDescription().orElse(""),
                parameters);
    }
}
