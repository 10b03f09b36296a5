package dev.trimtab.feature.rollouts;

import com.google.common.collect.Maps;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.transaction.RevisionMarks;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.state.Cause;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;

/** What the backends of targets have answered to the transactions of a rollout, at one moment. Not thread-safe. */
final class Evidence {
    private static final List<String> BEST_FIRST = List.of("ready", "progressing", "unknown", "failed");
    private static final Report READY = new Report("ready", "", true);

    private final Targets targets;
    private final boolean trustsAdapters;
    private final Map<String, DataNode> entries;
    private final Map<TargetId, Long> latest = new HashMap<>();
    private final Map<TargetId, TargetResult> answers = new HashMap<>();

    /** The targets whose last transaction was undone in place of its confirmation, with the revision that it had made. */
    private final Map<TargetId, Revision> cancelled = new HashMap<>();

    /** By transaction: the worst of the targets that only services have written in it. */
    private final Map<Long, Report> rendered = new HashMap<>();

    /**
     * @param health as that of a {@link Member}
     * @param isConfirmed whether the backend has taken the last transaction that concerns it
     */
    record Report(String health, String reason, boolean isConfirmed, boolean isOffline) {
        Report(String health, String reason, boolean isConfirmed) {
            this(health, reason, isConfirmed, false);
        }

        Report orWorse(Report other) {
            return BEST_FIRST.indexOf(other.health) > BEST_FIRST.indexOf(health) ? other : this;
        }
    }

    /**
     * @param transactions the revisions that each has led to
     * @param own the targets that have got the change themselves
     * @param trustsAdapters whether it counts if an adapter has handed a change on, and cannot read whether it is in effect
     */
    Evidence(
            Kernel kernel,
            SortedMap<Long, Map<TargetId, Revision>> transactions,
            Set<String> own,
            boolean trustsAdapters) {
        this.targets = kernel.targets();
        this.trustsAdapters = trustsAdapters;
        entries = DataNode.root(targets.require(TargetId.SYSTEM), Content.STATE)
                .at("system", "targets")
                .entries("target", "name");
        var outcomes = new Outcomes(kernel.store(), targets::backends);
        transactions.forEach((index, revisions) -> revisions.keySet().forEach(target -> latest.put(target, index)));
        var marks = new RevisionMarks(kernel.store(), targets);
        transactions.forEach((index, revisions) -> {
            cancelled.putAll(Maps.filterEntries(
                    revisions,
                    one -> index.equals(latest.get(one.getKey())) && marks.wasCancelled(one.getKey(), one.getValue())));
            outcomes.of(index, Maps.filterKeys(revisions, target -> index.equals(latest.get(target))))
                    .forEach(answer -> answers.put(answer.target(), answer));
            revisions.keySet().stream()
                    .filter(target -> !own.contains(target.value()))
                    .map(this::ofBackend)
                    .reduce(Report::orWorse)
                    .ifPresent(worst -> rendered.put(
                            index,
                            new Report(
                                    worst.health,
                                    "see the targets that services write in transaction " + index,
                                    worst.isConfirmed,
                                    worst.isOffline)));
        });
    }

    /** The last transaction that has changed a target; 0 for none. */
    long latest(TargetId target) {
        return latest.getOrDefault(target, 0L);
    }

    boolean wasCancelled(TargetId target) {
        return cancelled.containsKey(target);
    }

    Report of(TargetId target) {
        return ofBackend(target).orWorse(rendered.getOrDefault(latest(target), READY));
    }

    private Report ofBackend(TargetId target) {
        if (targets.backends(target).isEmpty()) {
            return READY;
        }
        Revision undone = cancelled.get(target);
        TargetResult answer = undone == null ? answers.get(target) : null;
        DataNode state = entries.getOrDefault(target.value(), DataNode.MISSING).at("state");
        String sync = state.text("sync");
        if (answer != null && (answer.wasRefused() || answer.status() == TargetResult.Status.DIFFERS)) {
            boolean isCorrected = sync.equals("in-sync")
                    && state.text("applied-revision").equals(answer.revision().toString())
                    && !answer.wasRefused();
            return isCorrected
                    ? READY
                    : new Report("failed", (answer.wasRefused() ? "refused: " : "differs: ") + answer.message(), false);
        }
        long applied = Long.parseLong("0" + state.text("applied-revision"));
        boolean isConfirmed = undone == null ? answer != null || !latest.containsKey(target) : applied > undone.value();
        if (sync.equals("held")) {
            return new Report("unknown", "its backend is held", isConfirmed);
        }
        if (sync.equals("unreachable")
                || !state.text("connection").equals("connected")
                || state.text("cause").equals(Cause.NO_ANSWER.word())) {
            return new Report("unknown", "not connected", isConfirmed, true);
        }
        boolean isVerifiedSince = answer != null
                && applied >= answer.revision().value()
                && (sync.equals("in-sync") || state.text("cause").equals(Cause.NOT_SHOWN.word()));
        if (answer != null
                && answer.status() == TargetResult.Status.NOT_VERIFIED
                && !trustsAdapters
                && !isVerifiedSince) {
            return new Report("unknown", "it cannot be read whether the change is in effect", false);
        }
        return isConfirmed
                ? new Report("ready", answer == null ? "" : answer.message(), true)
                : new Report("progressing", "the backend has not confirmed transaction " + latest(target), false);
    }
}
