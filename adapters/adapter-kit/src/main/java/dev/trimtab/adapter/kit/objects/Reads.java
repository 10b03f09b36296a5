package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the translation of a part read at the root of the configuration. Not thread-safe. */
final class Reads {
    private final Map<String, JsonNode> members = new HashMap<>();
    private final Map<Entry, JsonNode> entries = new HashMap<>();
    private @Nullable JsonNode all;

    private record Entry(String list, String key, String value) {}

    void noteAll(JsonNode root) {
        all = root;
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
                && members.entrySet().stream()
                        .allMatch(read -> read.getValue().equals(root.json().path(read.getKey())))
                && entries.entrySet().stream().allMatch(read -> {
                    Entry entry = read.getKey();
                    return read.getValue().equals(root.present(entry.list, entry.key, entry.value));
                });
    }
}
