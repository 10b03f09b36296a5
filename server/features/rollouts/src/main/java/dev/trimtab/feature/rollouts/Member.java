package dev.trimtab.feature.rollouts;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A cluster, a target or a place in one, at one moment.
 *
 * @param hasChange whether its configuration has what is rolled out
 * @param mayRunChange whether the backend has it, or has not confirmed that it is taken back
 * @param hold that lasts, in words; null for none
 * @param health {@code ready}, {@code progressing}, {@code unknown} while it is absent, or a word for a fault, such as {@code failed}
 * @param isReady whether it is healthy with what its configuration asks for
 * @param isOffline whether it is absent because it does not answer
 * @param reason why it is not ready
 * @param observed when its health was last confirmed
 * @param cluster null for a member that is none
 */
record Member(
        String name,
        boolean hasChange,
        boolean mayRunChange,
        @Nullable String hold,
        String health,
        boolean isReady,
        boolean isOffline,
        String reason,
        Instant observed,
        @Nullable Cluster cluster) {
    boolean isAbsent() {
        return health.equals("unknown");
    }

    /** Whether its backend has taken the last transaction, and shows something else. Waiting does not mend that. */
    boolean differs() {
        return reason.startsWith(Evidence.DIFFERS);
    }

    /** Whether its backend has taken the last transaction, and no read has confirmed that. */
    boolean isUnread() {
        return reason.startsWith(Evidence.UNREAD);
    }

    /** Whether an undo has left a value that somebody has set at its device. */
    boolean keepsOwnValue() {
        return isReady && reason.contains("the device keeps its own value");
    }

    /** Why it cannot be updated now; empty if it can. */
    Optional<Rollout.Skip> skip() {
        if (hold != null) {
            return Optional.of(Rollout.Skip.HELD);
        }
        return isAbsent() ? Optional.of(Rollout.Skip.ABSENT) : Optional.empty();
    }
}
