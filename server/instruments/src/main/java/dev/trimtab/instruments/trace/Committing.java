package dev.trimtab.instruments.trace;

import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.core.transaction.CommitObserver;
import dev.trimtab.engine.failure.Failure;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One command on its way into the log. Its transaction has the trace before any backend sees it. */
record Committing(Tracing tracing, Span span) implements CommitObserver.Observation {
    private static final Logger log = LoggerFactory.getLogger(Tracing.class);

    @Override
    public void committed(long transaction) {
        tracing.timelines().of(transaction).trace(span.getSpanContext());
    }

    @Override
    public void answered(List<Stopwatch.Stage> measured, long transaction, @Nullable Failure failure) {
        Instant now = Instant.now();
        long nanos = System.nanoTime();
        List<Stage> stages = new ArrayList<>(measured.size());
        for (Stopwatch.Stage one : measured) {
            Duration took = Duration.ofNanos(one.end() - one.start());
            stages.add(new Stage(one.name(), now.minusNanos(nanos - one.start()), took, null, "", ""));
        }
        if (transaction > 0) {
            span.setAttribute("trimtab.transaction", transaction);
            tracing.timelines().of(transaction).answered(span.getSpanContext(), stages);
            log.atDebug().addKeyValue("transaction", transaction).log("committed");
        }
        stages.forEach(stage -> tracing.export(span.getSpanContext(), stage));
        span.setStatus(failure == null ? StatusCode.UNSET : StatusCode.ERROR).end(now);
    }
}
