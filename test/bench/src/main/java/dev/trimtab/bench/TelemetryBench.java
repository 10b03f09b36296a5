package dev.trimtab.bench;

import dev.trimtab.client.Change;
import dev.trimtab.client.Outcome;
import dev.trimtab.client.TlsFiles;
import dev.trimtab.client.Trimtab;
import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.instruments.Instruments;
import dev.trimtab.instruments.TelemetrySettings;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What metrics cost, and how quickly a control loop acts and hears. */
final class TelemetryBench {
    private static final int CLIENTS = 64;
    private static final int TARGETS = 1000;
    private static final int SUBSCRIBERS = 1000;
    private static final int CONNECTIONS = 10;
    private static final Duration ROUND = Duration.ofSeconds(2);

    private final Path folder;

    TelemetryBench(Path folder) {
        this.folder = folder;
    }

    void run(Predicate<String> isAsked, Consumer<Row> show) {
        if (isAsked.test("telemetry.cost")) {
            show.accept(cost());
        }
        if (isAsked.test("telemetry.scrape")) {
            show.accept(scrape());
        }
        if (isAsked.test("telemetry.loop")) {
            show.accept(loop());
        }
        if (isAsked.test("telemetry.subscribers")) {
            subscribers(show);
        }
    }

    static Row row(String name, String workload, double value, String unit, @Nullable Sample times, int most) {
        return new Row(
                name, workload, value, unit, times, most + " " + unit, value / most, "at most 1.0", value <= most);
    }

    private static double millis(Duration time) {
        return time.toNanos() / 1e6;
    }

    /**
     * The server cannot run without its metrics, and two servers differ by more than the goal anyway. So this is the time of all that
     * is counted and traced for one Set, as a share of the processor time that a busy server spends on one.
     */
    private Row cost() {
        double nanosOfSet;
        try (ServerProcess server = Processes.server(folder.resolve("cost"));
                var client = new Client(server)) {
            client.addTarget("t", 1000);
            var count = new AtomicLong();
            Load.Call set = (entry, _) -> client.setLeaf("t", entry, "value " + count.incrementAndGet());
            var _ = Load.run(CLIENTS, ROUND, ROUND, set);
            Duration before = server.processorTime();
            count.set(0);
            var _ = Load.run(CLIENTS, ROUND, ROUND, set);
            nanosOfSet = (double) server.processorTime().minus(before).toNanos() / count.get();
        }
        try (var instruments = new Instruments(TelemetrySettings.DEFAULT)) {
            Sample counting = Load.run(1, ROUND, ROUND, (_, number) -> observe(instruments, number + 1));
            return row(
                    "telemetry.cost",
                    CLIENTS + " clients' Sets",
                    100 * 1e9 / counting.perSecond() / nanosOfSet,
                    "%",
                    counting,
                    3);
        }
    }

    private static void observe(Instruments instruments, long transaction) {
        long start = System.nanoTime();
        Span span = instruments.tracing().call("gnmi.gNMI/Set", _ -> null);
        try (Scope _ = span.makeCurrent()) {
            var traced = instruments.tracing().command();
            var stopwatch = new Stopwatch();
            stopwatch.authorized();
            stopwatch.begun();
            stopwatch.validated();
            List<Stopwatch.Stage> stages = stopwatch.stages();
            traced.committed(transaction);
            traced.answered(stages, transaction, null);
            instruments.metrics().answered(stages, transaction, null);
        }
        instruments.metrics().call("gnmi", "gnmi.gNMI/Set", "OK", System.nanoTime() - start);
        span.end();
    }

    private Row scrape() {
        try (var backend = new Receiver(false);
                ServerProcess server = Processes.server(folder.resolve("scrape"));
                var client = new Client(server);
                var rest = new Clients(server);
                var http = HttpClient.newHttpClient()) {
            SouthBench.connect(client, backend, TARGETS);
            var request = HttpRequest.newBuilder(URI.create(rest.url() + "/metrics"))
                    .header("Authorization", "Bearer " + token(rest, "prometheus", "reader"))
                    .build();
            Sample times = Load.run(1, ROUND, ROUND, (_, _) -> {
                if (!http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                        .join()
                        .body()
                        .contains("target=\"t999\"")) {
                    throw new IllegalStateException("the scrape lacks a target");
                }
            });
            return row("telemetry.scrape", TARGETS + " targets", millis(times.p50()), "ms", times, 100);
        }
    }

    private static String token(Clients rest, String name, String group) {
        rest.rest(
                "POST",
                "/api/v1/service-accounts",
                "{\"name\": \"" + name + "\", \"groups\": [\"" + group + "\"]}",
                "");
        return rest.rest("POST", "/api/v1/service-accounts/" + name + "/tokens", "{\"name\": \"bench\"}", "")
                .body()
                .path("token")
                .asText();
    }

    /** From the moment an app has read, through the guard rails, until the Java client says that the backend has applied it. */
    private Row loop() {
        try (var backend = new Receiver(false);
                ServerProcess server = Processes.server(folder.resolve("loop"));
                var client = new Client(server);
                var rest = new Clients(server);
                var trimtab =
                        new Trimtab(List.of(URI.create(rest.url())), token(rest, "app", "operator"), TlsFiles.NONE)) {
            SouthBench.connect(client, backend, 1);
            client.set("system", "/system/loops/loop[name=app]", """
                    {"target": ["t0"], "rule": [{"name": "b", "path": "/y/b"}],
                     "stop": [{"name": "refused", "target": "system", "path": "/system/targets/target[name=t0]/state/sync", "equals": "refused"}]}""");
            Sample times = Load.run(1, ROUND, ROUND, (_, _) -> {
                backend.clear();
                Outcome outcome = trimtab.commit(new Change("t0").set("/y[a=0]/b", "at " + System.nanoTime()), ROUND);
                if (outcome.status() != Outcome.Status.APPLIED) {
                    throw new IllegalStateException("the loop's change is " + outcome);
                }
            });
            return row("telemetry.loop", "decided to applied, p99", millis(times.p99()), "ms", times, 50);
        }
    }

    /** From the start of a Set until each subscriber has it. */
    private void subscribers(Consumer<Row> show) {
        BlockingQueue<Long> heard = new LinkedBlockingQueue<>();
        try (ServerProcess server = Processes.server(folder.resolve("subscribers"));
                var writer = new Client(server)) {
            writer.addTarget("t", 1);
            List<Client> readers =
                    Stream.generate(() -> new Client(server)).limit(CONNECTIONS).toList();
            readers.forEach(reader -> reader.get(Client.getLeaf("t", 0)));
            long before = server.heapBytes();
            IntStream.range(0, SUBSCRIBERS)
                    .forEach(i -> readers.get(i % CONNECTIONS).subscribe("t", 0, () -> heard.add(System.nanoTime())));
            var _ = awaitAll(heard, 0);
            IntFunction<LongStream> change = i -> {
                long start = System.nanoTime();
                writer.setLeaf("t", 0, "value " + i + " at " + start);
                return LongStream.of(awaitAll(heard, start));
            };
            IntStream.range(0, 100).forEach(i -> change.apply(i).close());
            double kilobytes = (server.heapBytes() - before) / 1e3 / SUBSCRIBERS;
            Sample times = Sample.ofOneByOne(IntStream.range(100, 150)
                    .boxed()
                    .flatMapToLong(change::apply)
                    .toArray());
            readers.forEach(Client::close);
            show.accept(row(
                    "telemetry.subscribers", SUBSCRIBERS + " ON_CHANGE, p99", millis(times.p99()), "ms", times, 50));
            show.accept(row("telemetry.subscribers.heap", "for each", kilobytes, "kB", null, 20));
        }
    }

    private static long[] awaitAll(BlockingQueue<Long> heard, long start) {
        long[] times = new long[SUBSCRIBERS];
        try {
            for (int i = 0; i < times.length; i++) {
                times[i] = Objects.requireNonNull(heard.poll(1, TimeUnit.MINUTES), "a subscriber has heard nothing")
                        - start;
            }
            return times;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
