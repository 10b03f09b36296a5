package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import org.jspecify.annotations.Nullable;

/**
 * How a release is, measured against one spec.
 *
 * @param runningVersion of the chart; empty if none is known
 * @param message empty if it is ready
 * @param replicas that its workload is scaled to; null if that is not known
 * @param isRetried whether its last write has failed, and is tried again
 */
record ReleaseStatus(
        Health health,
        String runningVersion,
        String message,
        @Nullable Integer replicas,
        boolean isRetried) {
    static final ReleaseStatus UNREADABLE = new ReleaseStatus(
            Health.UNKNOWN, "", "committed; without credentials, the cluster's status cannot be read");
    static final ReleaseStatus SECRETS_NOT_SENT = UNREADABLE.withMessage(
            UNREADABLE.message + ", and secret values are not sent: update the release's Secret yourself");

    ReleaseStatus(Health health, String runningVersion, String message) {
        this(health, runningVersion, message, null, false);
    }

    ReleaseStatus withMessage(String other) {
        return new ReleaseStatus(health, runningVersion, other, replicas, isRetried);
    }

    ReleaseStatus withReplicas(@Nullable Integer count) {
        return new ReleaseStatus(health, runningVersion, message, count, isRetried);
    }

    /** Whether the cluster has installed the spec. */
    boolean isInstalled() {
        return health == Health.READY || health == Health.UNHEALTHY;
    }

    /** A write was refused, or may succeed later. */
    static ReleaseStatus after(BackendException failure, String runningVersion) {
        return new ReleaseStatus(
                failure instanceof BackendRefusedException ? Health.FAILED : Health.PROGRESSING,
                runningVersion,
                failure.reason(),
                null,
                failure instanceof BackendUnavailableException);
    }
}
