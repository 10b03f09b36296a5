package dev.trimtab.api.gnmi;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.transaction.ConfirmedCommits;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.ext.Commit;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The commit extension of Set. Source: gNMI commit confirmed extension, section 3.2. */
record CommitActions(ConfirmedCommits commits, InstantSource clock) {
    private static final Duration ROLLBACK_DEFAULT = Duration.ofMinutes(10);

    /** What a Set that begins a confirmed commit asks for. gnmic sends a duration of 0 where it is given none. */
    static Confirmation confirmation(Commit commit) {
        Duration within = duration(commit.getCommit().getRollbackDuration());
        return new Confirmation(commit.getId(), within.isZero() ? ROLLBACK_DEFAULT : within);
    }

    /**
     * Confirms a commit, or sets its deadline anew.
     *
     * @param target null if the request names none
     */
    CommitResult decide(Principal principal, Commit commit, @Nullable TargetId target) {
        switch (commit.getActionCase()) {
            case CONFIRM -> commits.confirm(principal, commit.getId(), target);

            case SET_ROLLBACK_DURATION -> {
                Duration within = duration(commit.getSetRollbackDuration().getRollbackDuration());
                commits.extend(principal, new Confirmation(commit.getId(), within), target);
            }
            case COMMIT, CANCEL, ACTION_NOT_SET -> throw Extensions.malformed("the commit extension has no action");
        }
        return new CommitResult(0, clock.instant(), Map.of());
    }

    private static Duration duration(com.google.protobuf.Duration given) {
        return Duration.ofSeconds(
                Math.clamp(given.getSeconds(), Integer.MIN_VALUE, Integer.MAX_VALUE), given.getNanos());
    }
}
