package dev.trimtab.southbound.check;

import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Records in a map, which is cheap to copy. */
record MapRecords(NavigableMap<String, StoredRecord> all, Plant plant) implements RecordStore {
    MapRecords copy() {
        return new MapRecords(new TreeMap<>(all), plant);
    }

    @Override
    public Optional<StoredRecord> find(String key) {
        return Optional.ofNullable(all.get(key));
    }

    @Override
    public List<StoredRecord> records(String prefix) {
        return List.copyOf(all.subMap(prefix, prefix + Character.MAX_VALUE).values());
    }

    @Override
    public boolean change(List<RecordChange> changes) {
        changes.forEach(change -> all.compute(
                change.key(),
                (key, _) -> change.value()
                        .filter(_ -> plant.stores(key))
                        .map(value -> new StoredRecord(key, 1, value))
                        .orElse(null)));
        return true;
    }

    /** Leaves out the revisions of imports, which belong to the history. */
    String key() {
        return all.values().stream()
                .filter(one -> !one.key().contains("#imported/"))
                .map(one -> one.key() + new String(one.value(), StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining());
    }
}
