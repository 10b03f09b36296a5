package dev.trimtab.adapter.provisioning.configrepo;

import static dev.trimtab.adapter.provisioning.configrepo.SharedFiles.OURS;
import static dev.trimtab.adapter.provisioning.configrepo.SharedFiles.THEIRS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/**
 * Sets keys in a YAML file of Ansible variables that people edit, and keeps all their other bytes. Source: ADR 57.
 *
 * <p>Our lines end with a mark. A line that we replace stays as a comment, and comes back when we no longer set its key. The result is
 * parsed again, and refused if anything but our keys has changed.
 */
final class YamlMerge {
    private static final int NODES_MAX = 100_000;
    private static final int DEPTH_MAX = 100;

    private static final String ANCHORS =
            "setting Trimtab's keys would change others too; write them without anchors and aliases";

    private final String path;
    private int nodes;

    /** From then on, a text that cannot be read has lost the anchor of an alias. */
    private boolean isEdited;

    /** @param path for messages */
    YamlMerge(String path) {
        this.path = path;
    }

    /** @param ours objects, texts of one line and booleans */
    String merge(String present, JsonNode ours) throws BackendRefusedException {
        JsonNode before = values(present);
        String text = withoutOurs(present);
        JsonNode expected = overlay(values(text), values(Ansible.yaml(ours)));
        if (expected.equals(before)) {
            return present;
        }
        isEdited = true;
        text = set(text, List.of(), ours);
        if (!values(text).equals(expected)) {
            throw refusal(ANCHORS);
        }
        return text;
    }

    /** The text as it would be without us. One of our mappings stays while others have keys in it. */
    static String withoutOurs(String text) {
        List<String> kept = new ArrayList<>();
        boolean isStillReplaced = false;
        int indentBelow = 0;
        for (String line : lines(text).reversed()) {
            if (line.startsWith(THEIRS)) {
                line = isStillReplaced ? line : line.substring(THEIRS.length());
            } else if (line.contains(OURS) && isContent(line)) {
                isStillReplaced = indentBelow > indent(line);
                if (!isStillReplaced) {
                    continue;
                }
            }
            indentBelow = isContent(line) ? indent(line) : indentBelow;
            kept.add(line);
        }
        return String.join("", kept.reversed());
    }

    private String set(String start, List<String> parents, JsonNode ours) throws BackendRefusedException {
        String text = start;
        for (Map.Entry<String, JsonNode> member : ours.properties()) {
            List<String> keys =
                    Stream.concat(parents.stream(), Stream.of(member.getKey())).toList();
            text = setLine(text, keys, member.getValue());
            if (member.getValue().isObject()) {
                text = set(text, keys, member.getValue());
            }
        }
        return text;
    }

    /** Writes the line of one key, whose parents are there: with its value, or as the head of a mapping. */
    private String setLine(String text, List<String> keys, JsonNode value) throws BackendRefusedException {
        Node mapping = parse(text);
        Node parent = null;
        for (String key : keys.subList(0, keys.size() - 1)) {
            NodeTuple tuple = Objects.requireNonNull(find(mapping, key));
            parent = tuple.getKeyNode();
            mapping = tuple.getValueNode();
        }
        List<String> lines = lines(text);
        String lineBreak = text.contains("\r\n") ? "\r\n" : "\n";
        String entry = Ansible.yaml(Members.object().set(keys.getLast(), value.isObject() ? Members.object() : value));
        NodeTuple own = find(mapping, keys.getLast());
        int column;
        int end;
        if (own == null) {
            column = mapping instanceof MappingNode block && !block.getValue().isEmpty()
                    ? column(block.getValue().getFirst().getKeyNode())
                    : parent == null ? 0 : column(parent) + 2;
            end = parent == null ? lines.size() : end(lines, parent);
        } else if (isSet(lines, own, value, entry, keys)) {
            return text;
        } else {
            column = column(own.getKeyNode());
            end = end(lines, own.getKeyNode());
            lines.subList(line(own.getKeyNode()), end).replaceAll(line -> THEIRS + line);
        }
        if (end > 0 && !lines.get(end - 1).endsWith("\n")) {
            lines.set(end - 1, lines.get(end - 1) + lineBreak);
        }
        String written = value.isObject() ? entry.replace(" {}", "") : entry;
        lines.add(end, " ".repeat(column) + written.strip() + OURS + lineBreak);
        return String.join("", lines);
    }

    private boolean isSet(List<String> lines, NodeTuple own, JsonNode value, String entry, List<String> keys)
            throws BackendRefusedException {
        Node present = own.getValueNode();
        if (!value.isObject()) {
            return values(present, 0).equals(values(entry).path(keys.getLast()));
        }
        if (present instanceof MappingNode mapping && mapping.getFlowStyle() == FlowStyle.BLOCK) {
            return true;
        }
        if (!present.getTag().equals(Tag.NULL)
                && !(present instanceof MappingNode empty && empty.getValue().isEmpty())) {
            throw refusal("write " + String.join(".", keys) + " as a mapping with one key on each line");
        }
        return lines.get(line(own.getKeyNode())).contains(OURS);
    }

    /** The number of the line after a key's value. */
    private static int end(List<String> lines, Node key) {
        int end = line(key) + 1;
        for (int i = end; i < lines.size(); i++) {
            String line = lines.get(i);
            if (isContent(line)) {
                if (indent(line) < column(key)
                        || (indent(line) == column(key) && !line.strip().startsWith("- "))) {
                    break;
                }
                end = i + 1;
            }
        }
        return end;
    }

    /** Of a key that is written twice, Ansible takes the last. */
    private static @Nullable NodeTuple find(@Nullable Node node, String key) {
        return node instanceof MappingNode mapping
                ? mapping.getValue().reversed().stream()
                        .filter(tuple -> tuple.getKeyNode() instanceof ScalarNode name
                                && name.getValue().equals(key))
                        .findFirst()
                        .orElse(null)
                : null;
    }

    private @Nullable Node parse(String text) throws BackendRefusedException {
        nodes = 0;
        try {
            return new Compose(
                            LoadSettings.builder().setSchema(new CoreSchema()).build())
                    .composeString(text)
                    .orElse(null);
        } catch (MarkedYamlEngineException e) { // its message quotes the file, which may have secrets
            throw refusal(
                    isEdited
                            ? ANCHORS
                            : "it is not valid YAML"
                                    + e.getProblemMark()
                                            .map(mark -> " in line " + (mark.getLine() + 1))
                                            .orElse(""));
        } catch (YamlEngineException | StackOverflowError _) {
            throw refusal("it is not valid YAML, or too large");
        }
    }

    private JsonNode values(String text) throws BackendRefusedException {
        Node root = parse(text);
        if (root == null || root.getTag().equals(Tag.NULL)) {
            return Members.object();
        }
        if (!(root instanceof MappingNode mapping) || mapping.getFlowStyle() != FlowStyle.BLOCK) {
            throw refusal("write it as a mapping with one key on each line");
        }
        return values(root, 0);
    }

    /** A tree to compare. Scalars keep their tags, such as {@code !vault}. */
    private JsonNode values(Node node, int depth) throws BackendRefusedException {
        if (++nodes > NODES_MAX || depth > DEPTH_MAX) {
            throw refusal("it has more than " + NODES_MAX + " values, or more than " + DEPTH_MAX + " levels");
        }
        if (node instanceof MappingNode mapping) {
            ObjectNode members = Members.object();
            for (NodeTuple tuple : mapping.getValue()) {
                Node key = tuple.getKeyNode();
                members.set(
                        key instanceof ScalarNode name
                                ? name.getValue()
                                : values(key, depth + 1).toString(),
                        values(tuple.getValueNode(), depth + 1));
            }
            return members;
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode items = JsonNodeFactory.instance.arrayNode();
            for (Node item : sequence.getValue()) {
                items.add(values(item, depth + 1));
            }
            return items;
        }
        return TextNode.valueOf(node.getTag() + " " + ((ScalarNode) node).getValue());
    }

    private static JsonNode overlay(JsonNode theirs, JsonNode ours) {
        if (!(theirs instanceof ObjectNode members) || !ours.isObject()) {
            return ours;
        }
        ours.properties()
                .forEach(each -> members.set(each.getKey(), overlay(members.path(each.getKey()), each.getValue())));
        return members;
    }

    /** With their line breaks. */
    private static List<String> lines(String text) {
        return new ArrayList<>(text.isEmpty() ? List.of() : List.of(text.split("(?<=\n)")));
    }

    private static boolean isContent(String line) {
        return !line.isBlank() && !line.strip().startsWith("#");
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static int line(Node node) {
        return node.getStartMark().orElseThrow().getLine();
    }

    private static int column(Node node) {
        return node.getStartMark().orElseThrow().getColumn();
    }

    private BackendRefusedException refusal(String reason) {
        return new BackendRefusedException(path + " cannot be merged: " + reason);
    }
}
