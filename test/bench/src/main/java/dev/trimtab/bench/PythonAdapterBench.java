package dev.trimtab.bench;

import static dev.trimtab.engine.json.Jackson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimtab.fixtures.server.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * What the change of one target costs among few and among many targets of one Python adapter, which can read one entry. Each size has a
 * server and an adapter of its own. They take turns in short rounds, so that both meet the same load of the machine.
 */
final class PythonAdapterBench {
    static final String NAME = "south.python";
    private static final int FEW = 10;
    private static final int ROUND = 20;
    private static final double RATIO_MAX = 1.5;
    private static final Duration SYNC_MAX = Duration.ofMinutes(15);

    private final Path folder;
    private final int many;
    private final int rounds;

    /** @param rounds how many are measured, after as many for the warm-up */
    PythonAdapterBench(Path folder, int many, int rounds) {
        this.folder = folder;
        this.many = many;
        this.rounds = rounds;
    }

    private static Path python() {
        String tools = System.getenv()
                .getOrDefault(
                        "TRIMTAB_TOOLS", Processes.home().resolve(".tools").toString());
        return Path.of(tools, "bin", "python");
    }

    void run(Consumer<Row> show) {
        if (!Files.isExecutable(python())) {
            System.err.println(NAME + " is skipped, because it needs Python with gRPC: test/tools/install.sh pygnmi");
            return;
        }
        try (var small = new Setup(folder.resolve("few"), FEW);
                var large = new Setup(folder.resolve("many"), many)) {
            small.fill();
            long start = System.nanoTime();
            large.fill();
            double seconds = (System.nanoTime() - start) / 1e9;
            show.accept(new Row(NAME + ".sync", many + " targets in sync", seconds, "s", null, "", 1, null, null));

            measure(small, large);
            List<Cost> costs = measure(small, large);
            large.awaitSync();
            show.accept(row(FEW, costs.getFirst(), costs.getFirst()));
            show.accept(row(many, costs.getLast(), costs.getFirst()));
        } catch (IOException e) {
            throw new UncheckedIOException("the Python adapter cannot be measured", e);
        }
    }

    /** @param processorMillis of the server and the adapter for each change, with their periodic reads */
    private record Cost(Sample times, double processorMillis) {
        double millis() {
            return times.p50().toNanos() / 1e6;
        }
    }

    private List<Cost> measure(Setup... setups) {
        long[][] nanos = new long[setups.length][rounds * ROUND];
        long[] processor = new long[setups.length];
        for (int first = 0; first < rounds * ROUND; first += ROUND) {
            for (int i = 0; i < setups.length; i++) {
                long before = setups[i].processorNanos();
                for (int change = first; change < first + ROUND; change++) {
                    nanos[i][change] = setups[i].change(change);
                }
                processor[i] += setups[i].processorNanos() - before;
            }
        }
        return IntStream.range(0, setups.length)
                .mapToObj(i -> new Cost(Sample.ofOneByOne(nanos[i]), processor[i] / 1e6 / nanos[i].length))
                .toList();
    }

    private static Row row(int targets, Cost cost, Cost few) {
        double ratio = cost.millis() / few.millis();
        String workload = String.format(Locale.ROOT, "%d targets, %.1f ms of CPU", targets, cost.processorMillis());
        return new Row(
                NAME + ".change",
                workload,
                cost.millis(),
                "ms",
                cost.times(),
                "among " + FEW,
                ratio,
                "at most " + RATIO_MAX,
                ratio <= RATIO_MAX);
    }

    /** A server and an adapter. The target {@code tN} has the entry N. */
    private static final class Setup implements AutoCloseable {
        private final int targets;
        private final Process adapter;
        private final ServerProcess server;
        private final AdminClient api;

        Setup(Path folder, int targets) throws IOException {
            this.targets = targets;
            server = Processes.server(folder);
            api = new AdminClient(server);
            try {
                adapter = startAdapter(Files.createDirectories(folder.resolve("adapter")));
            } catch (IOException e) {
                server.close();
                throw e;
            }
        }

        private static Process startAdapter(Path folder) throws IOException {
            Path home = Processes.home();
            String script = home.resolve("test/bench/src/main/resources/python/flat_adapter.py")
                    .toString();
            var command = new ProcessBuilder(python().toString(), "-B", script, "--listen", "127.0.0.1:0")
                    .directory(folder.toFile())
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            command.environment()
                    .put("PYTHONPATH", home.resolve("client/python").toString());
            return command.start();
        }

        /** Adds the targets and their entries, and waits until all are in sync. */
        void fill() throws IOException {
            String listening = adapter.inputReader(UTF_8).readLine();
            if (listening == null) {
                throw new IOException("the adapter has not started");
            }
            String port = listening.replaceFirst(".*:", "");
            commitForEach(i -> """
                    {"operation":"create","target":"system","path":"/system/targets/target[name=t%d]","value":
                     {"model":"flat","version":"1.0.0","connection":{"address":"127.0.0.1","port":%s,"tls":false,"exclusive":true}}}""".formatted(i, port));
            commitForEach(i -> """
                    {"operation":"update","target":"t%d","path":"%s","value":"first"}""".formatted(i, Client.leaf(i)));
            awaitSync();
        }

        private void commitForEach(IntFunction<String> operation) {
            api.send(
                    "POST",
                    "/api/v1/transactions",
                    IntStream.range(0, targets)
                            .mapToObj(operation)
                            .collect(Collectors.joining(",", "{\"operations\":[", "]}")));
        }

        void awaitSync() throws IOException {
            Instant deadline = Instant.now().plus(SYNC_MAX);
            for (int i = 0; i < targets; i++) {
                while (!isInSync(i)) {
                    if (Instant.now().isAfter(deadline)) {
                        throw new IllegalStateException("a target is not in sync: " + state(i));
                    }
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                }
            }
        }

        private boolean isInSync(int target) throws IOException {
            var state = JSON.readTree(state(target));
            return state.path("sync").asText().equals("in-sync")
                    && state.path("applied-revision").asLong() > 0;
        }

        private String state(int target) {
            return api.send("GET", "/system/v1.0.x/system/system/targets/target/t" + target + "/state", "");
        }

        /** Returns the nanoseconds from the request until the change is applied. */
        long change(int number) {
            int target = number % targets;
            long start = System.nanoTime();
            api.apply("PUT", "/flat/v1.0.x/t" + target + "/y/" + target + "/b", "\"" + start + "\"");
            return System.nanoTime() - start;
        }

        long processorNanos() {
            return server.processorTime()
                    .plus(adapter.info().totalCpuDuration().orElseThrow())
                    .toNanos();
        }

        @Override
        public void close() {
            api.close();
            server.close();
            adapter.destroyForcibly().onExit().join();
        }
    }
}
