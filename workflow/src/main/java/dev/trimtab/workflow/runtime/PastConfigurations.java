package dev.trimtab.workflow.runtime;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.PastService;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Earlier configurations for a follower that asks for one revision after the other. Not thread-safe.
 *
 * <p>Each way back is a search in the log, which takes longer than a commit. So a target that was asked for is taken forwards with the follower's
 * transactions. Where that cannot be done, it goes back by halves and remembers where it stopped: going back from the present each time would
 * cost the square of the backlog.
 */
final class PastConfigurations {
    /** Fewer changes than PastService throttles. */
    private static final int STEP_MAX = 50_000;

    private final Targets targets;
    private final PastService past;
    private final Map<TargetId, NavigableMap<Long, VisibleTarget>> stops = new HashMap<>();

    PastConfigurations(Targets targets, PastService past) {
        this.targets = targets;
        this.past = past;
    }

    /**
     * Goes on to a transaction; to be called before the configurations on either side of it are asked for.
     *
     * @param transaction with nothing hidden
     */
    void follow(Transaction transaction) {
        transaction.targets().forEach((target, change) -> {
            var known = stops.get(target);
            if (known == null) {
                return;
            }
            long revision = change.revision().value();
            long previous = previous(target, revision);
            known.headMap(previous).clear();
            VisibleTarget before = known.get(previous);
            if (before != null) {
                past.after(before, transaction)
                        .ifPresentOrElse(after -> known.put(revision, after), () -> known.remove(previous));
            }
        });
    }

    long previous(TargetId target, long revision) {
        return past.revisions(target).previous(revision);
    }

    /** A target as it was at a revision that is not after the present one. */
    VisibleTarget at(VisibleTarget present, long revision) {
        var known = stops.computeIfAbsent(present.view().snapshot().target(), _ -> new TreeMap<>());
        var nearest = known.ceilingEntry(revision);
        VisibleTarget reached = nearest == null ? present : nearest.getValue();
        Numbering revisions = past.revisions(present.view().snapshot().target());
        for (long at = reached.revision().value(); at > revision; ) {
            at = revisions.plus(at, -Math.clamp((revisions.count(revision, at) + 1) / 2, 1, STEP_MAX));
            reached = past.before(reached, new Revision(at));
            known.put(at, reached);
        }
        return reached;
    }

    /** Keeps of each target only the present configuration, which takes no memory of its own. */
    void forget() {
        stops.entrySet().removeIf(stop -> {
            var known = stop.getValue();
            known.clear();
            targets.find(stop.getKey())
                    .map(view -> new VisibleTarget(TargetView.of(view.snapshot()), Visibility.MASKED))
                    .ifPresent(present -> known.put(present.revision().value(), present));
            return known.isEmpty();
        });
    }
}
