package dev.trimtab.bench;

import dev.trimtab.fixtures.server.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** What a change of the data key costs a server with a long history. The property {@code bench.transactions} says how long, a million if it is not set. */
final class KeysBench {
    private static final int TRANSACTIONS = Integer.getInteger("bench.transactions", 1_000_000);
    private static final int CLIENTS = 64;
    private static final String TARGET = "bench";
    private static final Duration SLICE = Duration.ofMillis(500);
    private static final double RATE_MIN = 0.8;
    private static final int BACKUPS_MAX = 3;

    /** The live heap differs by so much between two looks. */
    private static final double HEAP_MAX = 1.1;

    private final Path folder;
    private final AtomicLong calls = new AtomicLong();

    KeysBench(Path folder) {
        this.folder = folder;
    }

    void run(Consumer<Row> show) {
        String history = TRANSACTIONS + " transactions";
        try (ServerProcess server = Processes.server(folder.resolve("keys"));
                var client = new Client(server);
                var rest = new AdminClient(server)) {
            client.addTarget(TARGET, CLIENTS);
            Load.Call set = (number, _) -> client.setLeaf(TARGET, number, "changed " + calls.incrementAndGet());
            while (calls.get() < TRANSACTIONS) {
                Load.once(CLIENTS, SLICE, set);
            }
            double backup = FleetBench.medianSeconds(_ -> rest.download("/api/v1/backup"));
            double rewrite = whileRewriting(rest, () -> LockSupport.parkNanos(SLICE.toNanos() / 10));
            show.accept(new Row(
                    "keys.rewrite",
                    history,
                    rewrite,
                    "s",
                    null,
                    "a backup",
                    rewrite / backup,
                    "at most " + BACKUPS_MAX,
                    rewrite / backup <= BACKUPS_MAX));

            long usualHeap = server.heapBytes();
            var heap = new AtomicLong();
            whileRewriting(rest, () -> heap.accumulateAndGet(server.heapBytes(), Math::max));
            double growth = (double) heap.get() / usualHeap;
            show.accept(new Row(
                    "keys.heap",
                    history,
                    heap.get() / 1e6,
                    "MB",
                    null,
                    "before",
                    growth,
                    "at most " + HEAP_MAX,
                    growth <= HEAP_MAX));

            double usual = Load.once(CLIENTS, SLICE.multipliedBy(20), set).perSecond();
            var rates = new DoubleSummaryStatistics();
            whileRewriting(
                    rest, () -> rates.accept(Load.once(CLIENTS, SLICE, set).perSecond()));
            double share = rates.getAverage() / usual;
            show.accept(new Row(
                    "keys.set",
                    CLIENTS + " clients",
                    rates.getAverage(),
                    "Sets/s",
                    null,
                    "before",
                    share,
                    "at least " + RATE_MIN,
                    share >= RATE_MIN));
        }
    }

    /** Changes the key, and returns the seconds until the history has the new one. It returns when the old one is retired. */
    private static double whileRewriting(AdminClient rest, Runnable meanwhile) {
        long start = System.nanoTime();
        rest.send("POST", "/api/v1/keys/data/rotate", "");
        do {
            meanwhile.run();
        } while (rest.send("GET", "/api/v1/keys", "").contains("\"stage\":\"history\""));
        double seconds = FleetBench.secondsSince(start);
        FleetBench.await(() -> rest.send("GET", "/api/v1/keys", "").contains("\"older-data-keys\":[]"));
        return seconds;
    }
}
