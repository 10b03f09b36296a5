package dev.trimtab.queries.list;

import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;

/** A page of a list that is sorted by a leaf. Reads each entry once, and keeps at most a page of them. */
record SortedPage(VisibleList sight, ListQuery query, ListQuery.Sort sort) {

    /**
     * An entry with what it is sorted by.
     *
     * @param name null in a list without keys
     * @param node null of the entry that a cursor names
     */
    private record Ranked(
            @Nullable LeafValue value,
            @Nullable NodeIdentifierWithPredicates name,
            int position,
            @Nullable DataContainerNode node) {}

    ListPage of(List<DataContainerNode> entries) {
        SchemaNode schema = sight.list().schema();
        Comparator<Ranked> order = order(schema);
        Ranked last = query.cursor()
                .map(cursor -> new Ranked(
                        cursor.value(),
                        cursor.keys().isEmpty() ? null : cursor.entry(sight.list()),
                        cursor.position() - 1,
                        null))
                .orElse(null);
        var best = new PriorityQueue<>(order.reversed());
        int count = 0;
        int left = 0;
        for (int i = 0; i < entries.size(); i++) {
            ListService.giveWay(i);
            DataContainerNode entry = entries.get(i);
            if (ListService.matches(entry, sight, query)) {
                count++;
                Ranked ranked = new Ranked(value(entry), name(schema, entry), i, entry);
                if (last == null || order.compare(ranked, last) > 0) {
                    left++;
                    best.add(ranked);
                    if (best.size() > query.limit()) {
                        best.remove();
                    }
                }
            }
        }
        return page(schema, best.stream().sorted(order).toList(), count, left > best.size());
    }

    private ListPage page(SchemaNode schema, List<Ranked> ranked, int count, boolean more) {
        List<DataContainerNode> entries = new ArrayList<>();
        Optional<String> next = Optional.empty();
        for (Ranked one : ranked) {
            if (one.node() != null) {
                entries.add(one.node());
                next = Optional.of(one.node())
                        .filter(_ -> more && entries.size() == ranked.size())
                        .map(node -> Cursor.of(one.position() + 1, one.value(), schema, node)
                                .text());
            }
        }
        return new ListPage(new Match(sight.list(), ListService.node(schema, entries)), count, next);
    }

    private @Nullable LeafValue value(DataContainerNode entry) {
        Object value = sort.leaf().first(sight, entry);
        return value == null
                ? null
                : LeafValue.of(sort.leaf().leaf().type(), value).shortened();
    }

    private static @Nullable NodeIdentifierWithPredicates name(SchemaNode list, DataContainerNode entry) {
        return list.keys().isEmpty() ? null : ListService.name(entry);
    }

    private Comparator<Ranked> order(SchemaNode list) {
        Comparator<LeafValue> ascending = LeafValue::sorted;
        Comparator<LeafValue> values = sort.descending() ? ascending.reversed() : ascending;
        Comparator<Ranked> byValue = Comparator.comparing(Ranked::value, Comparator.nullsLast(values));
        return byValue.thenComparing(
                list.keys().isEmpty()
                        ? Comparator.comparingInt(Ranked::position)
                        : Comparator.comparing(Ranked::name, Comparator.nullsLast(new KeyOrder(list))));
    }
}
