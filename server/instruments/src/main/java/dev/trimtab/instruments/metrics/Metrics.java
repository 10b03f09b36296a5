package dev.trimtab.instruments.metrics;

import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.core.transaction.CommitObserver;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.southbound.backend.ApplyObserver;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The metrics of one process. What is counted here outlasts the services; they {@link #add} what they know. Thread-safe. See ADR 63. */
public final class Metrics {
    public static final String CONTENT_TYPE = PrometheusTextFormatWriter.CONTENT_TYPE;
    private static final double[] SECONDS = {
        0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30
    };

    private final OverloadLog overload = new OverloadLog();
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final Histogram calls = histogram("call", "Calls of clients, until their answer", "edge", "method", "code");
    private final Histogram stages = histogram("commit_stage", "Stages of a change, until it is durable", "stage");
    private final Histogram fsyncs = histogram("fsync", "Forcing the log to the disk");
    private final Histogram applies =
            histogram("apply", "Changes that are sent to backends, until their answer", "outcome");
    private final Counter commands = Counter.builder()
            .name("trimtab_changes_total")
            .help("Changes that were asked for, by what became of them")
            .labelNames("outcome")
            .withoutExemplars()
            .register(registry);
    private final Gauge subscriptions = Gauge.builder()
            .name("trimtab_subscriptions")
            .help("Open gNMI subscriptions and REST event streams")
            .labelNames("edge")
            .withoutExemplars()
            .register(registry);
    private final Gauge leader = Gauge.builder()
            .name("trimtab_leader")
            .help("1 while this node runs the services; a single node is its own leader")
            .withoutExemplars()
            .register(registry);

    private volatile BooleanSupplier isStalled = () -> false;

    public Metrics() {
        Stream.of("gnmi", "rest").forEach(subscriptions::initLabelValues);
        Stream.of(ApplyObserver.Outcome.values()).map(Samples::word).forEach(applies::initLabelValues);
        Stream.of("committed", "unchanged", "refused", "failed").forEach(commands::initLabelValues);
    }

    private Histogram histogram(String name, String help, String... labels) {
        return Histogram.builder()
                .name("trimtab_" + name + "_duration_seconds")
                .help(help)
                .labelNames(labels)
                .classicOnly()
                .classicUpperBounds(SECONDS)
                .withoutExemplars()
                .register(registry);
    }

    /** For further metrics of the process. */
    public PrometheusRegistry registry() {
        return registry;
    }

    /** Adds values that are read at each scrape, until the result is run. */
    public Runnable add(Consumer<Samples> source) {
        MultiCollector collector = () -> {
            var samples = new Samples();
            source.accept(samples);
            return samples.snapshots();
        };
        registry.register(collector);
        return () -> registry.unregister(collector);
    }

    /** The same for values that the leader's services know. A stalled node omits them, because reading them may wait for its disk. */
    public Runnable addOfServices(Consumer<Samples> source) {
        return add(samples -> {
            if (!isStalled()) {
                source.accept(samples);
            }
        });
    }

    /** Sets how a node of a cluster finds out that it is stalled. */
    public void setStalled(BooleanSupplier condition) {
        isStalled = condition;
    }

    boolean isStalled() {
        return isStalled.getAsBoolean();
    }

    /** No label may hold anything that a client has chosen. */
    public void call(String edge, String method, String code, long nanos) {
        calls.labelValues(edge, method, code).observe(Unit.nanosToSeconds(nanos));
        if (code.equals("503") || code.equals("UNAVAILABLE")) {
            overload.callFailed();
        }
    }

    /** Counts a subscription that begins (1) or ends (-1). */
    public void subscription(String edge, int change) {
        subscriptions.labelValues(edge).inc(change);
    }

    /** See {@link CommitObserver}. A change is refused for the caller's reasons, and fails for the server's. */
    public void answered(List<Stopwatch.Stage> measured, long transaction, @Nullable Failure failure) {
        String outcome = switch (failure) {
            case null -> transaction > 0 ? "committed" : "unchanged";
            case Failure.Unavailable _, Failure.OutcomeUnknown _, Failure.Internal _, Failure.Throttled _ -> "failed";
            default -> "refused";
        };
        commands.labelValues(outcome).inc();
        if (failure instanceof Failure.Unavailable || failure instanceof Failure.OutcomeUnknown) {
            overload.changeFailed(measured, failure);
        }
        for (Stopwatch.Stage stage : measured) {
            stages.labelValues(stage.name()).observe(Unit.nanosToSeconds(stage.end() - stage.start()));
        }
    }

    public void fsync(long nanos) {
        fsyncs.observe(Unit.nanosToSeconds(nanos));
    }

    public void applied(ApplyObserver.Outcome outcome, long nanos) {
        applies.labelValues(Samples.word(outcome)).observe(Unit.nanosToSeconds(nanos));
    }

    public void leads(boolean isLeader) {
        leader.set(isLeader ? 1 : 0);
    }

    /** All metrics in Prometheus' text format. */
    public byte[] scrape() {
        var text = new ByteArrayOutputStream();
        try {
            PrometheusTextFormatWriter.create().write(text, registry.scrape());
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return text.toByteArray();
    }
}
