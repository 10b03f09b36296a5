package dev.trimtab.engine.tree;

import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.secret.SecretForms;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Takes secrets out of what is said about a backend. A device's refusal may repeat what it was sent. */
public final class SecretText {

    /** A shorter value is too often a word of the message. */
    private static final int LENGTH_MIN = 4;

    private SecretText() {}

    /** The text without the secret keys in its paths, without the marked values of a configuration, and without what has the form of a secret. */
    public static String masked(LoadedModel model, NormalizedNode configuration, String text) {
        if (text.isEmpty() || !model.root().hasMarks()) {
            return SecretForms.masked(text);
        }
        String values = SecretLeaves.marked(Instance.root(model), configuration).stream()
                .flatMap(leaf ->
                        leaf.node() instanceof LeafSetNode<?> list ? list.body().stream() : Stream.of(leaf.node()))
                .map(node -> node.body().toString())
                .filter(value -> value.length() >= LENGTH_MIN && text.contains(value) && !Mask.TEXT.contains(value))
                .distinct()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        String masked = SecretKeys.masked(model.root(), text);
        return values.isEmpty() ? masked : masked.replaceAll("(?<![\\w/])(?:" + values + ")(?!\\w)", Mask.TEXT);
    }
}
