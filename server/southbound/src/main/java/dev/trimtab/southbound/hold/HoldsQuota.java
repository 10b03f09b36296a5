package dev.trimtab.southbound.hold;

import dev.trimtab.core.log.RecordQuota;
import dev.trimtab.southbound.records.BackendRecords;

/** The store's room for the {@link Holds}. */
public final class HoldsQuota extends RecordQuota {
    public HoldsQuota() {
        super(BackendRecords.LOCATIONS, "records of the identities and holds of backends", 64);
    }
}
