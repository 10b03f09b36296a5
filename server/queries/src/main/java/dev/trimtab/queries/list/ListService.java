package dev.trimtab.queries.list;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Lists;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.Places;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.UnkeyedListEntryNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/**
 * Gives lists page by page. Thread-safe.
 *
 * <p>A page that is not filtered costs about the same in a list of any length, if its reader may see all of the list. Every other page
 * reads each entry.
 */
public final class ListService {
    private static final int ENTRIES_AT_ONCE = 1000;

    private final SortedKeys keys;

    public ListService(ReadService reads) {
        this.keys = new SortedKeys(reads);
    }

    /**
     * One page of a list.
     *
     * @param list as a whole, in the configuration of {@code target}
     * @param options how the page will be shown; a default that is in use counts as the value of its leaf if defaults are shown
     */
    public ListPage page(VisibleTarget target, Match list, JsonWriter.Options options, ListQuery query) {
        var sight = VisibleList.of(target, list.instance(), options.defaults());
        List<DataContainerNode> entries = sight.seen(entries(target.view().snapshot(), list, options.content()));
        return query.sort()
                .map(sort -> new SortedPage(sight, query, sort).of(entries))
                .orElseGet(() -> page(entries, sight, query));
    }

    /** All entries in the order of their keys, or that of the user. */
    private List<DataContainerNode> entries(TargetSnapshot snapshot, Match list, Content content) {
        Instance at = list.instance();
        if (!(list.node() instanceof MapNode map) || at.schema().orderedByUser()) {
            return List.copyOf(Places.entries(list.node()));
        }
        // What is reported may have entries of its own; if there are no more in all than configured ones, it has none.
        List<NodeIdentifierWithPredicates> sorted = snapshot.read(at.id())
                .map(MapNode.class::cast)
                .filter(configured -> content != Content.STATE && configured.size() == map.size())
                .map(configured -> keys.of(snapshot, at, configured))
                .orElseGet(() -> SortedKeys.sorted(at, map));
        return Lists.transform(sorted, key -> requireNonNull(map.childByArg(requireNonNull(key))));
    }

    private static ListPage page(List<DataContainerNode> entries, VisibleList sight, ListQuery query) {
        int begin = query.cursor().map(cursor -> after(cursor, entries, sight)).orElse(0);
        if (query.filter().isEmpty()) {
            int end = (int) Math.min(entries.size(), (long) begin + query.limit());
            return page(sight, entries.subList(begin, end), entries.size(), end, end < entries.size());
        }
        List<DataContainerNode> page = new ArrayList<>();
        int count = 0;
        int end = begin;
        boolean more = false;
        for (int i = 0; i < entries.size(); i++) {
            giveWay(i);
            DataContainerNode entry = entries.get(i);
            if (matches(entry, sight, query)) {
                count++;
                more |= i >= begin && page.size() == query.limit();
                if (i >= begin && page.size() < query.limit()) {
                    page.add(entry);
                    end = i + 1;
                }
            }
        }
        return page(sight, page, count, end, more);
    }

    /** Lets others run from time to time: a virtual thread keeps its core until it waits. */
    @SuppressWarnings("ThreadPriorityCheck") // whoever waits for the core gets it soon in any case
    static void giveWay(int entriesSeen) {
        if (entriesSeen % ENTRIES_AT_ONCE == 0) {
            Thread.yield();
        }
    }

    static boolean matches(DataContainerNode entry, VisibleList sight, ListQuery query) {
        return query.filter().map(filter -> filter.matches(sight, entry)).orElse(true);
    }

    /** The position of the first entry after the cursor's, which may be gone. */
    private static int after(Cursor cursor, List<DataContainerNode> entries, VisibleList sight) {
        SchemaNode schema = sight.list().schema();
        int position = Math.clamp(cursor.position(), 0, entries.size());
        if (cursor.keys().isEmpty()) {
            return position;
        }
        NodeIdentifierWithPredicates last = cursor.entry(sight.list());
        if (schema.orderedByUser()) {
            for (int i = 0; i < entries.size(); i++) {
                if (name(entries.get(i)).equals(last)) {
                    return i + 1;
                }
            }
            return Math.max(0, position - 1);
        }
        var order = new KeyOrder(schema);
        int low = 0;
        int high = entries.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.compare(name(entries.get(middle)), last) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    static NodeIdentifierWithPredicates name(DataContainerNode entry) {
        return ((MapEntryNode) entry).name();
    }

    private static ListPage page(VisibleList sight, List<DataContainerNode> entries, int count, int end, boolean more) {
        Optional<String> next = more
                ? Optional.of(Cursor.of(end, null, sight.list().schema(), entries.getLast())
                        .text())
                : Optional.empty();
        return new ListPage(new Match(sight.list(), node(sight.list().schema(), entries)), count, next);
    }

    /** A list of these entries in their order. */
    static NormalizedNode node(SchemaNode list, List<DataContainerNode> entries) {
        if (list.keys().isEmpty()) {
            var unkeyed = ImmutableNodes.newUnkeyedListBuilder().withNodeIdentifier(list.id());
            entries.forEach(entry -> unkeyed.withChild((UnkeyedListEntryNode) entry));
            return unkeyed.build();
        }
        var keyed = ImmutableNodes.newUserMapBuilder().withNodeIdentifier(list.id());
        entries.forEach(entry -> keyed.withChild((MapEntryNode) entry));
        return keyed.build();
    }
}
