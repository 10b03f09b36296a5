package dev.trimtab.core.transaction;

import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes a path as a policy's rules are compared with it. The rules name list entries by keys in canonical form, {@code 7}, and a request
 * may write them otherwise, {@code 007}.
 */
final class RulePath {
    private RulePath() {}

    /**
     * The path with its keys in canonical form. A key whose type is not known, since a wildcard stands before it, may be any.
     *
     * @param root of the target's model; null for a target that does not exist yet
     */
    static Path of(@Nullable SchemaNode root, Path path) {
        @Nullable SchemaNode node = root;
        List<PathElement> elements = new ArrayList<>();
        for (PathElement element : path.elements()) {
            node = node == null ? null : node.child(element.name());
            elements.add(element.keys().isEmpty() ? element : new PathElement(element.name(), keys(node, element)));
        }
        return new Path(elements);
    }

    private static Map<String, String> keys(@Nullable SchemaNode list, PathElement element) {
        Map<String, String> keys = new TreeMap<>();
        element.keys().forEach((name, text) -> {
            SchemaNode key = list == null ? null : list.child(name);
            if (key != null && key.isKey()) {
                keys.put(key.name(), text.equals(PathElement.ANY) ? text : canonical(key, text));
            }
        });
        return keys;
    }

    /** A text that is no value of the key's type is refused later. */
    private static String canonical(SchemaNode key, String text) {
        try {
            return key.type().meaning(key.type().parse(text));
        } catch (InvalidValueException _) {
            return text;
        }
    }
}
