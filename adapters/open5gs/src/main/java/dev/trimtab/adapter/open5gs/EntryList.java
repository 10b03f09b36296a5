package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** A list of a configuration in JSON that an import edits. */
final class EntryList {
    private final ObjectNode parent;
    private final String name;
    private final String key;
    private final Map<String, ObjectNode> entries = new LinkedHashMap<>();

    EntryList(ObjectNode parent, String name, String key) {
        this.parent = parent;
        this.name = name;
        this.key = key;
        reread();
    }

    /** Takes in the entries that others have added. */
    EntryList reread() {
        parent.path(name).forEach(entry -> entries.put(entry.path(key).asText(), (ObjectNode) entry));
        return this;
    }

    Collection<ObjectNode> all() {
        return entries.values();
    }

    ObjectNode get(String id) {
        return Objects.requireNonNull(entries.get(id));
    }

    /** Adds an entry whose key is the nearest valid and free identifier. */
    ObjectNode add(String wish) {
        String base = wish.toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceFirst("^(?![a-z])-?", "x-")
                .replaceFirst("-$", "");
        String id = base;
        for (int number = 2; entries.containsKey(id); number++) {
            id = base + "-" + number;
        }
        ObjectNode entry = parent.withArrayProperty(name).addObject().put(key, id);
        entries.put(id, entry);
        return entry;
    }

    @SuppressWarnings("ReferenceEquality")
    void remove(String id) {
        ObjectNode entry = entries.remove(id);
        if (entry != null) {
            parent.withArrayProperty(name).removeIf(other -> other == entry);
        }
    }
}
