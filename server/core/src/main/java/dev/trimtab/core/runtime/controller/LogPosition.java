package dev.trimtab.core.runtime.controller;

import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.log.Table;
import java.util.Optional;

/** The position of a {@link LogConsumer}: a record with the index of the last handled transaction, as decimal text. Thread-safe. */
public final class LogPosition {
    private final Table<Long> position;
    private final Numbering indexes;
    private final int lookBack;

    /** @param lookBack how many transactions up to the position the consumer may read again */
    public LogPosition(ConfigStore store, String key, int lookBack) {
        this.position = new Table<>(store, key, Codec.text(String::valueOf, Long::parseLong));
        this.indexes = store.indexes();
        this.lookBack = lookBack;
    }

    /** Empty if it was never saved. */
    public Optional<Long> load() {
        return position.get(Table.ONLY);
    }

    /** Durable on return; throws if it is not known to be saved. */
    public void save(long index) {
        position.put(Table.ONLY, index);
    }

    /** The hold on retention: the oldest transaction that the consumer may read after a restart. Any node can tell it. */
    public long firstNeeded() {
        return Math.max(1, indexes.plus(load().orElse(0L), 1L - lookBack));
    }
}
