package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.git.YamlText;
import dev.trimtab.document.DocumentException;
import dev.trimtab.document.DocumentReader;
import dev.trimtab.document.Node;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Changes scalars in a text of YAML where they stand, so that the comments and the layout that people gave it stay. */
final class YamlPatch {
    private final String[] lines;

    private YamlPatch(String text) {
        lines = text.split("\n", -1);
    }

    /**
     * The text with the content {@code after}; empty if more than scalars differ, or one cannot be found.
     *
     * @param before what the text has, perhaps in another order
     */
    static Optional<String> of(String text, JsonNode before, JsonNode after) {
        var patch = new YamlPatch(text);
        Node document = DocumentReader.DEFAULT.one(text);
        JsonNode expected = patch.change(document, "", before, after);
        String patched = String.join("\n", patch.lines);
        try {
            return Optional.of(patched)
                    .filter(_ -> expected != null
                            && Values.same(DocumentReader.DEFAULT.one(patched).json(), expected));
        } catch (DocumentException _) {
            return Optional.empty();
        }
    }

    /** Patches the lines of a node, and gives what it must be read as afterwards; null if that cannot be done. */
    private @Nullable JsonNode change(Node node, String name, JsonNode before, JsonNode after) {
        if (Values.same(before, after)) {
            return node.json();
        }
        if (before.size() != after.size()) {
            return null;
        }
        return switch (node) {
            case Node.Scalar scalar -> after.isValueNode() && replace(scalar, name, after) ? after : null;
            case Node.Mapping mapping -> members(mapping, before, after);
            case Node.Sequence list -> items(list, before, after);
        };
    }

    private @Nullable JsonNode members(Node.Mapping mapping, JsonNode before, JsonNode after) {
        var expected = (ObjectNode) mapping.json();
        for (Map.Entry<String, JsonNode> member : after.properties()) {
            String name = member.getKey();
            if (!Values.same(before.get(name), member.getValue())) {
                Node node = mapping.members().get(name);
                JsonNode changed = node == null ? null : change(node, name, before.path(name), member.getValue());
                if (changed == null) {
                    return null;
                }
                expected.set(name, changed);
            }
        }
        return expected;
    }

    /** An entry is found by the scalars that it has, among which are its keys. */
    private @Nullable JsonNode items(Node.Sequence list, JsonNode before, JsonNode after) {
        var expected = (ArrayNode) list.json();
        for (int i = 0; i < after.size(); i++) {
            JsonNode old = before.path(i);
            if (!Values.same(old, after.path(i))) {
                int[] found = IntStream.range(0, list.items().size())
                        .filter(j -> hasScalars(list.items().get(j), old))
                        .toArray();
                boolean keepsKey = old.isObject()
                        && Values.same(
                                old.elements().next(), after.path(i).elements().next());
                JsonNode changed = found.length == 1 && keepsKey
                        ? change(list.items().get(found[0]), "", old, after.path(i))
                        : null;
                if (changed == null) {
                    return null;
                }
                expected.set(found[0], changed);
            }
        }
        return expected;
    }

    private static boolean hasScalars(Node item, JsonNode entry) {
        return item instanceof Node.Mapping mapping
                && entry.propertyStream()
                        .filter(member -> member.getValue().isValueNode())
                        .allMatch(member -> mapping.members().get(member.getKey()) instanceof Node.Scalar scalar
                                && scalar.text().equals(member.getValue().asText()));
    }

    private boolean replace(Node.Scalar scalar, String name, JsonNode value) {
        String text = YamlText.of(Values.object().set("v", value))
                .substring("v: ".length())
                .strip();
        Matcher old = Pattern.compile(
                        "(?<![\\w-])(" + Pattern.quote(name) + ": +)([\"']?)" + Pattern.quote(scalar.text()) + "\\2")
                .matcher(scalar.line() <= lines.length ? lines[scalar.line() - 1] : "");
        if (text.contains("\n") || !old.find()) {
            return false;
        }
        lines[scalar.line() - 1] = old.replaceFirst("$1" + Matcher.quoteReplacement(text));
        return true;
    }
}
