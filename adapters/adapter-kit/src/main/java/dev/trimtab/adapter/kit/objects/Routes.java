package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The stored answers to the question who a system is: its identity, its other addresses, its {@link Strays}, and a person's trust that is not
 * carried out yet. Thread-safe.
 */
final class Routes {
    private static final String PREFIX = "routes/";
    private static final String TRUSTED = PREFIX + "#trusted ";
    private static final String STRAYS = PREFIX + "#strays ";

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
        return below(PREFIX + system + " ").values().stream().map(URI::create).collect(Collectors.toSet());
    }

    private Map<String, String> below(String start) {
        return entries.subMap(start, start + Character.MAX_VALUE);
    }

    /** The target for which a person has trusted a system, while strays are left to claim. */
    Optional<TargetId> trustedFor(URI system) {
        return Optional.ofNullable(entries.get(TRUSTED + system)).map(TargetId::new);
    }

    void setTrustedFor(URI system, @Nullable TargetId target) throws BackendUnavailableException {
        write(Collections.singletonMap(TRUSTED + system, target == null ? null : target.value()));
    }

    /** The strays of each system. One of a kind that the adapter has lost is left out. */
    Map<URI, Set<ObjectKey>> strays(List<ObjectKind> kinds) {
        Map<URI, Set<ObjectKey>> all = new HashMap<>();
        for (String stray : below(STRAYS).values()) {
            String[] lines = stray.split("\n", 4);
            kinds.stream()
                    .filter(kind -> kind.name().equals(lines[2]))
                    .forEach(kind -> all.computeIfAbsent(URI.create(lines[0]), _ -> new HashSet<>())
                            .add(new ObjectKey(kind, URI.create(lines[1]), lines[3])));
        }
        return all;
    }

    /** A system has at most one stray for each object in the ledgers. */
    void setStrays(URI system, Set<ObjectKey> keys) throws BackendUnavailableException {
        String start = STRAYS + system + " ";
        Map<String, @Nullable String> changes = new HashMap<>();
        below(start).keySet().forEach(old -> changes.put(old, null));
        keys.forEach(key -> changes.put(
                start + key, system + "\n" + key.endpoint() + "\n" + key.kind().name() + "\n" + key.name()));
        write(changes);
    }

    void setAlias(URI one, URI other, boolean isSame) throws BackendUnavailableException {
        Map<String, @Nullable String> changes = new HashMap<>();
        changes.put(PREFIX + one + " " + other, isSame ? other.toString() : null);
        changes.put(PREFIX + other + " " + one, isSame ? one.toString() : null);
        write(changes);
    }

    void forget(URI system) throws BackendUnavailableException {
        setIdentity(system, "");
        setTrustedFor(system, null);
        for (URI other : aliases(system)) {
            setAlias(system, other, false);
        }
    }

    private synchronized void write(Map<String, @Nullable String> wanted) throws BackendUnavailableException {
        Map<String, @Nullable String> changes = new HashMap<>(wanted);
        changes.entrySet().removeIf(change -> Objects.equals(entries.get(change.getKey()), change.getValue()));
        try {
            if (!changes.isEmpty()) {
                storage.write(changes);
                changes.forEach((key, value) -> entries.compute(key, (_, _) -> value));
            }
        } catch (IOException e) {
            throw new BackendUnavailableException("what is known of a system cannot be stored: " + e.getMessage());
        }
    }
}
