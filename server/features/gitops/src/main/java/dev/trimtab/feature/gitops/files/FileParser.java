package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.git.AdapterHeader;
import dev.trimtab.documents.DocumentException;
import dev.trimtab.documents.DocumentReader;
import dev.trimtab.documents.Node;
import dev.trimtab.documents.Sealed;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads one file by the model. Whether its values are valid is for the transaction to say. For one use. */
final class FileParser {
    private final TargetId target;
    private final SealingKeys keys;
    private final References references;
    private final Map<Path, ParsedFile.Secret> sealed = new HashMap<>();

    FileParser(TargetId target, SealingKeys keys, References references) {
        this.references = references;
        this.target = target;
        this.keys = keys;
    }

    /**
     * Reads the file of an entry of {@code schema}, or that of the root.
     *
     * @throws DocumentException with the line and the reason
     */
    ParsedFile parse(SchemaNode schema, String text) {
        if (AdapterHeader.isIn(text)) {
            throw new DocumentException(
                    1,
                    "the adapter git wrote this file, without secrets, so it cannot be read back; use the repository's"
                            + " write-back or 'trimtab export' in place of the adapter");
        }
        Node document = DocumentReader.DEFAULT.one(text);
        Path top = schema.kind() == Kind.ROOT ? Path.ROOT : entry(schema, schema.path(), document);
        return new ParsedFile(
                top, Values.members(schema, object(schema, top, document)), sealed, references.names(), text);
    }

    private Path entry(SchemaNode list, Path path, Node node) {
        ObjectNode values = Values.object();
        for (SchemaNode key : list.keyNodes()) {
            Map<String, Node> members = mapping(list, node).members();
            Node value = members.getOrDefault(Values.name(key), members.get(key.qualifiedName()));
            if (value == null || value.isNull()) {
                throw new DocumentException(
                        node.line(), "an entry of '" + list.name() + "' needs its key '" + key.name() + "'");
            }
            values.set(
                    Values.name(key),
                    opened(key, path.child(Values.name(key)), value).orElseGet(() -> plain(key, value)));
        }
        return Values.entry(list, path, values);
    }

    private static Node.Mapping mapping(SchemaNode schema, Node node) {
        if (node instanceof Node.Mapping mapping) {
            return mapping;
        }
        throw new DocumentException(
                node.line(),
                (schema.name().isEmpty() ? "a configuration" : "'" + schema.name() + "'")
                        + " needs an object here, such as 'name: value'");
    }

    private ObjectNode object(SchemaNode schema, Path path, Node node) {
        ObjectNode object = Values.object();
        mapping(schema, node).members().forEach((name, member) -> {
            if (name.equals("@")) {
                object.set(name, annotations(schema, member));
                return;
            }
            boolean isAnnotation = name.startsWith("@");
            SchemaNode child = child(schema, name.substring(isAnnotation ? 1 : 0), member);
            JsonNode value =
                    isAnnotation ? annotations(schema, member) : value(child, path.child(Values.name(child)), member);
            if (object.replace((isAnnotation ? "@" : "") + Values.name(child), value) != null) {
                throw new DocumentException(member.line(), "'" + name + "' is there twice");
            }
            if (isAnnotation && !mapping(schema, node).members().containsKey(name.substring(1))) {
                throw new DocumentException(member.line(), "'" + name + "' annotates what is not there");
            }
        });
        return object;
    }

    private static SchemaNode child(SchemaNode schema, String name, Node member) {
        SchemaNode child = name.startsWith("@") ? null : schema.child(name);
        if (child == null) {
            throw new DocumentException(
                    member.line(),
                    schema.ambiguity(name).orElse("the model has no '" + name + "' in " + schema.path()));
        }
        if (!child.config()) {
            throw new DocumentException(member.line(), "'" + name + "' is state, which cannot be configured");
        }
        if (member.isNull()) {
            throw new DocumentException(
                    member.line(), "'" + name + "' has no value; leave it out, or write \"\" for an empty text");
        }
        if (Layout.isSplit(child)) {
            throw new DocumentException(
                    member.line(),
                    "each entry of '" + name + "' is a file of its own, in the folder " + Layout.folder(child));
        }
        return child;
    }

    private static JsonNode annotations(SchemaNode schema, Node node) {
        SchemaNode defined = schema.root().annotations();
        if (node instanceof Node.Sequence list) {
            return Values.array(
                    list.items().stream().map(item -> annotations(schema, item)).toList());
        }
        if (defined == null || !(node instanceof Node.Mapping mapping)) {
            return node.json();
        }
        ObjectNode object = Values.object();
        mapping.members().forEach((name, value) -> {
            SchemaNode leaf = defined.child(name);
            object.set(name, leaf == null ? value.json() : plain(leaf, value));
        });
        return object;
    }

    private JsonNode value(SchemaNode schema, Path path, Node node) {
        if (Values.isLeaf(schema)) {
            return leaf(schema, path, node);
        }
        if (schema.kind() != Kind.LIST) {
            return object(schema, path, node);
        }
        if (!(node instanceof Node.Sequence list)) {
            throw new DocumentException(node.line(), "'" + schema.name() + "' is a list: begin each entry with '- '");
        }
        Map<Path, JsonNode> entries = new LinkedHashMap<>();
        for (Node item : list.items()) {
            Path entry = entry(schema, path, item);
            if (entries.put(entry, object(schema, entry, item)) != null) {
                throw new DocumentException(item.line(), entry + " is there twice");
            }
        }
        return Values.array(entries.values());
    }

    private static JsonNode plain(SchemaNode leaf, Node node) {
        if (leaf.kind() == Kind.ANYDATA) {
            return node.json();
        }
        return switch (node) {
            case Node.Scalar scalar -> Values.typed(leaf, scalar);
            case Node.Sequence list ->
                Values.array(
                        list.items().stream().map(item -> plain(leaf, item)).toList());
            case Node.Mapping _ -> node.json();
        };
    }

    /** What only the model's settings or its value make secret may be plain text: the file may be older than the mark. */
    private JsonNode leaf(SchemaNode leaf, Path path, Node node) {
        if ((leaf.isSecret() || leaf.isMarked() || leaf.canHoldSecret()) && Merge.isMask(node.json())) {
            return node.json();
        }
        Optional<JsonNode> opened = opened(leaf, path, node);
        if (opened.isPresent()) {
            sealed.put(path, new ParsedFile.Secret(opened.get(), node.json().asText()));
            return opened.get();
        }
        if (leaf.isSecretInYang()) {
            throw new DocumentException(node.line(), "a secret must be sealed; use " + command(path));
        }
        JsonNode value = References.isReference(leaf, node) ? references.read(path, node) : plain(leaf, node);
        if (leaf.isMarked() || HeldSecrets.inLeaf(leaf, path, value)) {
            sealed.put(path, new ParsedFile.Secret(value, null));
        }
        return value;
    }

    /** Empty if it is not sealed. A leaf that is no secret any more may still be. */
    private Optional<JsonNode> opened(SchemaNode leaf, Path path, Node node) {
        if (!(node instanceof Node.Scalar scalar) || !scalar.text().startsWith(Sealed.PREFIX)) {
            return Optional.empty();
        }
        Path place = SealingKeys.leaf(leaf, path);
        Optional<JsonNode> value = keys.open(target, place, scalar.text());
        if (value.isEmpty() && (leaf.isSecret() || leaf.isMarked())) {
            throw new DocumentException(
                    node.line(),
                    "the secret is sealed to another key or for another path; give the server the sealing key, or use "
                            + command(place));
        }
        return value.map(json -> typed(leaf, json, node.line()));
    }

    /** People seal numbers as text. */
    private static JsonNode typed(SchemaNode leaf, JsonNode value, int line) {
        if (!value.isTextual()
                || leaf.kind() != Kind.LEAF
                || !leaf.type().resolved().members().isEmpty()) {
            return value;
        }
        JsonNode typed = Values.typed(leaf, new Node.Scalar(line, value.asText(), true));
        return typed.isNull() ? value : typed;
    }

    private String command(Path leaf) {
        return "'trimtab seal --target " + target + " " + leaf + "'";
    }
}
