package dev.trimtab.bench;

import dev.trimtab.fixtures.server.LocalCluster;
import dev.trimtab.fixtures.server.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What many devices cost, each with TLS, 200 leaves and no telemetry: on one server, and when a cluster loses its leader.
 *
 * <p>The property {@code bench.devices} says how many, 10,000 if it is not set. A tenth of them comes first, to show how each figure grows.
 */
final class FleetBench {
    private static final int DEVICES = Integer.getInteger("bench.devices", 10_000);
    private static final int GROWTH_MAX = 12;
    private static final int ROUNDS = 5;
    private static final int NODES = 3;
    /** One heartbeat of each connection. */
    private static final Duration IDLE = Duration.ofSeconds(25);

    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Pattern IN_SYNC = Pattern.compile("in-sync");
    private static final Pattern DEVICE_ALARM = Pattern.compile("an alarm is raised target=\"d");

    private final Path folder;

    FleetBench(Path folder) {
        this.folder = folder;
    }

    void run(Predicate<String> isAsked, Consumer<Row> show) {
        List<Row> few = measure(DEVICES / 10, isAsked, show);
        List<Row> many = measure(DEVICES, isAsked, show);
        for (int i = 0; i < many.size(); i++) {
            Row row = many.get(i);
            double growth = row.value() / few.get(i).value();
            if (row.value() > 0) {
                show.accept(new Row(
                        row.name() + ".growth",
                        row.workload(),
                        growth,
                        "times",
                        null,
                        few.get(i).workload(),
                        growth,
                        "at most " + GROWTH_MAX,
                        growth <= GROWTH_MAX));
            }
        }
    }

    private List<Row> measure(int size, Predicate<String> isAsked, Consumer<Row> show) {
        Path place = folder.resolve("fleet-" + size);
        List<Row> rows = new ArrayList<>();
        try (var fleet = new Fleet(place, size)) {
            if (isAsked.test("fleet.server.")) {
                server(fleet, place.resolve("server")).forEach(show.andThen(rows::add));
            }
            if (isAsked.test("fleet.fail-over.")) {
                failOver(fleet, place.resolve("cluster")).forEach(show.andThen(rows::add));
            }
            return rows;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Row> server(Fleet fleet, Path place) {
        List<Row> rows = new ArrayList<>();
        double change;
        try (ServerProcess server = Processes.server(place, fleet.serverSettings());
                var client = new Client(server)) {
            fill(fleet, server);
            change = medianSeconds(round -> client.setLeafOfAll(fleet.size(), "round " + round));
            rows.add(row(
                    "fleet.server.connections",
                    fleet,
                    (double) fleet.counts().connections(),
                    "",
                    "one each",
                    fleet.size(),
                    1));
            rows.add(row("fleet.server.ask", fleet, medianSeconds(_ -> ask(server)), "s", "1 s", 1, 1));
            rows.add(row("fleet.server.heap", fleet, server.heapBytes() / 1e6, "MB", "1.2 GB", 1200, 1));
            rows.add(row("fleet.server.idle", fleet, idlePercent(server), "% core", "15 %", 15, 1));
        }
        rows.add(row(
                "fleet.server.change",
                fleet,
                change,
                "s",
                "a plain client",
                fleet.plainClient().change(),
                2));
        return rows;
    }

    /** Every entry of every device matches. */
    private static void ask(ServerProcess server) {
        try (var rest = new AdminClient(server)) {
            String answer = rest.send("GET", "/api/v1/rows?selector=fleet&path=/y&filter=b!=wanted", "");
            // A device that awaits its drift check is answered from the store all the same.
            if (answer.replace("\"reason\":\"the answer covers only", "").contains("\"reason\"")) {
                throw new IllegalStateException("not every device was asked: " + answer);
            }
        }
    }

    static double idlePercent(ServerProcess server) {
        Duration before = server.processorTime();
        long start = System.nanoTime();
        await(() -> secondsSince(start) >= IDLE.toSeconds());
        return server.processorTime().minus(before).toMillis() / 10.0 / secondsSince(start);
    }

    /** Both times are from the kill. The alarms are those since the cluster began. */
    private static List<Row> failOver(Fleet fleet, Path place) throws IOException {
        double writes;
        double inSync;
        long resent;
        long alarms = 0;
        try (var cluster = new LocalCluster(place, NODES, launcher(fleet))) {
            int leader = cluster.create().awaitReady();
            Processes.addFlatModel(cluster.process(leader));
            fill(fleet, cluster.process(leader));
            ServerProcess follower = cluster.process(leader % NODES + 1);
            try (var client = new Client(follower);
                    var rest = new AdminClient(follower)) {
                client.addTarget(ClusterBench.TARGET, 1);
                cluster.awaitReady();
                Fleet.Counts before = fleet.counts();
                long killed = System.nanoTime();
                cluster.process(leader).kill();
                ClusterBench.setWithRetries(client, "after");
                writes = secondsSince(killed);
                await(() -> fleet.counts().reads() >= before.reads() + fleet.size() && isInSync(fleet, rest));
                inSync = secondsSince(killed);
                resent = fleet.counts().writes() - before.writes();
            }
            for (int node : cluster.nodes()) {
                alarms += DEVICE_ALARM
                        .matcher(Files.readString(cluster.folder(node).resolve("server.log")))
                        .results()
                        .count();
            }
        }
        return List.of(
                row("fleet.fail-over.writes", fleet, writes, "s", "2 s", 2, 1),
                row(
                        "fleet.fail-over.in-sync",
                        fleet,
                        inSync,
                        "s",
                        "a plain client",
                        fleet.plainClient().read(),
                        2),
                row("fleet.fail-over.resent", fleet, (double) resent, "Sets", "one each", fleet.size(), 0),
                row("fleet.fail-over.alarms", fleet, (double) alarms, "alarms", "one each", fleet.size(), 0));
    }

    /** With the cache for quick starts, as in {@link ClusterBench}. */
    private static LocalCluster.Launcher launcher(Fleet fleet) {
        return new LocalCluster.Launcher() {
            @Override
            public List<String> command(int node) {
                return Processes.up();
            }

            @Override
            public Map<String, String> settings() {
                return fleet.serverSettings();
            }
        };
    }

    private static void fill(Fleet fleet, ServerProcess server) {
        try (var client = new Client(server);
                var rest = new AdminClient(server)) {
            long written = fleet.counts().writes();
            fleet.addTo(client);
            await(() -> fleet.counts().writes() >= written + fleet.size() && isInSync(fleet, rest));
        }
    }

    private static boolean isInSync(Fleet fleet, AdminClient rest) {
        String states = rest.send("GET", "/api/v1/targets/system/data?path=/system/targets&content=state", "");
        return IN_SYNC.matcher(states).results().count() == fleet.size();
    }

    private static Row row(
            String name, Fleet fleet, double value, String unit, String baseline, double against, int ratioMax) {
        double ratio = value / against;
        return new Row(
                name,
                fleet.size() + " devices",
                value,
                unit,
                null,
                baseline,
                ratio,
                "at most " + ratioMax,
                ratio <= ratioMax);
    }

    static double medianSeconds(IntConsumer work) {
        return IntStream.range(0, ROUNDS)
                .mapToDouble(round -> {
                    long start = System.nanoTime();
                    work.accept(round);
                    return secondsSince(start);
                })
                .sorted()
                .toArray()[ROUNDS / 2];
    }

    static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    static void await(BooleanSupplier isDone) {
        long start = System.nanoTime();
        while (!isDone.getAsBoolean()) {
            if (secondsSince(start) > PATIENCE.toSeconds()) {
                throw new IllegalStateException("the server is not done after " + PATIENCE.toMinutes() + " minutes");
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }
}
