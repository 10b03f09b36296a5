package dev.trimtab.core.log;

import java.util.List;
import java.util.Optional;

/** Small durable values beside the transactions. Thread-safe; calls block. */
public interface RecordStore {
    /** A record; empty where there is none. */
    Optional<StoredRecord> find(String key);

    /** The records whose keys begin with {@code prefix}, in the order of their keys. */
    List<StoredRecord> records(String prefix);

    /**
     * Changes records together, without a transaction. Fails as {@link TransactionLog#commit} does.
     *
     * @return false if one of them is not as its change wants it; then nothing is changed
     */
    boolean change(List<RecordChange> changes);

    /** The same records, where each change is urgent; see {@link RecordChange}. */
    default RecordStore urgent() {
        return new UrgentRecords(this);
    }
}
