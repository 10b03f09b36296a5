package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Storage;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The stored identity of each system, and the pairs of addresses that are known to lead to one system. Thread-safe. */
final class Routes {
    private static final String PREFIX = "routes/";

    private final Storage storage;
    private final ConcurrentNavigableMap<String, String> entries = new ConcurrentSkipListMap<>();

    Routes(Storage storage) throws IOException {
        this.storage = storage;
        entries.putAll(storage.read(PREFIX));
    }

    /** Returns a system's identity, or an empty string if the system has shown none. */
    String identity(URI system) {
        return entries.getOrDefault(PREFIX + system, "");
    }

    void setIdentity(URI system, String identity) throws BackendUnavailableException {
        write(Collections.singletonMap(PREFIX + system, identity.isEmpty() ? null : identity));
    }

    /** The other addresses of a system. */
    Set<URI> aliases(URI system) {
        String start = PREFIX + system + " ";
        return entries.subMap(start, start + Character.MAX_VALUE).values().stream()
                .map(URI::create)
                .collect(Collectors.toSet());
    }

    void setAlias(URI one, URI other, boolean isSame) throws BackendUnavailableException {
        Map<String, @Nullable String> changes = new HashMap<>();
        changes.put(PREFIX + one + " " + other, isSame ? other.toString() : null);
        changes.put(PREFIX + other + " " + one, isSame ? one.toString() : null);
        write(changes);
    }

    void forget(URI system) throws BackendUnavailableException {
        setIdentity(system, "");
        for (URI other : aliases(system)) {
            setAlias(system, other, false);
        }
    }

    private synchronized void write(Map<String, @Nullable String> changes) throws BackendUnavailableException {
        try {
            if (changes.entrySet().stream()
                    .anyMatch(change -> !Objects.equals(entries.get(change.getKey()), change.getValue()))) {
                storage.write(changes);
                changes.forEach((key, value) -> entries.compute(key, (_, _) -> value));
            }
        } catch (IOException e) {
            throw new BackendUnavailableException("the identity of a system cannot be stored: " + e.getMessage());
        }
    }
}
