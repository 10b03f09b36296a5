package dev.trimtab.southbound.reconcile;

import dev.trimtab.core.target.TargetSnapshot;
import org.jspecify.annotations.Nullable;

/** A reconciler's knowledge of its backend's configuration. Not thread-safe. */
final class BackendState {
    static final String UNANSWERED = "a Set got no answer, and the backend has not been compared since";

    static final String UNCOMPARED = "the device has not been compared since the last change";

    /** The configuration that the backend confirmed in this session; null if unknown. */
    @Nullable TargetSnapshot applied;

    /** Whether it may lack changes that the backlog does not name: nothing has been confirmed in this session. */
    boolean isBehindBacklog;

    /** Whether the backend has refused a change since its last confirmation. */
    boolean hasRefused;

    /** Whether a change has failed since then, so that the backend may have any part of it. */
    boolean hasFailed;

    /** Why a drift check is needed after the next confirmation; empty if none is. */
    String unverified = "";

    /** What the device showed of the change that was sent last; null for an adapter, and if there was nothing to send. */
    @Nullable Evidence evidence;

    /** Whether this round has come as far as writing to a device. */
    boolean isSendingToDevice;

    /** The evidence of the parts of a revision that the device has confirmed so far; null unless its result is still to be recorded. */
    @Nullable Evidence ofParts;

    void confirmed(TargetSnapshot configuration) {
        applied = configuration;
        hasRefused = false;
        hasFailed = false;
        isBehindBacklog = false;
    }
}
