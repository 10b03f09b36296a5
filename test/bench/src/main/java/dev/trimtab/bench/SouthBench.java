package dev.trimtab.bench;

import dev.trimtab.fixtures.server.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How fast changes reach backends: one by one, beside a backend that reports without end, and all again after a restart. */
final class SouthBench {
    private static final int TARGETS = 1000;
    /** So many that the server's code is compiled; before that a change takes several times as long. */
    private static final int WARM_UP = 5000;

    private static final int CHANGES = 1000;
    private static final double CALL_MAX_MS = 5;
    private static final double RESTART_MAX_SECONDS = 10;

    private final Path folder;

    SouthBench(Path folder) {
        this.folder = folder;
    }

    /** @param isAsked whether a row of this name is to be shown */
    void run(Predicate<String> isAsked, Consumer<Row> show) {
        if (isAsked.test("south.call")) {
            show.accept(calls("south.call", false));
        }
        if (isAsked.test("south.call.reports")) {
            show.accept(calls("south.call.reports", true));
        }
        if (isAsked.test("south.exchanges")) {
            IntStream.of(100, 10_000)
                    .forEach(size -> show.accept(ExchangeBench.run(folder.resolve("south.exchanges." + size), size)));
        }
        if (isAsked.test("south.import")) {
            show.accept(new ImportBench().run(folder.resolve("south.import")));
        }
        if (isAsked.test(VendorBench.NAME)) {
            VendorBench.rows(folder.resolve(VendorBench.NAME)).forEach(show);
        }
        if (isAsked.test("south.restart")) {
            show.accept(restart("south.restart"));
        }
        if (isAsked.test("south.restart.built")) {
            String cache = Processes.quickStart(folder.resolve("south.cache"));
            show.accept(restart("south.restart.built", cache, "-XX:AOTMode=on")); // fails rather than starts without it
        }
        if (isAsked.test("south.adapter")) {
            new AdapterBench(folder.resolve("south.adapter")).run(show);
        }
        if (isAsked.test(PythonAdapterBench.NAME)) {
            new PythonAdapterBench(folder.resolve(PythonAdapterBench.NAME), TARGETS, 25).run(show);
        }
    }

    /** From a client's request to the call of the backend: the commit and everything else is in it. */
    private Row calls(String name, boolean reports) {
        try (var backend = new Receiver(reports);
                ServerProcess server = Processes.server(folder.resolve(name));
                var client = new Client(server)) {
            connect(client, backend, 1);
            calls(client, backend, WARM_UP);
            long reported = backend.reported();
            long start = System.nanoTime();
            Sample times = Sample.ofOneByOne(calls(client, backend, CHANGES));
            double seconds = (System.nanoTime() - start) / 1e9;
            double millis = times.p50().toNanos() / 1e6;
            return new Row(
                    name,
                    reports ? Math.round((backend.reported() - reported) / seconds) + " values/s reported" : "1 target",
                    millis,
                    "ms",
                    times,
                    "5 ms",
                    millis / CALL_MAX_MS,
                    "p50 at most 1.0",
                    millis <= CALL_MAX_MS);
        }
    }

    private static long[] calls(Client client, Receiver backend, int count) {
        return IntStream.range(0, count)
                .mapToLong(i -> {
                    backend.clear();
                    long start = System.nanoTime();
                    client.setLeaf("t0", 0, "value " + i + " at " + start);
                    return backend.awaitCall() - start;
                })
                .toArray();
    }

    /** From the start of the server's process until each target's backend has got its whole configuration again. */
    private Row restart(String name, String... options) {
        Path data = folder.resolve(name);
        try (var backend = new Receiver(false)) {
            try (ServerProcess server = Processes.server(data);
                    var client = new Client(server)) {
                connect(client, backend, TARGETS);
            }
            backend.clear();
            long start = System.nanoTime();
            try (ServerProcess _ = Processes.server(data, options)) {
                backend.awaitTargets(TARGETS);
                double seconds = Duration.ofNanos(System.nanoTime() - start).toMillis() / 1e3;
                return new Row(
                        name,
                        TARGETS + " targets",
                        seconds,
                        "s",
                        null,
                        "10 s",
                        seconds / RESTART_MAX_SECONDS,
                        "at most 1.0",
                        seconds <= RESTART_MAX_SECONDS);
            }
        }
    }

    /** Adds targets {@code t0}, {@code t1} and so on with an entry each, and waits until the backend has them. */
    static void connect(Client client, Receiver backend, int count) {
        String targets = IntStream.range(0, count)
                .mapToObj(i -> """
                        {"name":"t%d","model":"flat","version":"1.0.0",
                         "connection":{"address":"127.0.0.1","port":%d,"tls":false,"exclusive":true,"read-back":false}}""".formatted(i, backend.port()))
                .collect(Collectors.joining(",", "{\"target\":[", "]}"));
        client.set("system", "/system/targets", targets);
        for (int i = 0; i < count; i++) {
            client.addEntries("t" + i, 0, 1);
        }
        backend.awaitTargets(count);
    }
}
