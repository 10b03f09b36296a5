package dev.trimtab.southbound.adapter;

import dev.trimtab.core.log.RecordQuota;

/** Adapters' objects follow from the configuration, which has its own bounds. Refusing one would orphan objects. */
public final class LedgerQuota extends RecordQuota {
    public LedgerQuota() {
        super("ledgers/", "ledgers", Long.MAX_VALUE >> 21);
    }

    @Override
    protected int valueBytesMax() {
        return 16 << 20;
    }
}
