package dev.trimtab.queries.event;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The reported state that changed since the last event to one principal, about once a second, with the newest value of each leaf. Not
 * thread-safe.
 */
final class Reports {
    /** How long a report may wait at most. */
    static final Duration PACE = Duration.ofSeconds(1);

    private static final int EDITS_MAX = 100;

    private final ReadService reads;
    private final Principal principal;
    private final Map<TargetId, TargetView> told = new HashMap<>();
    private long looked = System.nanoTime();

    Reports(ReadService reads, Principal principal) {
        this.reads = reads;
        this.principal = principal;
    }

    /** Whether any target has a backend, so that the reader should poll again soon. */
    boolean areExpected() {
        return !told.isEmpty();
    }

    void news(List<Event> events) {
        long now = System.nanoTime();
        if (now - looked < PACE.toNanos()) {
            return;
        }
        looked = now;
        List<TargetId> present = reads.withBackend();
        told.keySet().retainAll(present);
        for (TargetId target : present) {
            reads.find(principal, Action.READ, target)
                    .ifPresentOrElse(seen -> look(seen, events), () -> told.remove(target));
        }
    }

    private void look(VisibleTarget seen, List<Event> events) {
        TargetView now = seen.view();
        TargetView before = told.put(now.snapshot().target(), now);
        if (before != null) {
            now.reportedSince(before).ifPresent(change -> tell(seen, change, events));
        }
    }

    private static void tell(VisibleTarget seen, Change change, List<Event> events) {
        List<Edit> some = change.edits().subList(0, Math.min(change.edits().size(), EDITS_MAX));
        List<Edit> visible = VisibleEdits.of(seen.model(), some, seen.visibility());
        if (!visible.isEmpty()) {
            events.add(new Event.Reported(
                    change.target(),
                    change.time(),
                    visible,
                    some.size() < change.edits().size()));
        }
    }
}
