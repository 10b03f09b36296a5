package dev.trimtab.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Reads YAML 1.1 for {@link Dialect#ORIGINAL}, so that instances finish with the values that they began with. Must not change. */
final class OriginalYaml {
    private static final int DEPTH_MAX = 50;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private OriginalYaml() {}

    /** Reads a text of one object. */
    static Yaml read(String text) throws FaultyDefinitionException {
        var options = new LoaderOptions();
        options.setMaxAliasesForCollections(0);
        options.setNestingDepthLimit(DEPTH_MAX);
        options.setAllowDuplicateKeys(false);
        try {
            Node root = new org.yaml.snakeyaml.Yaml(options).compose(new StringReader(text));
            if (root == null) {
                throw faulty(1, "the definition is empty");
            }
            return of(root, 0);
        } catch (MarkedYAMLException e) {
            int line = e.getProblemMark() == null ? 1 : e.getProblemMark().getLine() + 1;
            throw faulty(line, "this is no YAML: " + e.getProblem());
        } catch (YAMLException e) {
            throw faulty(1, "this is no YAML: " + e.getMessage());
        }
    }

    private static FaultyDefinitionException faulty(int line, String reason) {
        return new FaultyDefinitionException(List.of(new Fault(line, reason)));
    }

    private static Yaml of(Node node, int depth) throws FaultyDefinitionException {
        int line = node.getStartMark().getLine() + 1;
        if (node.getAnchor() != null || depth > DEPTH_MAX) {
            throw faulty(line, "anchors, and more than " + DEPTH_MAX + " levels, are not allowed");
        }
        return switch (node) {
            case MappingNode mapping -> object(mapping, line, depth);
            case SequenceNode sequence -> {
                List<Yaml> items = new ArrayList<>();
                for (Node item : sequence.getValue()) {
                    items.add(of(item, depth + 1));
                }
                yield new Yaml(line, Yaml.Kind.LIST, null, Map.of(), items);
            }
            case ScalarNode scalar -> new Yaml(line, Yaml.Kind.SCALAR, value(scalar), Map.of(), List.of());
            default -> throw faulty(line, "this is no value");
        };
    }

    private static Yaml object(MappingNode mapping, int line, int depth) throws FaultyDefinitionException {
        Map<String, Yaml> members = new LinkedHashMap<>();
        for (var member : mapping.getValue()) {
            int at = member.getKeyNode().getStartMark().getLine() + 1;
            if (!(member.getKeyNode() instanceof ScalarNode name)) {
                throw faulty(at, "a name is a text");
            }
            if (members.put(name.getValue(), of(member.getValueNode(), depth + 1)) != null) {
                throw faulty(at, "'" + name.getValue() + "' is there twice");
            }
        }
        return new Yaml(line, Yaml.Kind.OBJECT, null, members, List.of());
    }

    /** What a scalar means, as JSON has it: {@code yes} and dates are texts. */
    private static JsonNode value(ScalarNode scalar) {
        String text = scalar.getValue();
        if (scalar.getTag().equals(Tag.NULL)) {
            return JSON.nullNode();
        }
        if (scalar.getTag().equals(Tag.BOOL) && (text.equals("true") || text.equals("false"))) {
            return JSON.booleanNode(text.equals("true"));
        }
        try {
            if (scalar.getTag().equals(Tag.INT)) {
                var number = new BigInteger(text);
                return number.bitLength() < Integer.SIZE
                        ? JSON.numberNode(number.intValue())
                        : number.bitLength() < Long.SIZE
                                ? JSON.numberNode(number.longValue())
                                : JSON.numberNode(number);
            }
            if (scalar.getTag().equals(Tag.FLOAT)) {
                return JSON.numberNode(new BigDecimal(text));
            }
        } catch (NumberFormatException _) {
            // a number of YAML only, such as 0x10 or 12:30
        }
        return JSON.textNode(text);
    }
}
