package dev.trimtab.queries.list;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.InvalidValueException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;

/**
 * The end of a page. The next page begins after it, also if that entry has been deleted.
 *
 * @param position of the entry that was the last one, among all of the list
 * @param value that the list was sorted by; null if the entry had none
 * @param keys of the entry in their order; empty in a list without keys
 */
record Cursor(int position, @Nullable LeafValue value, List<String> keys) {
    /** No value in a tree has this character. */
    private static final String SEPARATOR = "\0";

    private static final String NONE = "-";
    private static final String NUMBER = "n";
    private static final String TEXT = "t";

    /** The cursor after an entry. */
    static Cursor of(int position, @Nullable LeafValue value, SchemaNode list, DataContainerNode entry) {
        List<String> keys = list.keyNodes().stream()
                .map(key -> key.type()
                        .canonical(requireNonNull(ListService.name(entry).getValue(key.qname()))))
                .toList();
        return new Cursor(position, value, keys);
    }

    /**
     * The name that the entry has in a tree.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} if no entry can have it
     */
    NodeIdentifierWithPredicates entry(Instance list) {
        List<SchemaNode> keyNodes = list.schema().keyNodes();
        var values = new Object[keys.size()];
        for (int i = 0; i < values.length; i++) {
            try {
                values[i] = keyNodes.get(i).type().parse(keys.get(i));
            } catch (InvalidValueException _) {
                throw unknown(list);
            }
        }
        return PathResolver.entryId(list.schema(), values);
    }

    private static RuntimeException unknown(Instance list) {
        return LeafPath.malformed(list, "the cursor is none that the server gave for " + list.path());
    }

    /** A text that goes into a URL as it is. */
    String text() {
        List<String> parts = new ArrayList<>();
        parts.add(Integer.toString(position));
        parts.add(value == null ? NONE : (value.number() == null ? TEXT : NUMBER) + value.text());
        parts.addAll(keys);
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(String.join(SEPARATOR, parts).getBytes(StandardCharsets.UTF_8));
    }

    /** @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for what is no cursor of the list */
    static Cursor parse(Instance list, String text) {
        try {
            String decoded = new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
            List<String> parts = Arrays.asList(decoded.split(SEPARATOR, -1));
            List<String> keys = List.copyOf(parts.subList(2, parts.size()));
            if (keys.size() == list.schema().keys().size()) {
                return new Cursor(
                        Integer.parseInt(parts.getFirst()), value(parts.get(1)).orElse(null), keys);
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            // Told below.
        }
        throw unknown(list);
    }

    private static Optional<LeafValue> value(String text) {
        return text.equals(NONE)
                ? Optional.empty()
                : Optional.of(LeafValue.restored(text.startsWith(NUMBER), text.substring(1)));
    }
}
