package dev.trimtab.bench;

import dev.trimtab.bench.Processes.EchoProcess;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.proto.gnmi.GetRequest;
import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Get, dry run and durable Set of one leaf, by the size of the list, beside an echo of a Get's size, the disk's fsync, and etcd's puts. All that is
 * compared is measured in turns.
 */
final class GnmiBench {
    private static final Duration WARM_UP = Duration.ofSeconds(40);
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final Duration LONE_TURN = Duration.ofMillis(100);
    private static final Duration METERED = Duration.ofSeconds(5);
    private static final Duration COLD = Duration.ofSeconds(30);
    private static final Duration WARM_AT = Duration.ofSeconds(20);
    private static final Duration WINDOW = Duration.ofSeconds(4);
    private static final int SMALL = 1_000;
    private static final int LARGE = 100_000;
    private static final int[] SIZES = {SMALL, LARGE};
    private static final int CLIENTS = 64;
    private static final String MANY = CLIENTS + " clients";
    private static final String ONE = "1 client";
    private static final double GET_MIN = 0.8;
    private static final double ETCD_MIN = 0.8;
    private static final double LONE_ETCD_MIN = 0.6;
    private static final double WARM_MIN = 0.8;
    private static final double GROWTH_MAX = 1.2;
    private static final long STRIDE = 7919;

    private final Path folder;
    private final List<Row> rows = new ArrayList<>();

    /** No value is written twice, since a Set that changes nothing is not committed. */
    private final AtomicLong values = new AtomicLong();

    GnmiBench(Path folder) {
        this.folder = folder;
    }

    List<Row> run() {
        Sample warm;
        try (ServerProcess server = start("server");
                var client = new Client(server);
                Etcd etcd = Etcd.start(folder.resolve("etcd")).orElse(null)) {
            Processes.addFlatModel(server);
            for (int entries : SIZES) {
                client.addTarget(target(entries), entries);
            }
            warm = sets(client, etcd);
            besideEcho(server, client);
            checks(client); // last: code that was compiled for dry runs makes commits slower for a while
        }
        afterStart(warm); // the client's own code is warm by now
        return rows;
    }

    private ServerProcess start(String name) {
        return ServerProcess.start(Processes.up(), folder.resolve(name), Map.of());
    }

    /** Returns the rate of many clients. */
    private Sample sets(Client client, @Nullable Etcd etcd) {
        List<Load.Call> calls = new ArrayList<>(List.of(set(client, SMALL), set(client, LARGE)));
        if (etcd != null) {
            calls.add(change(SMALL, (entry, value) -> etcd.put("/y/" + entry, value)));
        }
        var _ = Load.once(CLIENTS, WARM_UP, calls.getFirst());
        List<Sample> many = byMany(calls);
        List<Sample> one = byOne(calls);
        Sample fsync = Fsync.measure(folder);
        rows.add(plain("disk.fsync", "write 4 KiB and force", fsync));
        for (int i = 0; i < SIZES.length; i++) {
            double time = (double) one.get(i).p50().toNanos()
                    / fsync.p50().plusMillis(1).toNanos();
            rows.add(row(
                    "gnmi.set.1",
                    workload(i, ONE),
                    one.get(i),
                    "fsync p50 + 1 ms",
                    time,
                    "p50 at most 1.0",
                    time <= 1));
            rows.add(plain("gnmi.set.64", workload(i, MANY), many.get(i)));
        }
        rows.add(growth("gnmi.set.growth", one));
        if (etcd != null) {
            besideEtcd(MANY, many, ETCD_MIN);
            besideEtcd(ONE, one, LONE_ETCD_MIN);
        }
        return many.getFirst();
    }

    private void besideEtcd(String clients, List<Sample> samples, double min) {
        rows.add(plain("gnmi.set.etcd.peer", "etcd's puts, " + clients, samples.getLast()));
        rows.add(beside("gnmi.set.etcd", workload(0, clients), samples.getFirst(), "etcd", samples.getLast(), min));
    }

    private void besideEcho(ServerProcess server, Client client) {
        try (EchoProcess process = Processes.echo()) {
            ManagedChannel channel = Client.channel(process.port());
            byte[] message =
                    new byte[client.get(Client.getLeaf(target(SMALL), 1)).getSerializedSize()];
            Load.Call echo = (_, _) -> Echo.call(channel, message);
            var _ = Load.once(CLIENTS, WARM_UP.dividedBy(4), echo);
            List<Sample> gets = byMany(List.of(get(client, SMALL), get(client, LARGE), echo));
            rows.add(plain("grpc.echo", MANY, gets.getLast()));
            for (int i = 0; i < SIZES.length; i++) {
                rows.add(beside("gnmi.get", workload(i, MANY), gets.get(i), "echo", gets.getLast(), GET_MIN));
            }
            CostMeter.Cost least = cost(process.process().pid(), echo);
            costs("gnmi.get", cost(server.pid(), get(client, SMALL)), least);
            costs("gnmi.set", cost(server.pid(), set(client, SMALL)), least);
            channel.shutdownNow();
        }
    }

    private static CostMeter.Cost cost(long pid, Load.Call call) {
        try (var meter = new CostMeter(pid)) {
            var _ = Load.once(CLIENTS, METERED, call); // the agent's classes make the JVM compile some code again
            return meter.measure(
                    () -> Math.round(Load.once(CLIENTS, METERED, call).perSecond() * METERED.toSeconds()));
        }
    }

    private void costs(String name, CostMeter.Cost cost, CostMeter.Cost echo) {
        String each = "each call, " + MANY;
        rows.add(new Row(
                name + ".cpu", each, cost.micros(), "µs", null, "echo", cost.micros() / echo.micros(), null, null));
        rows.add(new Row(
                name + ".allocated",
                each,
                cost.bytes() / 1e3,
                "kB",
                null,
                "echo",
                cost.bytes() / echo.bytes(),
                null,
                null));
    }

    private void checks(Client client) {
        List<Sample> checks = byOne(List.of(check(client, SMALL), check(client, LARGE)));
        for (int i = 0; i < SIZES.length; i++) {
            rows.add(plain("gnmi.check.1", workload(i, ONE), checks.get(i)));
        }
        rows.add(growth("gnmi.check.growth", checks));
    }

    /** A restarted server under load. Time counts from the launch of its process. */
    private void afterStart(Sample warm) {
        try (ServerProcess server = start("restarted");
                var client = new Client(server)) {
            Processes.addFlatModel(server);
            client.addTarget(target(SMALL), SMALL);
        }
        long launched = System.nanoTime();
        try (ServerProcess server = start("restarted");
                var client = new Client(server)) {
            Load.Call set = set(client, SMALL);
            long before = values.get();
            var _ = Load.once(
                    CLIENTS, WARM_AT.minus(WINDOW.dividedBy(2)).minusNanos(System.nanoTime() - launched), set);
            Sample early = Load.once(CLIENTS, WINDOW, set);
            var _ = Load.once(CLIENTS, COLD.minusNanos(System.nanoTime() - launched), set);
            double cold = (values.get() - before) * 1e9 / (System.nanoTime() - launched);
            Sample late = Load.inTurns(CLIENTS, List.of(set), TURN, 20, 16).getFirst();
            Sample steady = Sample.best(List.of(late, warm)); // a machine that slows down must not meet the goal
            String baseline = "the steady rate";
            rows.add(new Row(
                    "gnmi.set.start",
                    "the first 30 s, " + MANY,
                    cold,
                    "calls/s",
                    null,
                    baseline,
                    cold / steady.perSecond(),
                    null,
                    null));
            rows.add(beside("gnmi.set.start", "at 20 s, " + MANY, early, baseline, steady, WARM_MIN));
            rows.add(plain("gnmi.set.start", "after 50 s, " + MANY, late));
        }
    }

    /** A target for each size. */
    private static String target(int entries) {
        return "flat-" + entries;
    }

    private static String workload(int size, String clients) {
        return SIZES[size] + " entries, " + clients;
    }

    private static List<Sample> byMany(List<Load.Call> calls) {
        return Load.inTurns(CLIENTS, calls, TURN, 4, 12);
    }

    private static List<Sample> byOne(List<Load.Call> calls) {
        return Load.inTurns(calls, LONE_TURN, 50, 60);
    }

    private static Load.Call get(Client client, int entries) {
        GetRequest[] requests = new GetRequest[CLIENTS];
        for (int i = 0; i < CLIENTS; i++) {
            requests[i] = Client.getLeaf(target(entries), i * (entries / CLIENTS));
        }
        return (number, call) -> {
            if (client.get(requests[number]).getNotification(0).getUpdateCount() != 1) {
                throw new IllegalStateException("the answer has not one value");
            }
        };
    }

    private Load.Call set(Client client, int entries) {
        return change(entries, (entry, value) -> client.setLeaf(target(entries), entry, value));
    }

    private Load.Call check(Client client, int entries) {
        return change(entries, (entry, value) -> client.checkLeaf(target(entries), entry, value));
    }

    /** Each call gives another value to an entry that is no neighbour of the one before. */
    private Load.Call change(int entries, BiConsumer<Integer, String> leaf) {
        return (_, _) -> {
            long call = values.getAndIncrement();
            leaf.accept((int) (call * STRIDE % entries), "new " + call);
        };
    }

    private static Row beside(String name, String workload, Sample times, String baseline, Sample peer, double min) {
        double ratio = times.perSecond() / peer.perSecond();
        return row(name, workload, times, baseline, ratio, "at least " + min, ratio >= min);
    }

    private static Row growth(String name, List<Sample> bySize) {
        Sample large = bySize.get(1);
        double growth = large.costAgainst(bySize.getFirst());
        String against = LARGE + " against " + SMALL;
        return row(name, against, large, "mean of the smaller", growth, "at most " + GROWTH_MAX, growth <= GROWTH_MAX);
    }

    private static Row plain(String name, String workload, Sample times) {
        return row(name, workload, times, "-", 1, null, null);
    }

    private static Row row(
            String name,
            String workload,
            Sample times,
            String baseline,
            double ratio,
            @Nullable String goal,
            @Nullable Boolean met) {
        return new Row(name, workload, times.perSecond(), "calls/s", times, baseline, ratio, goal, met);
    }
}
