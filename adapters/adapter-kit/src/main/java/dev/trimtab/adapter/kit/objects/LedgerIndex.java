package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A ledger's entries, indexed by system and by identifier, and the keys that are not saved yet. Only {@link #entries} is thread-safe. */
final class LedgerIndex {
    final Map<ObjectKey, LedgerEntry> entries;
    final Map<URI, SystemEntries> systems = new HashMap<>();
    Set<ObjectKey> unsaved = new HashSet<>();
    private final Map<Identifier, ObjectKey> identified = new HashMap<>();

    private record Identifier(ObjectKind kind, URI endpoint, String json) {
        Identifier(ObjectKey key, JsonNode identifier) {
            this(key.kind(), key.endpoint(), identifier.toString());
        }
    }

    LedgerIndex(Map<ObjectKey, LedgerEntry> stored) {
        entries = new ConcurrentHashMap<>(stored);
        entries.forEach(this::index);
    }

    Optional<ObjectKey> key(ObjectKind kind, URI endpoint, JsonNode identifier) {
        return Optional.ofNullable(identified.get(new Identifier(kind, endpoint, identifier.toString())));
    }

    /** The entries may now differ from the last change that the system accepted. */
    void dropBaseline(URI system) {
        index(system).baseline(null);
    }

    /** The one place where entries change; null removes one. */
    void put(ObjectKey key, @Nullable LedgerEntry after) {
        LedgerEntry before = after == null ? entries.remove(key) : entries.put(key, after);
        if (Objects.equals(before, after)) {
            return;
        }
        unsaved.add(key);
        if (before != null) {
            if (after == null
                    || after.isGone() != before.isGone()
                    || !after.system().equals(before.system())) {
                index(before.system()).remove(key);
            }
            if (before.identifier() != null) {
                identified.remove(new Identifier(key, before.identifier()), key);
            }
        }
        if (after != null) {
            index(key, after);
        }
        if (before != null && after != null && !before.system().equals(after.system())) {
            dropBaseline(before.system());
            dropBaseline(after.system());
        }
        if (before != null && index(before.system()).isEmpty()) {
            systems.remove(before.system());
        }
    }

    private void index(ObjectKey key, LedgerEntry entry) {
        index(entry.system()).add(key, entry);
        if (entry.identifier() != null) {
            identified.put(new Identifier(key, entry.identifier()), key);
        }
    }

    private SystemEntries index(URI system) {
        return systems.computeIfAbsent(system, _ -> new SystemEntries());
    }

    SystemEntries at(URI system) {
        SystemEntries known = systems.get(system);
        return known == null ? new SystemEntries() : known;
    }
}
