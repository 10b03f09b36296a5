package dev.trimtab.instruments;

import dev.trimtab.instruments.metrics.Metrics;
import dev.trimtab.instruments.metrics.MetricsPort;
import dev.trimtab.instruments.metrics.StoreMetrics;
import dev.trimtab.instruments.trace.Tracing;
import dev.trimtab.southbound.backend.ApplyObserver;
import io.prometheus.metrics.instrumentation.jvm.JvmBufferPoolMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmGarbageCollectorMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmMemoryMetrics;
import io.prometheus.metrics.instrumentation.jvm.JvmRuntimeInfoMetric;
import io.prometheus.metrics.instrumentation.jvm.JvmThreadsMetrics;
import io.prometheus.metrics.instrumentation.jvm.ProcessMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The metrics, traces and log format of a process. They are made once, before the services, and outlast them. */
public final class Instruments implements AutoCloseable {
    private final Metrics metrics = new Metrics();
    private final Tracing tracing;
    private @Nullable MetricsPort port;

    /** Counts and traces only; see {@link #serve}. */
    public Instruments(TelemetrySettings settings) {
        this.tracing = new Tracing(settings.otlp());
        RecentLog.install();
        if (settings.hasJsonLog()) {
            JsonLog.install(tracing.timelines());
        }
    }

    /**
     * Adds the metrics of the JVM and of the data folder, and opens the port for metrics if there is one.
     *
     * @throws io.javalin.util.JavalinException if it cannot listen
     */
    public void serve(TelemetrySettings settings, Path data) {
        PrometheusRegistry registry = metrics.registry();
        JvmMemoryMetrics.builder().register(registry);
        JvmGarbageCollectorMetrics.builder().register(registry);
        JvmThreadsMetrics.builder().register(registry);
        JvmBufferPoolMetrics.builder().register(registry);
        JvmRuntimeInfoMetric.builder().register(registry);
        ProcessMetrics.builder().register(registry);
        var _ = metrics.add(new StoreMetrics(data));
        if (settings.metricsPort() > 0) {
            port = new MetricsPort(settings.metricsAddress(), settings.metricsPort(), metrics);
        }
    }

    /** Times and traces the changes that are sent to backends. */
    public ApplyObserver applyObserver() {
        return (backend, transactions) -> {
            ApplyObserver.Attempt traced = tracing.applying(backend, transactions);
            long start = System.nanoTime();
            return outcome -> {
                traced.end(outcome);
                metrics.applied(outcome, System.nanoTime() - start);
            };
        };
    }

    public Metrics metrics() {
        return metrics;
    }

    public Tracing tracing() {
        return tracing;
    }

    @Override
    public void close() {
        if (port != null) {
            port.close();
        }
        tracing.close();
    }
}
