package dev.trimtab.engine.json;

import com.google.common.collect.Maps;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.secret.SecretForms;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds and masks the secret keys in paths, and in texts that name paths. */
public final class SecretKeys {

    /** An element of our paths, or of a device's XPath. The text may be cut within a key. */
    private static final Pattern ELEMENT =
            Pattern.compile("(?s)/(?:[\\w.-]++:)?([\\w.-]++)((?:\\[(?:[^]\\\\]++|\\\\.)*+]?)*+)");

    private SecretKeys() {}

    /** The outermost entry on a path whose key is secret, and is not revealed. */
    public static Optional<Path> hiddenEntry(SchemaNode root, Path path, Predicate<Path> reveals) {
        List<PathElement> elements = Annotations.governed(path).elements();
        SchemaNode node = root;
        for (int i = 0; i < elements.size() && node != null && node.hasSecretLists(); i++) {
            node = node.child(elements.get(i).name());
            if (node != null && node.isSecretList() && !elements.get(i).keys().isEmpty()) {
                var entry = new Path(elements.subList(0, i + 1));
                if (!isRevealed(node, entry, reveals)) {
                    return Optional.of(entry);
                }
            }
        }
        return Optional.empty();
    }

    public static boolean isRevealed(SchemaNode list, Path entry, Predicate<Path> reveals) {
        return list.keyNodes().stream()
                .filter(SchemaNode::isMarked)
                .allMatch(key -> reveals.test(entry.child(key.name())));
    }

    /** Whether a path has a secret key. */
    public static boolean areIn(SchemaNode root, Path path) {
        return hiddenEntry(root, path, _ -> false).isPresent();
    }

    /** The path with the mask for the keys of secret lists, and for keys that have the form of a secret. */
    public static Path masked(SchemaNode root, Path path) {
        Path open = path.elements().stream().anyMatch(SecretKeys::hasForm)
                ? new Path(path.elements().stream()
                        .map(one -> new PathElement(
                                one.name(),
                                Maps.transformValues(one.keys(), key -> SecretForms.areIn(key) ? Mask.TEXT : key)))
                        .toList())
                : path;
        return areIn(root, open)
                ? Path.parse(masked(root, Annotations.governed(open).toString()))
                : open;
    }

    private static boolean hasForm(PathElement element) {
        return !element.keys().isEmpty() && element.keys().values().stream().anyMatch(SecretForms::areIn);
    }

    /** The same for each path in a text. A list is known by its name and that of its parent. What has the form of a secret is masked too. */
    public static String masked(SchemaNode root, String message) {
        String text = SecretForms.masked(message);
        if (!root.hasSecretLists() || text.indexOf('[') < 0) {
            return text;
        }
        var masked = new StringBuilder();
        Matcher element = ELEMENT.matcher(text);
        String parent = "";
        int end = 0;
        while (element.find()) {
            String keys = element.group(2);
            if (!keys.isEmpty()) {
                keys = maskedKeys(root, element.start() == end ? parent : "", element.group(1))
                        .orElse(keys);
            }
            masked.append(text, end, element.start(2)).append(keys);
            parent = element.group(1);
            end = element.end();
        }
        return masked.append(text, end, text.length()).toString();
    }

    private static Optional<String> maskedKeys(SchemaNode root, String parent, String name) {
        return root.marks().lists().stream()
                .filter(list -> list.name().equals(name)
                        && (parent.isEmpty()
                                || Objects.requireNonNull(list.parent()).name().equals(parent)))
                .map(list -> list.keys().stream()
                        .sorted()
                        .map(key -> "[" + key + "=" + Mask.TEXT + "]")
                        .collect(Collectors.joining()))
                .min(Comparator.naturalOrder());
    }
}
