package dev.trimtab.instruments.trace;

import io.opentelemetry.api.trace.SpanContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The stages of one transaction, from the request to its backends. Thread-safe. */
final class Timeline {
    private static final int STAGES_MAX = 200;
    /** Those of the commit stay when a backend is retried for long. */
    private static final int STAGES_OF_COMMIT = 4;

    private final long transaction;
    private final List<Stage> stages = new ArrayList<>();
    private final CountDownLatch answered = new CountDownLatch(1);
    private volatile SpanContext trace = SpanContext.getInvalid();

    Timeline(long transaction) {
        this.transaction = transaction;
    }

    long transaction() {
        return transaction;
    }

    /** Of two requests with one idempotency key, the first counts. */
    synchronized void committed(SpanContext call, List<Stage> ofCommit) {
        if (!trace.isValid()) {
            stages.addAll(0, ofCommit);
            trace = call;
            answered.countDown();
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

    /**
     * A reconciler sees a transaction a moment before its caller does, who knows the trace. Nobody comes for one from before a
     * restart, so this waits once only.
     */
    SpanContext awaitTrace(Duration longest) {
        try {
            if (!answered.await(longest.toNanos(), TimeUnit.NANOSECONDS)) {
                answered.countDown();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return trace;
    }
}
