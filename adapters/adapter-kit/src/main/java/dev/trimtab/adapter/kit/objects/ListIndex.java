package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.internal.Positions;
import dev.trimtab.adapter.kit.internal.Splice;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The entries of one list by their keys. It follows the list from one configuration to the next. Not thread-safe. */
final class ListIndex {
    /** Beyond this many changes, sorting again is cheaper than inserting. */
    private static final int INSERTS_MAX = 64;

    private static final Comparator<Entry> BY_KEY = Comparator.comparing(entry -> entry.keys.getFirst());

    private final Path parent;
    private final String name;
    private final List<String> keys;
    private final Map<List<String>, Entry> byKeys = new HashMap<>();
    private JsonNode list = MissingNode.getInstance();
    private List<JsonNode> nodes = List.of();
    private List<Entry> entries = List.of();
    private @Nullable List<Entry> sorted;

    record Entry(List<String> keys, JsonNode json, Path path) {}

    ListIndex(Path parent, String name, List<String> keys) {
        this.parent = parent;
        this.name = name;
        this.keys = keys;
    }

    /** @throws MisreadException if it is not a list with these keys; the index is unusable then */
    @SuppressWarnings("ReferenceEquality") // what did not change is the same object
    void follow(JsonNode now) {
        if (now == list) {
            return;
        }
        if (!now.isArray() && !now.isMissingNode()) {
            throw misread("is not a list");
        }
        List<JsonNode> nextNodes = new ArrayList<>(now.size());
        now.elements().forEachRemaining(nextNodes::add);
        Splice splice = Splice.between(nodes, nextNodes);
        List<Entry> old = splice.middle(entries);
        var positions = new Positions<>(splice.middle(nodes));
        var kept = new BitSet(old.size());
        List<Entry> next = new ArrayList<>();
        List<Entry> added = new ArrayList<>();
        for (JsonNode node : splice.middle(nextNodes)) {
            int position = positions.of(node);
            if (position < 0) {
                added.add(entry(node));
            } else {
                kept.set(position);
            }
            next.add(position < 0 ? added.getLast() : old.get(position));
        }
        kept.flip(0, old.size());
        update(kept.stream().mapToObj(old::get).toList(), added);
        list = now;
        nodes = nextNodes;
        entries = splice.replace(entries, next);
    }

    private void update(List<Entry> removed, List<Entry> added) {
        List<Entry> order = removed.size() + added.size() > INSERTS_MAX ? null : sorted;
        sorted = order;
        for (Entry entry : removed) {
            byKeys.remove(entry.keys);
            if (order != null) {
                order.remove(Collections.binarySearch(order, entry, BY_KEY));
            }
        }
        for (Entry entry : added) {
            if (byKeys.put(entry.keys, entry) != null) {
                throw misread("has more keys than " + keys + ": read it with entries and all its keys");
            }
            if (order != null) {
                order.add(-Collections.binarySearch(order, entry, BY_KEY) - 1, entry);
            }
        }
    }

    private Entry entry(JsonNode node) {
        if (!keys.stream().allMatch(node::has)) {
            throw misread("is not a list with the keys " + keys);
        }
        return new Entry(
                keys.stream().map(key -> node.path(key).asText()).toList(),
                node,
                parent.child(ConfigNode.element(name, keys, node)));
    }

    /** In the order of the configuration. The list is never changed. */
    List<Entry> entries() {
        return entries;
    }

    /** Sorted by their one key. */
    List<Entry> sorted() {
        if (sorted == null) {
            sorted = new ArrayList<>(entries);
            sorted.sort(BY_KEY);
        }
        return sorted;
    }

    @Nullable Entry get(String key) {
        return byKeys.get(List.of(key));
    }

    private MisreadException misread(String reason) {
        return new MisreadException(parent.child(ConfigNode.plain(name)), reason);
    }
}
