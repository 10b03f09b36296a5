package dev.trimtab.access.oidc;

import dev.trimtab.core.log.RecordQuota;

/** The store's room for sessions of the identity provider. */
public final class SessionQuota extends RecordQuota {
    static final long MEBIBYTES = 128;

    public SessionQuota() {
        super("provider-sessions/", "sessions of the identity provider", MEBIBYTES);
    }
}
