package dev.trimtab.engine.tree;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.LeafLists;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.IdRange;
import dev.trimtab.engine.type.Spellings;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.Uint16;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Compares and merges the values of leaves and leaf-lists by what they mean. A range in a leaf-list stands for each of its IDs. The values
 * that stay keep their spelling. Source: ADR 159.
 */
public final class Meanings {
    private Meanings() {}

    /** A text that is equal for all values that mean the same. */
    public static String of(SchemaNode schema, Object value) {
        return value instanceof Mask ? Mask.TEXT : schema.type().meaning(value);
    }

    /** The meanings of the members of a leaf-list, in their order unless it has ranges. */
    public static Set<String> ofAll(SchemaNode schema, List<?> values) {
        Set<String> meanings = new LinkedHashSet<>();
        var ids = new BitSet();
        for (Object value : values) {
            IdRange range = range(schema, value);
            if (range == null) {
                meanings.add(of(schema, value));
            } else {
                ids.set(range.first(), range.last() + 1);
            }
        }
        ids.stream().forEach(id -> meanings.add(Integer.toString(id)));
        return meanings;
    }

    /** Whether two values of a leaf, or of a leaf-list, mean the same. */
    public static boolean areSame(SchemaNode schema, NormalizedNode one, NormalizedNode other) {
        if (schema.kind() != SchemaNode.Kind.LEAF_LIST) {
            return of(schema, one.body()).equals(of(schema, other.body()));
        }
        Set<String> first = ofAll(schema, LeafLists.values(schema, one));
        Set<String> second = ofAll(schema, LeafLists.values(schema, other));
        return hasOrder(schema) ? Iterables.elementsEqual(first, second) : first.equals(second);
    }

    /**
     * Whether a device shows a value as it was given. Many models have addresses in plain strings, which devices respell too. So here alone,
     * a leaf's text that looks like an address counts as one.
     */
    public static boolean isShownAs(SchemaNode schema, NormalizedNode given, NormalizedNode shown) {
        return schema.kind() == SchemaNode.Kind.LEAF_LIST
                ? areSame(schema, given, shown)
                : Spellings.guessed(of(schema, given.body())).equals(Spellings.guessed(of(schema, shown.body())));
    }

    /** Whether the order of a leaf-list's values means something. */
    public static boolean hasOrder(SchemaNode schema) {
        return schema.orderedByUser() && !schema.type().hasRanges();
    }

    /** Whether the values that two lists both have are in the same order, or that order means nothing. */
    public static boolean keepsOrder(SchemaNode schema, List<?> one, List<?> other) {
        if (!hasOrder(schema)) {
            return true;
        }
        Set<String> first = ofAll(schema, one);
        Set<String> second = ofAll(schema, other);
        return Iterables.elementsEqual(Sets.intersection(first, second), Sets.intersection(second, first));
    }

    /** The members of a leaf-list whose meaning is wanted. A range that loses some IDs is split. */
    public static List<Object> filter(SchemaNode schema, List<?> values, Predicate<String> isWanted) {
        var wanted = new BitSet();
        var judged = new BitSet();
        Set<Object> kept = new LinkedHashSet<>();
        for (Object value : values) {
            IdRange range = range(schema, value);
            if (range == null) {
                if (isWanted.test(of(schema, value))) {
                    kept.add(value);
                }
                continue;
            }
            for (int id = judged.nextClearBit(range.first()); id <= range.last(); id = judged.nextClearBit(id)) {
                judged.set(id);
                wanted.set(id, isWanted.test(Integer.toString(id)));
            }
            for (int id = wanted.nextSetBit(range.first()); id >= 0 && id <= range.last(); ) {
                var part = new IdRange(id, Math.min(range.last(), wanted.nextClearBit(id) - 1));
                kept.add(part.equals(range) ? value : part.in(schema.type()));
                id = wanted.nextSetBit(part.last() + 1);
            }
        }
        return List.copyOf(kept);
    }

    /**
     * Applies the difference between two lists to a third one, whose other values stay where they are. An added value comes before the
     * next one in {@code to} that is present, or last.
     */
    public static List<Object> merged(SchemaNode schema, List<?> present, List<?> from, List<?> to) {
        Set<String> old = ofAll(schema, from);
        Set<String> wanted = ofAll(schema, to);
        List<Object> staying = filter(schema, present, one -> wanted.contains(one) || !old.contains(one));
        if (schema.type().hasRanges()) {
            Set<String> known = Sets.union(old, ofAll(schema, present));
            return List.copyOf(
                    ImmutableSet.copyOf(Iterables.concat(staying, filter(schema, to, one -> !known.contains(one)))));
        }
        Map<String, List<Object>> kept = new LinkedHashMap<>();
        staying.forEach(value ->
                kept.computeIfAbsent(of(schema, value), _ -> new ArrayList<>()).add(value));
        List<Object> added = new ArrayList<>();
        for (Object value : to) {
            String meaning = of(schema, value);
            List<Object> successor = kept.get(meaning);
            if (!wanted.remove(meaning)) {
                continue; // it comes twice
            }
            if (successor != null) {
                successor.addAll(0, added);
                added.clear();
            } else if (!old.contains(meaning)) {
                added.add(value);
            }
        }
        return Stream.concat(kept.values().stream().flatMap(List::stream), added.stream())
                .toList();
    }

    private static @Nullable IdRange range(SchemaNode schema, Object value) {
        if (!schema.type().hasRanges() || value instanceof Mask) {
            return null;
        }
        return value instanceof Uint16 id
                ? new IdRange(id.intValue(), id.intValue())
                : IdRange.parse(schema.type().canonical(value));
    }
}
