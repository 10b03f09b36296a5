package dev.trimtab.workflow.runtime;

import dev.trimtab.core.log.RecordQuota;

/** The store's room for the instances of workflows. */
public final class InstanceQuota extends RecordQuota {
    public InstanceQuota() {
        super("workflows/", "workflow instances", 64);
    }
}
