package dev.trimtab.core.log;

import java.util.List;
import java.util.Optional;

/** See {@link RecordStore#urgent}. */
record UrgentRecords(RecordStore store) implements RecordStore {
    @Override
    public Optional<StoredRecord> find(String key) {
        return store.find(key);
    }

    @Override
    public List<StoredRecord> records(String prefix) {
        return store.records(prefix);
    }

    @Override
    public boolean change(List<RecordChange> changes) {
        return store.change(
                changes.stream().map(change -> change.urgentIf(true)).toList());
    }
}
