package dev.trimtab.bench;

import dev.trimtab.fixtures.server.LocalCluster;
import dev.trimtab.fixtures.server.ServerProcess;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Three nodes on this machine: their Sets beside three members of etcd, their heap beside a single node's, and how long writes stop when the leader is killed. */
final class ClusterBench {
    static final String TARGET = "flat";
    private static final int NODES = 3;
    private static final int ENTRIES = 100_000;
    private static final int CLIENTS = 64;
    private static final int KILLS = 9;
    private static final int ROLLING_RESTARTS = 3;
    private static final Duration BETWEEN_SETS = Duration.ofMillis(20);
    private static final double RESTART_RATIO_MAX = 0.5;
    /** This count is equal for the single node and the cluster, since the feed of changes is on the heap. */
    private static final int SETS_BEFORE_HEAP = 20_000;

    private static final Duration ROUND = Duration.ofSeconds(2);
    private static final Duration WARM_UP = Duration.ofSeconds(50);
    private static final double ETCD_MIN = 0.5;
    private static final double HEAP_MAX = 1.2;
    private static final int FAIL_OVER_SECONDS_MAX = 2;
    private static final double FAIL_OVER_RATIO_MAX = 1.5;

    private final Path folder;

    ClusterBench(Path folder) {
        this.folder = folder;
    }

    /** The nodes have the cache for quick starts, as every installation does: a new leader runs much of its code for the first time. */
    void run(Predicate<String> isAsked, Consumer<Row> show) {
        long single;
        try (ServerProcess server = ServerProcess.start(Processes.up(), folder.resolve("single"), Map.of())) {
            fill(server);
            single = server.heapBytes();
        }
        try (var cluster = new LocalCluster(folder.resolve("cluster"), NODES, _ -> Processes.up())) {
            fill(cluster.process(cluster.create().awaitReady()));
            show.accept(heap(cluster, single));
            if (isAsked.test("cluster.set.")) {
                Etcd.start(folder.resolve("etcd-cluster"), NODES).ifPresent(etcd -> compare(cluster, etcd, show));
            }
            if (isAsked.test("cluster.fail-over")) {
                show.accept(failOver(cluster));
            }
            if (isAsked.test("cluster.rolling-restart")) {
                show.accept(rollingRestart(cluster));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void fill(ServerProcess server) {
        try (var client = new Client(server);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Processes.addFlatModel(server);
            client.addTarget(TARGET, ENTRIES);
            Load.Call set = set(client);
            IntStream.range(0, CLIENTS)
                    .mapToObj(number -> CompletableFuture.runAsync(
                            () -> IntStream.range(0, SETS_BEFORE_HEAP / CLIENTS)
                                    .forEach(call -> set.send(number, call)),
                            threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private static Load.Call set(Client client) {
        var calls = new AtomicLong();
        return (number, _) ->
                client.setLeaf(TARGET, number * (ENTRIES / CLIENTS), "changed " + calls.incrementAndGet());
    }

    private static Row heap(LocalCluster cluster, long single) {
        cluster.awaitReady();
        long most = cluster.nodes().stream()
                .mapToLong(node -> cluster.process(node).heapBytes())
                .max()
                .orElseThrow();
        double ratio = (double) most / single;
        return new Row(
                "cluster.heap",
                "largest node, 100,000 entries",
                most / 1e6,
                "MB",
                null,
                "a single node",
                ratio,
                "at most " + HEAP_MAX,
                ratio <= HEAP_MAX);
    }

    /** Measures Trimtab and etcd in turns, each at its leader. */
    private static void compare(LocalCluster cluster, Etcd etcd, Consumer<Row> show) {
        int leader = cluster.awaitReady();
        try (etcd;
                var atLeader = new Client(cluster.process(leader));
                var atFollower = new Client(cluster.process(leader % NODES + 1))) {
            Load.Call put = (number, call) -> etcd.put("/y/" + number, "changed " + call);
            Load.Call set = set(atLeader);
            var _ = Load.once(CLIENTS, WARM_UP, set);
            List<Sample> all = Load.inTurns(CLIENTS, List.of(put, set, set(atFollower)), ROUND, 4, 8);
            Sample peer = all.get(0);
            Sample own = all.get(1);
            Sample forwarded = all.get(2);
            double ratio = own.perSecond() / peer.perSecond();
            show.accept(new Row(
                    "cluster.set.etcd.peer",
                    "etcd's puts, 64 clients",
                    peer.perSecond(),
                    "/s",
                    peer,
                    "-",
                    1,
                    null,
                    null));
            show.accept(new Row(
                    "cluster.set.etcd",
                    "64 clients at the leader",
                    own.perSecond(),
                    "/s",
                    own,
                    "3 of etcd",
                    ratio,
                    "at least " + ETCD_MIN,
                    ratio >= ETCD_MIN));
            show.accept(new Row(
                    "cluster.set.forwarded",
                    "64 clients at a follower",
                    forwarded.perSecond(),
                    "/s",
                    forwarded,
                    "at the leader",
                    forwarded.perSecond() / own.perSecond(),
                    null,
                    null));
        }
    }

    private Row failOver(LocalCluster cluster) {
        long[] nanos = new long[KILLS];
        for (int kill = 0; kill < KILLS; kill++) {
            nanos[kill] = pauseAfterKill(cluster);
        }
        return besideEtcd(
                "cluster.fail-over",
                KILLS + " kills of the leader",
                Sample.ofOneByOne(nanos),
                folder.resolve("etcd-kills"));
    }

    /** From a kill of the leader until a follower acknowledges a Set. Returns when the killed node is back. */
    private static long pauseAfterKill(LocalCluster cluster) {
        int leader = cluster.awaitReady();
        long nanos;
        try (var client = new Client(cluster.process(leader % NODES + 1))) {
            setWithRetries(client, "before " + System.nanoTime());
            long killed = System.nanoTime();
            cluster.process(leader).kill();
            setWithRetries(client, "after " + killed);
            nanos = System.nanoTime() - killed;
        }
        cluster.start(leader);
        cluster.awaitReady();
        return nanos;
    }

    /**
     * The slowest Set of a client that retries at a node that stays, while each node stops and starts in turn. Kills and rolling restarts take
     * turns. A Set that never succeeds ends the bench.
     */
    private static Row rollingRestart(LocalCluster cluster) {
        long[] nanos = new long[ROLLING_RESTARTS];
        long[] afterKills = new long[ROLLING_RESTARTS];
        for (int round = 0; round < ROLLING_RESTARTS; round++) {
            afterKills[round] = pauseAfterKill(cluster);
            for (int node : cluster.nodes()) {
                nanos[round] = Math.max(nanos[round], longestSetDuringRestart(cluster, node));
            }
        }
        Sample longest = Sample.ofOneByOne(nanos);
        double seconds = longest.p50().toMillis() / 1e3;
        double ratio = seconds * 1e3 / Sample.ofOneByOne(afterKills).p50().toMillis();
        return new Row(
                "cluster.rolling-restart",
                "longest pause; no Set fails",
                seconds,
                "s",
                longest,
                "after a kill",
                ratio,
                "at most " + RESTART_RATIO_MAX,
                ratio <= RESTART_RATIO_MAX);
    }

    private static long longestSetDuringRestart(LocalCluster cluster, int node) {
        try (var client = new Client(cluster.process(node % NODES + 1))) {
            setWithRetries(client, "before the restart of " + node);
            var restart = CompletableFuture.runAsync(() -> {
                cluster.process(node).close();
                cluster.start(node);
                cluster.awaitReady();
            });
            long longest = 0;
            while (!restart.isDone()) {
                long began = System.nanoTime();
                setWithRetries(client, "at " + began);
                longest = Math.max(longest, System.nanoTime() - began);
                LockSupport.parkNanos(BETWEEN_SETS.toNanos());
            }
            restart.join();
            return longest;
        }
    }

    /** Compares the median of these failover times with etcd's. */
    static Row besideEtcd(String name, String workload, Sample times, Path folder) {
        double seconds = times.p50().toMillis() / 1e3;
        Optional<Double> ratio = Etcd.failOvers(folder, KILLS)
                .map(etcd -> seconds * 1e3 / etcd.p50().toMillis());
        return new Row(
                name,
                workload,
                seconds,
                "s",
                times,
                ratio.isPresent() ? "3 of etcd" : "no etcd",
                ratio.orElse(Double.NaN),
                "at most " + FAIL_OVER_SECONDS_MAX + " s and " + FAIL_OVER_RATIO_MAX,
                seconds <= FAIL_OVER_SECONDS_MAX
                        && ratio.filter(known -> known <= FAIL_OVER_RATIO_MAX).isPresent());
    }

    static void setWithRetries(Client client, String value) {
        retry(() -> client.setLeaf(TARGET, 0, value));
    }

    static void retry(Runnable call) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (true) {
            try {
                call.run();
                return;
            } catch (StatusRuntimeException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
        }
    }
}
