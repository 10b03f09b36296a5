package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The objects without the tag that an import has handed over, until they have it. Durable and thread-safe. */
final class Grants {
    private final Storage storage;
    private final String prefix;
    private final Set<String> granted = new HashSet<>();

    Grants(Storage storage, URI netbox) throws IOException {
        this.storage = storage;
        this.prefix = "netbox-import/" + netbox + "/api/";
        granted.addAll(storage.read(prefix).keySet());
    }

    /** Names an object for {@link #replace} and {@link #remove}. */
    String name(Kind kind, JsonNode object) {
        return prefix + NetBoxApi.place(kind.path(), object);
    }

    synchronized boolean has(Kind kind, JsonNode object) {
        return granted.contains(name(kind, object));
    }

    synchronized void replace(Collection<String> names) {
        Map<String, @Nullable String> changes = new HashMap<>();
        granted.forEach(name -> changes.put(name, null));
        names.forEach(name -> changes.put(name, ""));
        write(changes);
        granted.clear();
        granted.addAll(names);
    }

    synchronized void remove(Collection<String> names) {
        Map<String, @Nullable String> changes = new HashMap<>();
        names.stream().filter(granted::contains).forEach(name -> changes.put(name, null));
        write(changes);
        granted.removeAll(changes.keySet());
    }

    private void write(Map<String, @Nullable String> changes) {
        try {
            if (!changes.isEmpty()) {
                storage.write(changes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the adapter's storage cannot be written", e);
        }
    }
}
