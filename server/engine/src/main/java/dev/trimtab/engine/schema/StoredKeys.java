package dev.trimtab.engine.schema;

import static java.util.Objects.requireNonNull;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Streams;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Finds the stored entry whose keys mean the same as others. Thread-safe. */
final class StoredKeys {
    /** For each list, the entries whose keys are not spelled as their meaning is. Most lists have none. */
    private static final Cache<MapNode, Map<List<String>, NodeIdentifierWithPredicates>> UNUSUAL =
            CacheBuilder.newBuilder().weakKeys().maximumSize(256).build();

    private StoredKeys() {}

    /** The name of such an entry, with the given spelling if that is stored too; null if there is none. */
    static @Nullable NodeIdentifierWithPredicates find(
            SchemaNode list, NodeIdentifierWithPredicates wanted, @Nullable NormalizedNode stored) {
        if (!(stored instanceof MapNode entries)) {
            return null;
        }
        if (entries.childByArg(wanted) != null) {
            return wanted;
        }
        if (list.keyNodes().stream().noneMatch(SchemaNode::hasSpellings)) {
            return null;
        }
        List<String> meaning = texts(list, wanted, LeafType::meaning);
        NodeIdentifierWithPredicates usual = spelled(list, meaning);
        return usual != null && entries.childByArg(usual) != null
                ? usual
                : UNUSUAL.asMap()
                        .computeIfAbsent(entries, _ -> unusual(list, entries))
                        .get(meaning);
    }

    private static Map<List<String>, NodeIdentifierWithPredicates> unusual(SchemaNode list, MapNode entries) {
        Map<List<String>, NodeIdentifierWithPredicates> found = new HashMap<>();
        for (MapEntryNode entry : entries.body()) {
            List<String> meaning = texts(list, entry.name(), LeafType::meaning);
            if (!meaning.equals(texts(list, entry.name(), LeafType::canonical))) {
                found.putIfAbsent(meaning, entry.name());
            }
        }
        return found;
    }

    private static List<String> texts(
            SchemaNode list, NodeIdentifierWithPredicates entry, BiFunction<LeafType, Object, String> text) {
        return list.keyNodes().stream()
                .map(key -> text.apply(key.type(), requireNonNull(entry.getValue(key.qname()))))
                .toList();
    }

    private static @Nullable NodeIdentifierWithPredicates spelled(SchemaNode list, List<String> texts) {
        try {
            return PathResolver.entryId(
                    list,
                    Streams.zip(
                                    list.keyNodes().stream(),
                                    texts.stream(),
                                    (key, text) -> key.type().parse(text))
                            .toArray());
        } catch (InvalidValueException _) {
            return null;
        }
    }
}
