package dev.trimtab.bench;

import dev.trimtab.fixtures.server.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * What an empty server costs to start and to keep running, with the command of users.
 *
 * <p>The property {@code bench.release} names the launcher of an earlier release, with whose start this one's is compared.
 */
record StartBench(Path folder) {
    private static final int ROUNDS = 3;
    private static final double START_SHARE_MAX = 0.5;
    private static final double IDLE_PERCENT_MAX = 0.5;

    void run(Consumer<Row> show) {
        String release = System.getProperty("bench.release", "");
        double own = 0;
        double earlier = 0;
        for (int round = 0; round < ROUNDS; round++) {
            own += startSeconds(Processes.up(), "own") / ROUNDS;
            earlier += release.isEmpty() ? 0 : startSeconds(Processes.up(Path.of(release)), "release") / ROUNDS;
        }
        double share = own / (release.isEmpty() ? own : earlier);
        show.accept(new Row(
                "start.cpu",
                "empty",
                own,
                "s",
                null,
                release.isEmpty() ? "no bench.release" : "that release",
                share,
                release.isEmpty() ? null : "at most " + START_SHARE_MAX,
                release.isEmpty() ? null : share <= START_SHARE_MAX));
        try (ServerProcess server = start(Processes.up(), "own")) {
            // The compiler is still at work in the first minute.
            double idle = IntStream.range(0, ROUNDS)
                    .mapToDouble(_ -> FleetBench.idlePercent(server))
                    .toArray()[ROUNDS - 1];
            show.accept(new Row(
                    "start.idle",
                    "empty",
                    idle,
                    "% core",
                    null,
                    "0.5 %",
                    idle / IDLE_PERCENT_MAX,
                    "at most 1",
                    idle <= IDLE_PERCENT_MAX));
        }
    }

    private double startSeconds(List<String> command, String name) {
        try (ServerProcess server = start(command, name)) {
            return server.processorTime().toMillis() / 1e3;
        }
    }

    private ServerProcess start(List<String> command, String name) {
        return ServerProcess.start(command, folder.resolve("start-" + name), Map.of());
    }
}
