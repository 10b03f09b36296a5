package dev.trimtab.cli.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.cli.client.ConfigPath;
import dev.trimtab.cli.client.Schemas;
import dev.trimtab.client.RefusedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node of a target's model. Its JSON schema is fetched when it is first needed, and once. Where the server does not tell it, the
 * schema is missing; the change itself then gets the server's answer. Not thread-safe.
 */
public final class ModelNode {
    private final @Nullable ModelNode parent;
    private final String name;
    private final Source source;
    private final Map<String, ModelNode> children = new HashMap<>();
    private @Nullable JsonNode schema;

    private ModelNode(@Nullable ModelNode parent, String name, Source source) {
        this.parent = parent;
        this.name = name;
        this.source = source;
    }

    /** The root of a model. */
    public static ModelNode root(Supplier<Schemas> model) {
        return new ModelNode(null, "", new Source(model));
    }

    /** The input of the action at {@code path}. */
    public static ModelNode input(Supplier<Schemas> model, ConfigPath path) {
        return new ModelNode(null, path.text(), new Source(model));
    }

    /** The node that a path from this one leads to. */
    public ModelNode at(ConfigPath path) {
        ModelNode node = this;
        for (ConfigPath.Element element : path.elements()) {
            node = node.child(element.name());
        }
        return node;
    }

    ModelNode child(String member) {
        return children.computeIfAbsent(member, _ -> new ModelNode(this, member, source));
    }

    /** The name that the model has for a member, which may be written with or without its module. */
    String memberName(String member) {
        return properties().has(member) || !properties().has(localName(member)) ? member : localName(member);
    }

    boolean has(String member) {
        return properties().has(memberName(member));
    }

    /** The keys of a list; empty for every other node. */
    List<String> keys() {
        String keys = schema().path("x-yang-key").asText();
        return keys.isEmpty() ? List.of() : List.of(keys.split(" ", -1));
    }

    /** The schema of a leaf, of the values of a leaf-list, of a container or of the entries of a list. */
    JsonNode valueSchema() {
        return schema().has("items") ? schema().path("items") : schema();
    }

    private JsonNode properties() {
        return valueSchema().path("properties");
    }

    private JsonNode schema() {
        if (schema == null) {
            schema = find();
        }
        return schema;
    }

    /** The schema of a node has those of its leaves and containers, and names its lists only. */
    private JsonNode find() {
        if (parent == null) {
            return source.fetch(name.isEmpty() ? "/" : name);
        }
        JsonNode member = parent.properties().path(parent.memberName(name));
        return member.path("x-yang-kind").asText().equals("list") && !member.has("items")
                ? source.fetch(member.path("x-yang-path").asText())
                : member;
    }

    private static String localName(String member) {
        return member.substring(member.indexOf(':') + 1);
    }

    private static final class Source {
        private final Supplier<Schemas> model;
        private @Nullable Schemas schemas;

        private Source(Supplier<Schemas> model) {
            this.model = model;
        }

        private JsonNode fetch(String path) {
            try {
                if (schemas == null) {
                    schemas = model.get();
                }
                return schemas.at(new ConfigPath(path));
            } catch (RefusedException e) {
                int status = e.problem().status();
                if (status != 403 && status != 404) {
                    throw e;
                }
                return MissingNode.getInstance();
            }
        }
    }
}
