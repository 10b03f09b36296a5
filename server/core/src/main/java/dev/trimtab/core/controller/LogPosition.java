package dev.trimtab.core.controller;

import dev.trimtab.connections.Backoff;
import dev.trimtab.core.store.CommitOutcome;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.Proposal;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.engine.failure.Failure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** How far a {@link LogConsumer} has come: a record with the index of the last handled transaction, as decimal text. Thread-safe. */
public final class LogPosition {
    private final ConfigStore store;
    private final String key;
    private final int lookBack;

    /** @param lookBack how many transactions up to the position the consumer may read again */
    public LogPosition(ConfigStore store, String key, int lookBack) {
        this.store = store;
        this.key = key;
        this.lookBack = lookBack;
    }

    /** Empty if it was never saved. */
    public Optional<Long> load() {
        return store.find(key).map(record -> Long.parseLong(new String(record.value(), StandardCharsets.UTF_8)));
    }

    /** Durable on return; throws if it is not known to be saved. */
    public void save(long index) {
        byte[] value = Long.toString(index).getBytes(StandardCharsets.UTF_8);
        RecordChange change = store.find(key)
                .map(present -> RecordChange.replace(present, value))
                .orElseGet(() -> RecordChange.create(key, value));
        if (!(store.commit(List.of(Proposal.ofRecords(List.of(change)))).getFirst()
                instanceof CommitOutcome.Committed)) {
            throw new Failure.Unavailable("the record " + key, Backoff.DEFAULT.first()).asException();
        }
    }

    /** The hold on retention: the oldest transaction that the consumer may read after a restart. Any node can tell it. */
    public long firstNeeded() {
        return Math.max(1, load().orElse(0L) + 1 - lookBack);
    }
}
