package dev.trimtab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.testing.Jars;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What all threads of a real server allocate for one call. One client makes each batch one Set, and the server runs without the compiler that removes
 * allocations. The budgets are a twentieth to a fifth above what is needed.
 */
@Tag("integration")
final class AllocationBudgetTest {
    private static final double SET_BYTES_MAX = 77_000;
    private static final double GET_BYTES_MAX = 44_000;
    private static final int ENTRIES = 1000;
    private static final int ROUNDS = 6;
    private static final int CALLS = 128;

    @Test
    void setAndGetStayWithinTheirBudgets(@TempDir Path folder) {
        var command = new ArrayList<>(Jars.command("server/app/target/trimtab-server.jar", "512m"));
        command.add(1, CostMeter.ON_LOOPBACK);
        try (var server = ServerProcess.start(command, folder, Map.of());
                var client = new Client(server);
                var meter = new CostMeter(server.pid())) {
            Processes.addFlatModel(server);
            client.addTarget("t", ENTRIES);
            var calls = new AtomicInteger();

            double set = bytes(meter, () -> client.setLeaf("t", calls.incrementAndGet() % ENTRIES, "value " + calls));
            double get = bytes(meter, () -> client.get(Client.getLeaf("t", 1)));

            assertThat(set).as("bytes of a Set").isPositive().isLessThan(SET_BYTES_MAX);
            assertThat(get).as("bytes of a Get").isPositive().isLessThan(GET_BYTES_MAX);
        }
    }

    /** The least of all rounds, since loading classes and periodic work only add. */
    private static double bytes(CostMeter meter, Runnable call) {
        return IntStream.range(0, ROUNDS)
                .mapToDouble(_ -> meter.measure(() -> {
                            IntStream.range(0, CALLS).forEach(_ -> call.run());
                            return CALLS;
                        })
                        .bytes())
                .min()
                .orElseThrow();
    }
}
