package dev.trimtab.apigen;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.schema.ChoiceStep;
import dev.trimtab.engine.schema.ConstraintStatement;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.model.api.ElementCountConstraint;
import org.opendaylight.yangtools.yang.model.api.ElementCountConstraintAware;

/** Says data nodes as JSON schemas. What stands in the place of an object, such as a reference to it, is up to a {@link Layout}. */
final class NodeSchemas {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final LoadedModel model;
    private final Layout layout;

    NodeSchemas(LoadedModel model, Layout layout) {
        this.model = model;
        this.layout = layout;
    }

    /** How the schemas of several nodes hang together, and what their readers need besides. */
    interface Layout {
        /** What stands in the place of a container or a list entry; null to leave out what the entries of a list are. */
        @Nullable ObjectNode object(SchemaNode node);

        /** Whether a node is among the members of the object around it. */
        boolean has(SchemaNode node);

        /** What stands for it there, given its own schema. */
        ObjectNode member(SchemaNode node, ObjectNode schema);

        /** Whether a member that is mandatory is in every such object. */
        boolean requires(SchemaNode node);
    }

    ObjectNode of(SchemaNode node) {
        return switch (node.kind()) {
            case ROOT, CONTAINER -> Objects.requireNonNull(layout.object(node));
            case LIST -> list(node);
            case LEAF -> described(node, leaf(node));
            case LEAF_LIST -> described(node, leafList(node));
            case ANYDATA -> described(node, JSON.objectNode());
        };
    }

    /** What the members of a container or list entry are. */
    ObjectNode object(SchemaNode node) {
        ObjectNode schema = JSON.objectNode().put("type", "object");
        if (node.kind() == SchemaNode.Kind.LIST) {
            describe(node, schema);
            Constraints.musts(node, schema);
        } else {
            described(node, schema);
        }
        schema.put("additionalProperties", false);
        ArrayNode required = JSON.arrayNode();
        ObjectNode properties = JSON.objectNode();
        for (SchemaNode child : node.children()) {
            if (!layout.has(child)) {
                continue;
            }
            properties.set(name(child), member(child));
            if (isRequired(child) && layout.requires(child)) {
                required.add(name(child));
            }
        }
        if (!required.isEmpty()) {
            schema.set("required", required);
        }
        schema.set("properties", properties);
        return schema;
    }

    /** The name in the JSON form without modules. */
    static String name(SchemaNode node) {
        return node.path().elements().getLast().name();
    }

    private ObjectNode member(SchemaNode child) {
        ObjectNode schema = of(child);
        if (!child.choices().isEmpty()) {
            ChoiceStep inner = child.choices().getLast();
            schema.putObject("x-yang-choice")
                    .put("choice", inner.choice().getLocalName())
                    .put("case", inner.caseName().getLocalName());
        }
        return layout.member(child, schema);
    }

    /** RFC 7950 section 3, "mandatory node"; what lies in a choice is required only once its case is chosen. */
    private static boolean isRequired(SchemaNode node) {
        if (node.isKey()) {
            return true;
        }
        if (!node.choices().isEmpty() || !node.config()) {
            return false;
        }
        return switch (node.kind()) {
            case LEAF, ANYDATA -> node.mandatory();
            case LIST, LEAF_LIST -> minElements(node) > 0;
            case CONTAINER -> !node.presence() && node.children().stream().anyMatch(NodeSchemas::isRequired);
            case ROOT -> false;
        };
    }

    private ObjectNode list(SchemaNode node) {
        ObjectNode schema = describe(node, JSON.objectNode().put("type", "array"));
        ObjectNode entry = layout.object(node);
        if (entry != null) {
            schema.set("items", entry);
        }
        elementCount(node, schema);
        if (!node.keys().isEmpty()) {
            schema.put("x-yang-key", String.join(" ", node.keys()));
        }
        Constraints.unique(node, schema);
        Constraints.whens(model, node, schema);
        return schema;
    }

    /** Without what depends on the place of the leaf in the model. */
    static ObjectNode leaf(SchemaNode node) {
        ObjectNode schema = TypeSchemas.of(node.type());
        if (node.config() && !node.defaults().isEmpty()) {
            setDefault(node.type(), node.defaults().getFirst(), schema);
        }
        return schema;
    }

    private static ObjectNode leafList(SchemaNode node) {
        ObjectNode schema = JSON.objectNode().put("type", "array");
        schema.set("items", TypeSchemas.of(node.type()));
        schema.put("uniqueItems", node.config());
        elementCount(node, schema);
        return schema;
    }

    private static void setDefault(LeafType type, String text, ObjectNode schema) {
        switch (type.resolved().base()) {
            case BOOLEAN -> schema.put("default", Boolean.parseBoolean(text));
            case INT8, INT16, INT32, UINT8, UINT16, UINT32 -> schema.put("default", new BigInteger(text));
            default -> schema.put("default", text);
        }
    }

    private static void elementCount(SchemaNode node, ObjectNode schema) {
        if (minElements(node) > 0) {
            schema.put("minItems", minElements(node));
        }
        ElementCountConstraint count =
                count(node).isEmpty() ? null : count(node).getFirst();
        if (count != null && count.getMaxElements() != null) {
            schema.put("maxItems", count.getMaxElements());
        }
        if (node.orderedByUser()) {
            schema.put("x-yang-ordered-by", "user");
        }
    }

    private static int minElements(SchemaNode node) {
        return count(node).stream()
                .map(ElementCountConstraint::getMinElements)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(0);
    }

    private static List<ElementCountConstraint> count(SchemaNode node) {
        return node.effective() instanceof ElementCountConstraintAware aware
                ? aware.getElementCountConstraint().stream().toList()
                : List.of();
    }

    private ObjectNode described(SchemaNode node, ObjectNode schema) {
        describe(node, schema);
        if (node.presence()) {
            schema.put("x-yang-presence", true);
        }
        Constraints.musts(node, schema);
        Constraints.whens(model, node, schema);
        return schema;
    }

    private static ObjectNode describe(SchemaNode node, ObjectNode schema) {
        if (!node.description().isEmpty()) {
            schema.put("description", Constraints.flowing(node.description()));
        }
        if (node.isSecret() || node.isSecretList()) {
            schema.put("x-yang-secret", true);
        }
        referredModel(node).ifPresent(name -> schema.put("x-refers-to-model", name));
        return node.config() ? schema : schema.put("readOnly", true);
    }

    /** The model of the other target, if the leaf refers to an entry there or names that target for a sibling. */
    private static Optional<String> referredModel(SchemaNode node) {
        SchemaNode parent = node.parent();
        if (parent == null || node.kind() != SchemaNode.Kind.LEAF) {
            return Optional.empty();
        }
        Optional<String> asTarget = Optional.of("../" + node.name());
        return parent.children().stream()
                .flatMap(sibling -> ConstraintStatement.of(sibling, "refers-to").stream()
                        .filter(statement -> sibling.equals(node)
                                || statement.argumentOf("target").equals(asTarget)))
                .flatMap(statement -> statement.argumentOf("model").stream())
                .findFirst();
    }
}
