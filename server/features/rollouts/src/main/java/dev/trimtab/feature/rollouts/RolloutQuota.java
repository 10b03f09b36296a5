package dev.trimtab.feature.rollouts;

import dev.trimtab.core.log.RecordQuota;

/** The store's room for what rollouts keep beside their instances. */
public final class RolloutQuota extends RecordQuota {
    public RolloutQuota() {
        super("rollouts/", "rollouts", 64);
    }

    @Override
    protected int valueBytesMax() {
        return 4 << 20;
    }
}
