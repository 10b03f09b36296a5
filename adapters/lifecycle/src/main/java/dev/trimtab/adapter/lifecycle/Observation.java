package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one pass over a cluster found.
 *
 * @param observed when the cluster confirmed it; null if it did not
 * @param problem what is wrong with the cluster as a whole
 * @param releases a release that is left out is unknown
 */
record Observation(
        Connection connection,
        @Nullable Instant observed,
        @Nullable BackendException problem,
        Map<ReleaseSpec, ReleaseStatus> releases) {
    static final Observation NONE = new Observation(Connection.UNKNOWN, null, null, Map.of());

    /** The model's leaf {@code connection}. */
    enum Connection {
        ONLINE,
        OFFLINE,
        UNKNOWN
    }

    /** Whether a release is committed for a cluster whose status cannot be read, so that nothing more will be known. */
    boolean isHandedOn(ReleaseStatus status) {
        return connection == Connection.UNKNOWN
                && (status.equals(ReleaseStatus.UNREADABLE) || status.equals(ReleaseStatus.SECRETS_NOT_SENT));
    }

    /** The cluster could not be read. */
    static Observation failed(BackendException failure) {
        return new Observation(
                failure instanceof BackendUnavailableException ? Connection.OFFLINE : Connection.UNKNOWN,
                null,
                failure,
                Map.of());
    }
}
