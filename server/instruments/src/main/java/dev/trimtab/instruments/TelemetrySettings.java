package dev.trimtab.instruments;

import dev.trimtab.instruments.trace.OtlpSettings;
import java.util.Optional;

/**
 * The settings for metrics, traces and logs.
 *
 * @param metricsAddress of the port for metrics; {@code metrics-address}, default 127.0.0.1
 * @param metricsPort where metrics are served without a token; {@code metrics-port}, default 0 for nowhere
 * @param hasJsonLog {@code log-format}, {@code text} or {@code json}
 * @param otlp where traces are sent; {@code otlp-endpoint}, default nowhere
 *
 */
public record TelemetrySettings(
        String metricsAddress, int metricsPort, boolean hasJsonLog, Optional<OtlpSettings> otlp) {
    public static final TelemetrySettings DEFAULT = new TelemetrySettings("127.0.0.1", 0, false, Optional.empty());
}
