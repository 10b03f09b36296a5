package dev.trimtab.southbound.records;

import dev.trimtab.core.log.RecordQuota;

/** The store's room for the values that changes have {@link Overwritten}. */
public final class OverwrittenQuota extends RecordQuota {
    public OverwrittenQuota() {
        super(Overwritten.PREFIX, "values that changes have overwritten at devices", 64);
    }
}
