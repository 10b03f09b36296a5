package dev.trimtab.engine.schema;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.yang.Effective;
import dev.trimtab.engine.yang.Fault;
import dev.trimtab.engine.yang.Omissions;
import dev.trimtab.engine.yang.ParsedSchema;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.model.api.AugmentationSchemaNode;
import org.opendaylight.yangtools.yang.model.api.AugmentationTarget;
import org.opendaylight.yangtools.yang.model.api.CaseSchemaNode;
import org.opendaylight.yangtools.yang.model.api.ChoiceSchemaNode;
import org.opendaylight.yangtools.yang.model.api.ContainerLike;
import org.opendaylight.yangtools.yang.model.api.ContainerSchemaNode;
import org.opendaylight.yangtools.yang.model.api.DataNodeContainer;
import org.opendaylight.yangtools.yang.model.api.DataSchemaNode;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;
import org.opendaylight.yangtools.yang.model.api.LeafListSchemaNode;
import org.opendaylight.yangtools.yang.model.api.LeafSchemaNode;
import org.opendaylight.yangtools.yang.model.api.ListSchemaNode;
import org.opendaylight.yangtools.yang.model.api.MandatoryAware;
import org.opendaylight.yangtools.yang.model.api.OperationDefinition;
import org.opendaylight.yangtools.yang.model.api.SchemaContext;
import org.opendaylight.yangtools.yang.model.api.TypedDataSchemaNode;
import org.opendaylight.yangtools.yang.model.api.UserOrderedAware;
import org.opendaylight.yangtools.yang.model.api.meta.EffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.SchemaNodeIdentifier;
import org.opendaylight.yangtools.yang.model.ri.type.BaseTypes;
import org.opendaylight.yangtools.yang.model.util.SchemaInferenceStack;

/** Builds the tree of {@link SchemaNode} of a parsed model: implemented data nodes only, choices looked through. */
final class SchemaBuilder {
    private final EffectiveModelContext schema;
    private final ImplementedModules modules;
    private final SchemaInferenceStack place;
    private final LeafTypes types;
    private final PlainNames plainNames;
    private final Set<SchemaNodeIdentifier> removedParameters;
    private final boolean inAction;
    private final Omissions omissions;
    private final boolean isLenient;
    private final List<String> warnings = new ArrayList<>();

    SchemaBuilder(
            ParsedSchema parsed,
            ImplementedModules modules,
            PlainNames plainNames,
            Omissions omissions,
            boolean isLenient) {
        this.omissions = omissions;
        this.isLenient = isLenient;
        this.plainNames = plainNames;
        this.schema = parsed.schema();
        this.modules = modules;
        this.place = SchemaInferenceStack.of(schema);
        this.types = new LeafTypes(parsed, modules);
        this.removedParameters = parsed.removedParameters();
        this.inAction = false;
    }

    /** A builder for what is in an action at the present place of {@code outer}. */
    private SchemaBuilder(SchemaBuilder outer) {
        this.plainNames = outer.plainNames;
        this.schema = outer.schema;
        this.modules = outer.modules;
        this.place = outer.place.copy();
        this.types = outer.types;
        this.removedParameters = outer.removedParameters;
        this.inAction = true;
        this.omissions = outer.omissions;
        this.isLenient = outer.isLenient;
    }

    /** The actions that were left out, one sentence each. */
    List<String> warnings() {
        return warnings;
    }

    SchemaNode build() {
        var facts = SchemaFacts.plain(SchemaContext.NAME, "", "", SchemaNode.Kind.ROOT, "", null);
        var root = new SchemaNode(facts, null, "");
        types.rootIs(root);
        addChildren(root, schema);
        new AnnotationSchema(schema, modules, types).addTo(root);
        return root;
    }

    /** A child whose node is not built yet, with the choices on the way to it. */
    private record Found(DataSchemaNode node, List<ChoiceStep> choices) {}

    private void addChildren(SchemaNode parent, DataNodeContainer container) {
        List<Found> found = new ArrayList<>();
        collect(container, List.of(), found);
        if (parent.kind() != SchemaNode.Kind.ROOT) {
            found.sort(Comparator.comparing(child -> module(child).equals(parent.module()) ? "" : module(child)));
        }
        Map<String, List<String>> owners = found.stream()
                .collect(groupingBy(child -> child.node.getQName().getLocalName(), mapping(this::module, toList())));
        List<SchemaNode> children = new ArrayList<>(found.size());
        for (Found child : found) {
            place.enterDataTree(child.node.getQName());
            children.add(node(parent, child, pathName(child, parent, owners)));
            place.exitToDataTree();
        }
        parent.adopt(SchemaChildren.of(children));
        addActions(parent, container);
    }

    /** A faulty action is left out, so that the data of a stored model stays usable. */
    private void addActions(SchemaNode parent, DataNodeContainer container) {
        List<OperationDefinition> found = ActionStatements.of(container, modules);
        List<SchemaAction> actions = new ArrayList<>();
        for (OperationDefinition action : found) {
            String name = ActionStatements.pathName(action, found, parent, modules, plainNames);
            try {
                actions.add(new SchemaAction(
                        new SchemaBuilder(this).parameters(parent, action, action.getInput(), name),
                        new SchemaBuilder(this).parameters(parent, action, action.getOutput(), name)));
            } catch (ModelLoadException e) {
                warnings.add("action " + parent.path().child(name) + " cannot be called: " + e.getMessage());
            }
        }
        parent.offer(actions);
    }

    private SchemaNode parameters(
            SchemaNode parent, OperationDefinition action, ContainerLike parameters, String pathName) {
        var node = new SchemaNode(ActionStatements.facts(action, parameters, modules), parent, pathName);
        place.enterSchemaTree(action.getQName());
        place.enterSchemaTree(parameters.getQName());
        if (removedParameters.contains(place.toSchemaNodeIdentifier())) {
            node.adopt(SchemaChildren.of(List.of()));
        } else {
            addChildren(node, parameters);
        }
        return node;
    }

    private void collect(DataNodeContainer container, List<ChoiceStep> choices, List<Found> found) {
        for (DataSchemaNode child : inFixedOrder(container, container.getChildNodes())) {
            if (!modules.contains(child.getQName().getModule())) {
                continue;
            }
            if (child instanceof ChoiceSchemaNode choice) {
                for (CaseSchemaNode inCase : inFixedOrder(choice, choice.getCases())) {
                    collect(inCase, plus(choices, ChoiceStep.of(choice, inCase)), found);
                }
            } else {
                found.add(new Found(child, choices));
            }
        }
    }

    /** yangtools applies augmentations in another order at each load. Here the name of its first node places each. */
    private static <T extends DataSchemaNode> Collection<T> inFixedOrder(Object parent, Collection<T> children) {
        if (!(parent instanceof AugmentationTarget target)
                || target.getAvailableAugmentations().size() < 2) {
            return children;
        }
        Map<QName, String> places = new HashMap<>();
        for (AugmentationSchemaNode augmentation : target.getAvailableAugmentations()) {
            List<QName> names = augmentation.getChildNodes().stream()
                    .map(DataSchemaNode::getQName)
                    .toList();
            names.forEach(name -> places.put(name, names.getFirst().getLocalName()));
        }
        return children.stream()
                .sorted(Comparator.comparing(child -> places.getOrDefault(child.getQName(), "")))
                .toList();
    }

    private static List<ChoiceStep> plus(List<ChoiceStep> choices, ChoiceStep step) {
        return Stream.concat(choices.stream(), Stream.of(step)).toList();
    }

    private String module(Found child) {
        return modules.name(child.node.getQName().getModule());
    }

    /** The plain name, unless it means another module's node or none. */
    private String pathName(Found child, SchemaNode parent, Map<String, List<String>> owners) {
        String name = child.node.getQName().getLocalName();
        String module = module(child);
        return plainNames.mean(module, parent.module(), owners.getOrDefault(name, List.of()))
                ? name
                : module + ":" + name;
    }

    private SchemaNode node(SchemaNode parent, Found found, String pathName) {
        var node = new SchemaNode(facts(parent, found, pathName), parent, pathName);
        if (found.node instanceof DataNodeContainer container) {
            addChildren(node, container);
        } else {
            node.adopt(SchemaChildren.NONE);
        }
        return node;
    }

    private SchemaFacts facts(SchemaNode parent, Found found, String pathName) {
        DataSchemaNode node = found.node;
        String module = modules.name(node.getQName().getModule());
        LeafType type = null;
        List<Object> defaults = List.of();
        if (node instanceof TypedDataSchemaNode leaf) {
            Path path = parent.path().child(pathName);
            type = type(leaf, path);
            defaults = defaults(leaf, type, parent, path);
        }
        return new SchemaFacts(
                node.getQName(),
                node.getQName().getLocalName(),
                module,
                kind(node),
                inAction || node.effectiveConfig().orElse(parent.config()),
                node instanceof ContainerSchemaNode container && container.isPresenceContainer(),
                node instanceof MandatoryAware aware && aware.isMandatory(),
                node instanceof UserOrderedAware<?> ordered && (inAction || ordered.isUserOrdered()),
                keys(node),
                type,
                defaults,
                canonical(defaults, type),
                node.getDescription().orElse(""),
                node,
                found.choices,
                isSecret(parent, found));
    }

    /** What is marked, and all below it; but keys are part of paths, which everybody reads. */
    private static boolean isSecret(SchemaNode parent, Found found) {
        String name = found.node.getQName().getLocalName();
        boolean isKey = parent.keys().contains(name)
                && parent.qname().getModule().equals(found.node.getQName().getModule());
        if (isKey && SecretMark.isOn(found.node)) {
            throw new ModelLoadException(
                    "leaf " + name + " of " + parent.path() + " is a key, which paths show; it cannot be secret", null);
        }
        return !isKey
                && (parent.isSecret()
                        || SecretMark.isOn(found.node)
                        || found.choices.stream().anyMatch(SecretMark::isOn));
    }

    /** yangtools' parser lets a leafref pass that leads nowhere. */
    private LeafType type(TypedDataSchemaNode leaf, Path path) {
        try {
            return types.of(leaf, place);
        } catch (IllegalArgumentException | IllegalStateException e) {
            omit(leaf, path, LeafrefFaults.reason(leaf.getType(), e), "any text is taken");
            return types.of(BaseTypes.stringType(), leaf.getQName().getModule());
        }
    }

    /** yangtools' parser does not compare a default with its type. */
    private List<Object> defaults(TypedDataSchemaNode leaf, LeafType type, SchemaNode parent, Path path) {
        try {
            return types.defaults(leaf, type, parent);
        } catch (InvalidValueException | IllegalArgumentException | IllegalStateException e) {
            omit(leaf, path, "has a default that does not fit its type: " + e.getMessage(), "it has no default");
            return List.of();
        }
    }

    private void omit(TypedDataSchemaNode leaf, Path path, String reason, String outcome) {
        Fault fault = Effective.fault(statement(leaf), "at " + path + " " + reason);
        if (inAction && !isLenient) {
            throw new ModelLoadException(fault.toString(), null);
        }
        omissions.addOnce(Effective.fault(statement(leaf), outcome).toString(), fault, outcome);
    }

    private static EffectiveStatement<?, ?> statement(TypedDataSchemaNode leaf) {
        return switch (leaf) {
            case LeafSchemaNode node -> node.asEffectiveStatement();
            case LeafListSchemaNode node -> node.asEffectiveStatement();
            default -> throw new IllegalStateException("neither leaf nor leaf-list: " + leaf);
        };
    }

    private static List<String> canonical(List<Object> defaults, @Nullable LeafType type) {
        return type == null ? List.of() : defaults.stream().map(type::canonical).toList();
    }

    private static List<String> keys(DataSchemaNode node) {
        return node instanceof ListSchemaNode list
                ? list.getKeyDefinition().stream().map(QName::getLocalName).toList()
                : List.of();
    }

    private static SchemaNode.Kind kind(DataSchemaNode node) {
        return switch (node) {
            case ContainerSchemaNode _ -> SchemaNode.Kind.CONTAINER;
            case ListSchemaNode _ -> SchemaNode.Kind.LIST;
            case LeafSchemaNode _ -> SchemaNode.Kind.LEAF;
            case LeafListSchemaNode _ -> SchemaNode.Kind.LEAF_LIST;
            default -> SchemaNode.Kind.ANYDATA;
        };
    }
}
