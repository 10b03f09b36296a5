package dev.trimtab.feature.telemetry;

import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.instruments.metrics.Samples;
import java.util.Comparator;
import java.util.function.Consumer;

/** What the configurations take of the heap, and their limit. */
record MemoryMetrics(Kernel kernel, RequestMemory memory) implements Consumer<Samples> {
    private static final int TARGETS_MAX = 100;

    @Override
    public void accept(Samples samples) {
        samples.gauge("configuration_bytes", "Estimated memory of all configurations")
                .add(kernel.targets().bytes());
        samples.gauge("configuration_limit_bytes", "Memory of all configurations at which large ones cannot grow")
                .add(kernel.transactions().admission().memory().limit());
        Samples.Family largest = samples.gauge(
                "target_configuration_bytes", "Estimated memory of the 100 largest configurations", "target");
        kernel.targets().all().stream()
                .map(TargetView::snapshot)
                .sorted(Comparator.comparingLong(TargetSnapshot::bytes).reversed())
                .limit(TARGETS_MAX)
                .forEach(one -> largest.add(one.bytes(), one.target().value()));
        samples.gauge("open_request_bytes", "Estimated memory of open requests and subscriptions")
                .add(memory.open().used());
    }
}
