package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** What the translation of a part read at the root of the configuration. Not thread-safe. */
final class Reads {
    private final Map<String, JsonNode> members = new HashMap<>();
    private final Map<Entry, JsonNode> entries = new HashMap<>();
    private final Map<String, Reads> containers = new HashMap<>();
    private @Nullable JsonNode all;

    private record Entry(String list, String key, String value) {}

    void noteAll(JsonNode root) {
        all = root;
    }

    /** What was read in a container. */
    Reads container(String name) {
        return containers.computeIfAbsent(name, _ -> new Reads());
    }

    void noteMember(String name, JsonNode member) {
        members.put(name, member);
    }

    void noteEntry(String list, String key, String value, JsonNode entry) {
        entries.put(new Entry(list, key, value), entry);
    }

    /** Whether a configuration has the same there. Nodes that did not change are the same objects, which makes this cheap. */
    boolean areStillTrueOf(ConfigNode root) {
        return (all == null || all.equals(root.json()))
                && holds(members, (name, member) -> member.equals(root.json().path(name)))
                && holds(entries, (entry, json) -> json.equals(root.present(entry.list, entry.key, entry.value)))
                && holds(containers, (name, reads) -> reads.areStillTrueOf(root.container(name)));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Reads reads
                && Objects.equals(all, reads.all)
                && members.equals(reads.members)
                && entries.equals(reads.entries)
                && containers.equals(reads.containers);
    }

    @Override
    public int hashCode() {
        return Objects.hash(all, members, entries, containers);
    }

    private static <K, V> boolean holds(Map<K, V> reads, BiPredicate<K, V> test) {
        if (reads.isEmpty()) {
            return true;
        }
        for (Map.Entry<K, V> read : reads.entrySet()) {
            if (!test.test(read.getKey(), read.getValue())) {
                return false;
            }
        }
        return true;
    }
}
