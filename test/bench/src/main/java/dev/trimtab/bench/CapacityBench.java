package dev.trimtab.bench;

import dev.trimtab.fixtures.server.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What one server needs as it grows: heap, disk, rates and the time of a start. Each target has {@value #LEAVES} leaves and no backend.
 *
 * <p>The property {@code bench.targets} says where it stops, {@value #TARGETS_DEFAULT} if it is not set.
 */
final class CapacityBench {
    private static final int TARGETS_DEFAULT = 10_000;
    private static final int TARGETS_MAX = Integer.getInteger("bench.targets", TARGETS_DEFAULT);
    private static final int LEAVES = 1000;
    private static final int ENTRIES = LEAVES / Workload.FLAT.leavesPerEntry();
    private static final int JSON_BYTES = Workload.FLAT.json(0, ENTRIES).length();
    private static final int LOADERS = 8;
    private static final int CLIENTS = 64;
    private static final Duration WARM_UP = Duration.ofSeconds(1);
    private static final Duration MEASURED = Duration.ofSeconds(4);
    private static final String HEAP = "-Xmx6g";

    private final Path folder;

    CapacityBench(Path folder) {
        this.folder = folder.resolve("capacity");
    }

    void run(Consumer<Row> rows) {
        ServerProcess server = Processes.server(folder, HEAP);
        try {
            for (int present = 0, targets = 10; targets <= TARGETS_MAX; present = targets, targets *= 10) {
                try (var client = new Client(server)) {
                    rows.accept(load(client, present, targets));
                    rows.accept(size("capacity.heap", targets, server.heapBytes()));
                    rows.accept(size("capacity.disk", targets, diskBytes()));
                    rates(client, targets).forEach(rows);
                }
                server.close();
                long began = System.nanoTime();
                server = Processes.server(folder, HEAP);
                double seconds = (System.nanoTime() - began) / 1e9;
                rows.accept(new Row("capacity.start", workload(targets), seconds, "s", null, "", 0, null, null));
            }
        } finally {
            server.close();
        }
    }

    /** Adds the targets {@code from} to {@code to}, exclusive. */
    private static Row load(Client client, int from, int to) {
        long began = System.nanoTime();
        try (var loaders = Executors.newFixedThreadPool(LOADERS)) {
            IntStream.range(from, to)
                    .mapToObj(i -> CompletableFuture.runAsync(() -> client.addTarget(name(i), ENTRIES), loaders))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        double rate = (double) (to - from) * LEAVES / ((System.nanoTime() - began) / 1e9);
        return new Row("capacity.load", workload(to), rate, "leaves/s", null, "", 0, null, null);
    }

    private List<Row> rates(Client client, int targets) {
        Sample sets = measure(targets, (target, entry) -> client.setLeaf(target, entry, "v" + System.nanoTime()));
        Sample gets = measure(targets, (target, entry) -> client.get(Client.getLeaf(target, entry)));
        Sample fsync = Fsync.measure(folder);
        return List.of(
                rate("capacity.set", targets, sets, "fsyncs: " + Math.round(fsync.perSecond()), fsync),
                rate("capacity.get", targets, gets, "capacity.set", sets));
    }

    private static Sample measure(int targets, ObjIntConsumer<String> call) {
        return Load.run(CLIENTS, WARM_UP, MEASURED, (_, _) -> {
            var random = ThreadLocalRandom.current();
            call.accept(name(random.nextInt(targets)), random.nextInt(ENTRIES));
        });
    }

    private static Row rate(String name, int targets, Sample sample, String baseline, Sample against) {
        double ratio = sample.perSecond() / against.perSecond();
        return new Row(name, workload(targets), sample.perSecond(), "calls/s", sample, baseline, ratio, null, null);
    }

    private static Row size(String name, int targets, long bytes) {
        double ratio = bytes / ((double) targets * JSON_BYTES);
        return new Row(name, workload(targets), bytes / 1e6, "MB", null, "the same as JSON", ratio, null, null);
    }

    private long diskBytes() {
        try (Stream<Path> files = Files.walk(folder.resolve("data"))) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException e) {
            throw new UncheckedIOException("the data folder cannot be measured", e);
        }
    }

    private static String name(int target) {
        return "t" + target;
    }

    private static String workload(int targets) {
        return targets + " targets, " + targets * LEAVES + " leaves";
    }
}
