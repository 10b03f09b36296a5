package dev.trimtab.instruments.metrics;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The values that one source has at one scrape. Not thread-safe. */
public final class Samples {
    private final List<Supplier<MetricSnapshot>> families = new ArrayList<>();

    /** The series of one metric. */
    @FunctionalInterface
    public interface Family {
        /** Adds one, with the values of the labels in their order. */
        void add(Number value, String... labels);
    }

    Samples() {}

    /** A constant as the value of a label. */
    public static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Begins a metric; its name gets the prefix {@code trimtab_}. */
    public Family gauge(String name, String help, String... labels) {
        var metric = GaugeSnapshot.builder().name("trimtab_" + name).help(help);
        families.add(metric::build);
        return (value, values) -> metric.dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder()
                .labels(Labels.of(labels, values))
                .value(value.doubleValue())
                .build());
    }

    /** The same for a counter, whose name also gets the suffix {@code _total}. */
    public Family counter(String name, String help, String... labels) {
        var metric = CounterSnapshot.builder().name("trimtab_" + name).help(help);
        families.add(metric::build);
        return (value, values) -> metric.dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder()
                .labels(Labels.of(labels, values))
                .value(value.doubleValue())
                .build());
    }

    MetricSnapshots snapshots() {
        return new MetricSnapshots(families.stream().map(Supplier::get).toList());
    }
}
