package dev.trimtab.bench;

import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.RaftSettings;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the versions of a large device cost on the disk, and what it costs to read them. */
final class ArchiveBench {
    private static final int PORTS = 4800;
    private static final int EDITS = 200;
    private static final int VERSIONS = 10_000;
    private static final TargetId LARGE = new TargetId("large");

    private final Path folder;
    private final Random random = new Random(1);
    private final List<String> ports =
            new ArrayList<>(IntStream.range(0, PORTS).mapToObj(this::port).toList());

    ArchiveBench(Path folder) {
        this.folder = folder.resolve("archive");
    }

    void run(Consumer<Row> show) {
        try (var device = SimulatedDevice.start();
                ServerProcess server = Processes.server(folder);
                var rest = new AdminClient(server)) {
            connect(rest, device, "small", ports.subList(0, 48));
            connect(rest, device, "large", ports);
            show.accept(oneLeaf(rest));
            show.accept(size(rest, device));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        show.accept(oldest());
    }

    private String port(int number) {
        return "{\"name\":\"eth%d\",\"description\":\"to rack %08x\",\"enabled\":true,\"mtu\":9000}"
                .formatted(number, random.nextInt());
    }

    private static void connect(AdminClient rest, SimulatedDevice device, String target, List<String> ports) {
        device.configure(target, "/interfaces", json(ports));
        rest.send("POST", "/api/v1/targets", """
                {"name": "%s", "model": "device", "version": "1.0.0", "connection": {"address": "127.0.0.1", "port": %d,
                 "tls": false, "drift-events": "off", "drift-interval": 604800}}""".formatted(target, device.port()));
        rest.apply("PUT", "/device/v1.0.x/" + target + "/interfaces/interface/eth0/mtu", "1400");
        read(rest, target);
    }

    private static String json(List<String> ports) {
        return ports.stream().collect(Collectors.joining(",", "{\"interface\":[", "]}"));
    }

    private static void read(AdminClient rest, String target) {
        AlarmBench.await(() -> {
            String answer = rest.send(
                    "GET",
                    "/api/v1/targets/" + target + "/device?read=true&path=/interfaces/interface%5Bname=eth0%5D",
                    "");
            return answer.contains("\"checked\"") && !answer.contains("\"problem\"");
        });
    }

    /** As the command line asks for it, with the hint at what only the device has. */
    private static Row oneLeaf(AdminClient rest) {
        String leaf = "/device/v1.0.x/%s/interfaces/interface/eth0/mtu?unmanaged=true";
        double[] millis = best(
                500,
                List.of(() -> rest.download(leaf.formatted("large")), () -> rest.download(leaf.formatted("small"))));
        double ratio = millis[0] / millis[1];
        return new Row(
                "archive.get",
                "one leaf, 4,800 ports",
                millis[0],
                "ms",
                null,
                "48 ports",
                ratio,
                "at most 2",
                ratio <= 2);
    }

    /** The first version, which is whole, counts too. */
    private Row size(AdminClient rest, SimulatedDevice device) {
        for (int edit = 0; edit < EDITS; edit++) {
            // A leaf that changed at each read would count as restless, so each edit has a port of its own.
            device.configure("large", "/interfaces/interface[name=eth" + (1 + 23 * edit) + "]/mtu", "1500");
            read(rest, "large");
        }
        double bytes = Stream.of(Objects.requireNonNull(
                                folder.resolve("data/archive").toFile().listFiles()))
                        .mapToLong(File::length)
                        .sum()
                / (double) EDITS;
        return new Row(
                "archive.size",
                "one changed leaf, 4,800 ports",
                bytes,
                "bytes",
                null,
                "2 kB",
                bytes / 2000,
                "below 1",
                bytes < 2000);
    }

    /** Without the decoding, which is the same for each version. The value is that of the slowest among the oldest and some others. */
    private Row oldest() {
        Path data = folder.resolve("data");
        var key = ServerConfig.parse(Map.of("data", data.toString())).dataKey().read();
        try (var store = RaftConfigStore.open(RaftSettings.singleNode(data, key))) {
            var archive = new DeviceArchive(store, InstantSource.system());
            List<Instant> times = new ArrayList<>();
            for (int version = 0; version < VERSIONS; version++) {
                int port = random.nextInt(PORTS);
                ports.set(port, port(port));
                archive.add(LARGE, content(times));
                times.add(archive.versionAt(LARGE, 0, Instant.MAX).orElseThrow().time());
            }
            double[] millis = best(
                    50,
                    Stream.of(VERSIONS - 1, 0, 1, 255, 1000, 5000, 9000)
                            .<Runnable>map(version ->
                                    () -> archive.configuration(archive.versionAt(LARGE, 0, times.get(version))
                                            .orElseThrow()))
                            .toList());
            double slowest = IntStream.range(1, millis.length)
                    .mapToDouble(i -> millis[i])
                    .max()
                    .orElseThrow();
            double ratio = slowest / millis[0];
            return new Row(
                    "archive.oldest",
                    "10,000 versions, 4,800 ports",
                    slowest,
                    "ms",
                    null,
                    "the newest",
                    ratio,
                    "at most 3",
                    ratio <= 3);
        }
    }

    private DeviceVersion.Content content(List<Instant> earlier) {
        return new DeviceVersion.Content(
                new DeviceVersion.Configuration(json(ports), List.of()),
                earlier.isEmpty() ? null : earlier.getLast(),
                new ModelId("device", "1.0.0"),
                Revision.NONE,
                false,
                List.of(),
                List.of(),
                List.of(),
                false,
                false,
                "",
                List.of());
    }

    /** The milliseconds of each read, in the best of some rounds. */
    private static double[] best(int calls, List<Runnable> reads) {
        double[] millis = reads.stream().mapToDouble(_ -> Double.MAX_VALUE).toArray();
        for (int round = 0; round < 6; round++) {
            for (int i = 0; i < millis.length; i++) {
                long start = System.nanoTime();
                for (int call = 0; call < calls; call++) {
                    reads.get(i).run();
                }
                millis[i] = Math.min(millis[i], (System.nanoTime() - start) / 1e6 / calls);
            }
        }
        return millis;
    }
}
