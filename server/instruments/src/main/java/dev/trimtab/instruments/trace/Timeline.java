package dev.trimtab.instruments.trace;

import io.opentelemetry.api.trace.SpanContext;
import java.util.ArrayList;
import java.util.List;

/** The stages of one transaction, from the request to its backends. Thread-safe. */
final class Timeline {
    private static final int STAGES_MAX = 200;
    /** Those of the commit stay when a backend is retried for long. */
    private static final int STAGES_OF_COMMIT = 4;

    private final long transaction;
    private final List<Stage> stages = new ArrayList<>();

    private volatile SpanContext trace = SpanContext.getInvalid();

    Timeline(long transaction) {
        this.transaction = transaction;
    }

    long transaction() {
        return transaction;
    }

    /** Of two requests with one idempotency key, the one that has committed counts. */
    synchronized void answered(SpanContext call, List<Stage> ofCommit) {
        if (trace.equals(call)) {
            stages.addAll(0, ofCommit);
        }
    }

    synchronized void add(List<Stage> more) {
        stages.addAll(more);
        if (stages.size() > STAGES_MAX) {
            stages.subList(STAGES_OF_COMMIT, STAGES_OF_COMMIT + stages.size() - STAGES_MAX)
                    .clear();
        }
    }

    synchronized List<Stage> stages() {
        return List.copyOf(stages);
    }

    SpanContext trace() {
        return trace;
    }

    void trace(SpanContext call) {
        trace = call;
    }
}
