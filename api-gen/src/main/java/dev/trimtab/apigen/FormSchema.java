package dev.trimtab.apigen;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.schema.ChoiceStep;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;

/**
 * The JSON schema of one node, from which a program can draw a form without knowing the model: with all containers below the node,
 * and with the lists below it named only, so that the schema of a large model is read in parts.
 */
public final class FormSchema implements NodeSchemas.Layout {
    private final SchemaNode top;
    private final NodeSchemas schemas;

    private final boolean withLists;

    private FormSchema(LoadedModel model, SchemaNode top, boolean withLists) {
        this.withLists = withLists;
        this.top = top;
        this.schemas = new NodeSchemas(model, this);
    }

    /** Schema of {@code node}, which belongs to {@code model}: JSON Schema 2020-12 with {@code x-yang-} members. */
    public static ObjectNode of(LoadedModel model, SchemaNode node) {
        var form = new FormSchema(model, node, false);
        return form.member(node, form.schemas.of(node));
    }

    /** The same with the entries of all lists below the node, as for the input of an action. */
    public static ObjectNode whole(LoadedModel model, SchemaNode node) {
        var form = new FormSchema(model, node, true);
        return form.member(node, form.schemas.of(node));
    }

    @Override
    public @Nullable ObjectNode object(SchemaNode node) {
        if (node.kind() == SchemaNode.Kind.LIST && node != top && !withLists) {
            return null;
        }
        ObjectNode schema = schemas.object(node);
        choices(node, schema);
        if (!node.actions().isEmpty()) {
            ArrayNode names = schema.putArray("x-yang-actions");
            node.actions().forEach(action -> names.add(action.name()));
        }
        return schema;
    }

    @Override
    public ObjectNode member(SchemaNode node, ObjectNode schema) {
        schema.put("x-yang-kind", kind(node)).put("x-yang-path", node.path().toString());
        if (!node.config()) {
            schema.put("x-yang-config", false);
        }
        if (node.mandatory()) {
            schema.put("x-yang-mandatory", true);
        }
        if (node.kind() == SchemaNode.Kind.LIST || node.kind() == SchemaNode.Kind.LEAF_LIST) {
            copy(schema, "minItems", "x-yang-min-elements");
            copy(schema, "maxItems", "x-yang-max-elements");
        }
        return schema;
    }

    @Override
    public boolean has(SchemaNode node) {
        return true;
    }

    @Override
    public boolean requires(SchemaNode node) {
        return true;
    }

    private static void copy(ObjectNode schema, String from, String to) {
        if (schema.has(from)) {
            schema.set(to, schema.get(from));
        }
    }

    private static String kind(SchemaNode node) {
        return switch (node.kind()) {
            case ROOT, CONTAINER -> "container";
            case LIST -> "list";
            case LEAF -> "leaf";
            case LEAF_LIST -> "leaf-list";
            case ANYDATA -> "anydata";
        };
    }

    /** The choices between {@code node} and its members, an inner one after that around it. */
    private static void choices(SchemaNode node, ObjectNode schema) {
        Map<QName, ObjectNode> choices = new LinkedHashMap<>();
        for (SchemaNode child : node.children()) {
            ChoiceStep outer = null;
            for (ChoiceStep step : child.choices()) {
                if (!choices.containsKey(step.choice())) {
                    choices.put(step.choice(), choice(step, outer));
                }
                outer = step;
            }
        }
        if (!choices.isEmpty()) {
            schema.putArray("x-yang-choices").addAll(choices.values());
        }
    }

    private static ObjectNode choice(ChoiceStep step, @Nullable ChoiceStep outer) {
        var choice = step.choiceNode();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("choice", step.choice().getLocalName());
        choice.getDescription().ifPresent(text -> json.put("description", Constraints.flowing(text)));
        json.put("mandatory", choice.isMandatory());
        choice.getDefaultCase()
                .ifPresent(
                        theDefault -> json.put("default", theDefault.getQName().getLocalName()));
        ArrayNode cases = json.putArray("cases");
        choice.getCases().forEach(each -> {
            ObjectNode inCase = cases.addObject().put("case", each.getQName().getLocalName());
            each.getDescription().ifPresent(text -> inCase.put("description", Constraints.flowing(text)));
        });
        if (outer != null) {
            json.putObject("x-yang-choice")
                    .put("choice", outer.choice().getLocalName())
                    .put("case", outer.caseName().getLocalName());
        }
        return json;
    }
}
