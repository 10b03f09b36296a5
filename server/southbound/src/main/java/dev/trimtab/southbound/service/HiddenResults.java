package dev.trimtab.southbound.service;

import com.google.common.collect.Maps;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Gives a caller the results for the output of services, without the backends' reasons. The results of targets that do not exist for the
 * caller count for the first target that the command itself changed.
 */
record HiddenResults(CommitResult commit) {
    private static final String REFUSAL =
            "a backend refuses the output of a service; whoever may read all of its target sees why, and the instance's status names its values in question";
    private static final List<Status> BEST_FIRST = List.of(
            Status.APPLIED, Status.NOT_VERIFIED, Status.SUPERSEDED, Status.DIFFERS, Status.PENDING, Status.REFUSED);

    /** @param unanswered the targets whose backends have given no result yet */
    List<TargetResult> of(List<TargetResult> results, Set<TargetId> unanswered) {
        if (commit.hidden().isEmpty()) {
            return results;
        }
        TargetId own = Collections.min(Maps.filterValues(commit.targets(), change -> !change.isOnlyRendered())
                .keySet());
        Predicate<TargetId> countsForOwn =
                target -> target.equals(own) || !commit.targets().containsKey(target);
        List<TargetResult> shown = new ArrayList<>();
        List<TargetResult> merged = new ArrayList<>();
        for (TargetResult result : results) {
            (countsForOwn.test(result.target()) ? merged : shown)
                    .add(
                            commit.hidden().containsKey(result.target())
                                    ? result.saying(result.wasRefused() ? REFUSAL : "")
                                    : result);
        }
        if (unanswered.stream().anyMatch(countsForOwn)) {
            merged.add(result(own, Status.PENDING, ""));
        }
        merged.stream()
                .max(Comparator.comparing(TargetResult::wasRefused)
                        .thenComparingInt(result -> BEST_FIRST.indexOf(result.status()))
                        .thenComparing(result -> result.target().equals(own)))
                .ifPresent(worst -> shown.add(result(own, worst.status(), worst.message())));
        return shown;
    }

    private TargetResult result(TargetId target, Status status, String message) {
        return new TargetResult(
                target,
                commit.index(),
                Objects.requireNonNull(commit.revisions().get(target)),
                status,
                commit.time(),
                message);
    }
}
