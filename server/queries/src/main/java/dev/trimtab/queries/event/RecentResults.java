package dev.trimtab.queries.event;

import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The backends' results for the newest transactions that a reader knows. Not thread-safe. */
final class RecentResults {
    /** Most transactions that are watched. The results of newer ones imply that of an older one. */
    static final int WATCHED_MAX = 100;

    private final Outcomes outcomes;
    private final Deque<Watched> watched = new ArrayDeque<>();

    /**
     * A transaction and the results that were sent to the reader.
     *
     * @param open targets whose backends have not confirmed it, each with the revision it led to
     */
    private record Watched(long index, Map<TargetId, Revision> open, Map<TargetId, TargetResult> told) {
        /** Whether the result is new to the reader. */
        boolean tell(TargetResult result) {
            if (result.status() != TargetResult.Status.REFUSED) {
                open.remove(result.target());
            }
            TargetResult before = told.put(result.target(), result);
            return before == null
                    || before.status() != result.status()
                    || !before.message().equals(result.message());
        }
    }

    RecentResults(Outcomes outcomes) {
        this.outcomes = outcomes;
    }

    /** Starts to watch a transaction, and returns its results so far. */
    List<TargetResult> watch(Transaction transaction) {
        watched.addLast(new Watched(transaction.index(), new HashMap<>(transaction.revisions()), new HashMap<>()));
        if (watched.size() > WATCHED_MAX) {
            watched.removeFirst();
        }
        return news(watched.getLast());
    }

    /** The results since the last call, of the oldest transaction first. */
    List<TargetResult> news() {
        return watched.stream().flatMap(one -> news(one).stream()).toList();
    }

    private List<TargetResult> news(Watched one) {
        if (one.open().isEmpty()) {
            return List.of();
        }
        List<TargetResult> results = outcomes.of(one.index(), one.open());
        List<TargetResult> news = new ArrayList<>(results);
        news.removeIf(result -> !one.tell(result));
        return news;
    }
}
