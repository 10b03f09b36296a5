package dev.trimtab.adapter.kit.objects;

import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;

/** Where the ledger of one target is kept. */
interface LedgerStore {
    /**
     * What was written last; nothing if there was nothing yet.
     *
     * @throws IOException when it cannot be read, or has a kind that the adapter does not know
     */
    NavigableMap<ObjectKey, LedgerEntry> read() throws IOException;

    /** The entries that came from a backup and are not verified yet. {@link #read} leaves them out. */
    default Map<ObjectKey, LedgerEntry> restored() throws IOException {
        return Map.of();
    }

    /**
     * Returns when it is durable.
     *
     * @param changed what came, went or changed since the last write
     */
    void write(Map<ObjectKey, LedgerEntry> entries, Collection<ObjectKey> changed) throws IOException;
}
