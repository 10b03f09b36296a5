package dev.trimtab.access.identity;

import dev.trimtab.core.log.RecordQuota;

/** The store's room for the last uses of sessions. */
public final class SessionUseQuota extends RecordQuota {
    public SessionUseQuota() {
        super(SessionUse.PREFIX, "records of the last use of sessions", 32);
    }
}
