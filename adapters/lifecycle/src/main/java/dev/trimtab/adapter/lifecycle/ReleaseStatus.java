package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;

/**
 * How a release is, measured against one spec.
 *
 * @param runningVersion of the chart; empty if none is known
 * @param message empty if it is ready
 */
record ReleaseStatus(Health health, String runningVersion, String message) {
    /** Whether the cluster has installed the spec. */
    boolean isInstalled() {
        return health == Health.READY || health == Health.UNHEALTHY;
    }

    /** A write was refused, or may succeed later. */
    static ReleaseStatus after(BackendException failure, String runningVersion) {
        return new ReleaseStatus(
                failure instanceof BackendRefusedException ? Health.FAILED : Health.PROGRESSING,
                runningVersion,
                failure.reason());
    }
}
