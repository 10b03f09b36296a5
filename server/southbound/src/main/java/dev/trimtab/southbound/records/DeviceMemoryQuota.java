package dev.trimtab.southbound.records;

import dev.trimtab.core.log.RecordQuota;

/** The store's room for the {@link DeviceMemory} of all devices. */
public final class DeviceMemoryQuota extends RecordQuota {
    public DeviceMemoryQuota() {
        super(BackendRecords.FACTS, "records of what devices made of their values", 64);
    }
}
