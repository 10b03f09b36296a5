package dev.trimtab.api.gnmi;

import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the backends of a stream's targets report that differs from what the stream sent last. A stream that is slow gets the newest
 * values, and nothing is kept for it. Not thread-safe.
 */
final class ReportedChanges {
    /** How long a report may wait at most. */
    static final Duration PACE = Duration.ofMillis(100);

    private final ReadService reads;
    private final Map<TargetId, TargetView> sent = new HashMap<>();

    ReportedChanges(ReadService reads) {
        this.reads = reads;
    }

    /** The present values of a target were sent. */
    void sent(TargetView view) {
        sent.put(view.snapshot().target(), view);
    }

    /** Whether the backend of any of the targets can report something. */
    boolean areExpected() {
        return sent.keySet().stream().anyMatch(reads::hasBackend);
    }

    /** One change for each target of which there is news. */
    List<Change> next() {
        sent.replaceAll((_, seen) -> reads.withPresentConfiguration(seen)); // or the stream keeps an old one alive
        return List.copyOf(sent.values()).stream()
                .map(seen -> reads.reportedSince(seen))
                .flatMap(Optional::stream)
                .peek(change -> sent(change.view()))
                .toList();
    }
}
