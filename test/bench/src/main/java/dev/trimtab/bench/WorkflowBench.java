package dev.trimtab.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.server.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/** How soon workflows react, how fast they go on, and how soon those that wait are back after a start. */
final class WorkflowBench {
    /** So many that the server's code is compiled. */
    private static final int WARM_UP = 1500;

    private static final int TRIGGERS = 200;
    private static final int COUNTERS = 64;
    private static final int ROUNDS = 50;
    private static final int WAITING = 10_000;
    private static final int LISTS = 100;
    private static final int CLIENTS = 64;
    private static final double REACTION_MAX_MS = 10;
    private static final double STEPS_MIN = 500;
    private static final double BACK_MAX_S = 2;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration OFTEN = Duration.ofMillis(5);
    private static final Duration SELDOM = Duration.ofMillis(50);
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final String WORKFLOWS = "/api/v1/workflows/";
    private static final String INSTANCES = "/api/v1/workflow-instances";

    private final Path folder;

    WorkflowBench(Path folder) {
        this.folder = folder;
    }

    void run(Consumer<Row> show) {
        try (ServerProcess server = Processes.server(folder.resolve("workflow"));
                var clients = new Clients(server)) {
            prepare(clients);
            reactions(clients, "w", WARM_UP);
            show.accept(trigger(reactions(clients, "t", TRIGGERS)));
            count(clients);
            show.accept(steps(count(clients)));
            show.accept(starts(clients));
            show.accept(list(clients));
            show.accept(idle(server));
        }
        show.accept(restart());
    }

    private static void prepare(Clients clients) {
        clients.set("system", "/system/targets/target[name=acme]", "{\"model\": \"aether\", \"version\": \"2.1.0\"}");
        define(clients, "react", """
                schedule: {on: {one: {with: {type: dev.trimtab.change, path: /traffic-class, data: .before == null}}}}
                do:
                  - answer: {call: trimtab.set, with: {operations: [{target: acme, update: '${ .path }', value: {description: seen}}]}}
                """);
        define(clients, "count", """
                do:
                  - rounds:
                      for: {each: n, in: '[range(%d)]'}
                      do:
                        - write: {call: trimtab.set, with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=count]', value: {description: '${ $workflow.id + ($n | tostring) }'}}]}}
                """.formatted(ROUNDS));
        define(clients, "ask", """
                do:
                  - ask: {call: trimtab.approve, with: {group: administrator, question: Go on, within: P1D}}
                """);
    }

    private static void define(Clients clients, String name, String tasks) {
        var entry = JsonNodeFactory.instance
                .objectNode()
                .put(
                        "definition",
                        "document: {dsl: 1.0.0, namespace: bench, name: " + name + ", version: 1.0.0}\n" + tasks);
        entry.putArray("group").add("administrator");
        clients.set("system", "/system/workflows/workflow[name=" + name + "][version=1.0.0]", entry.toString());
    }

    /** Starts instances, many at a time. */
    private static void start(Clients clients, String workflow, int count) {
        IntStream.range(0, count)
                .boxed()
                .gather(Gatherers.mapConcurrent(
                        CLIENTS, _ -> clients.rest("POST", WORKFLOWS + workflow + "/instances", "{}", "")))
                .forEach(answer -> {
                    if (answer.status() != 201) {
                        throw new IllegalStateException(workflow + " was not started: " + answer);
                    }
                });
    }

    private static long total(Clients clients, String query) {
        return clients.rest("GET", INSTANCES + "?limit=1&" + query, "", "")
                .body()
                .path("total")
                .asLong(-1);
    }

    private static void await(Duration pace, BooleanSupplier condition) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new IllegalStateException("the workflows do not end");
            }
            sleep(pace);
        }
    }

    private static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Nanoseconds from each change to the workflow's answer, by the times of the two transactions. */
    private static long[] reactions(Clients clients, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            awaitReaction(clients, prefix + i);
        }
        List<JsonNode> transactions = StreamSupport.stream(
                        clients.rest("GET", "/api/v1/transactions?limit=" + 2 * TRIGGERS, "", "")
                                .body()
                                .path("transactions")
                                .spliterator(),
                        false)
                .toList()
                .reversed();
        return IntStream.range(0, TRIGGERS)
                .mapToLong(i -> Duration.between(time(transactions.get(2 * i)), time(transactions.get(2 * i + 1)))
                        .toNanos())
                .toArray();
    }

    private static void awaitReaction(Clients clients, String name) {
        String path = "/traffic-class[traffic-class-id=" + name + "]";
        clients.set("acme", path, "{\"qci\": 1}");
        await(OFTEN, () -> clients.get("acme", path).contains("seen"));
    }

    private static Instant time(JsonNode transaction) {
        return Instant.parse(transaction.path("time").asText());
    }

    private static Row trigger(long[] reactions) {
        Sample times = Sample.ofOneByOne(reactions);
        double p50 = times.p50().toNanos() / 1e6;
        return new Row(
                "workflow.trigger",
                "from a change to its answer",
                p50,
                "ms",
                times,
                "10 ms",
                p50 / REACTION_MAX_MS,
                "at most 1.0",
                p50 <= REACTION_MAX_MS);
    }

    /** Steps in a second of instances that change one place again and again, until a trigger has seen all these changes. */
    private static double count(Clients clients) {
        long before = total(clients, "workflow=count&status=completed");
        long start = System.nanoTime();
        start(clients, "count", COUNTERS);
        await(SELDOM, () -> total(clients, "workflow=count&status=completed") == before + COUNTERS);
        awaitReaction(clients, "after" + before);
        return COUNTERS * ROUNDS / ((System.nanoTime() - start) / 1e9);
    }

    private static Row steps(double perSecond) {
        return new Row(
                "workflow.steps",
                COUNTERS + " instances that commit",
                perSecond,
                "/s",
                null,
                "500 a second",
                perSecond / STEPS_MIN,
                "at least 1.0",
                perSecond >= STEPS_MIN);
    }

    private static Row starts(Clients clients) {
        double first = startsPerSecond(clients);
        double second = startsPerSecond(clients);
        return new Row(
                "workflow.start",
                "the second half of " + WAITING,
                second,
                "/s",
                null,
                "the first half",
                second / first,
                null,
                null);
    }

    private static double startsPerSecond(Clients clients) {
        int half = WAITING / 2;
        long start = System.nanoTime();
        start(clients, "ask", half);
        return half / ((System.nanoTime() - start) / 1e9);
    }

    private static Row list(Clients clients) {
        long[] nanos = new long[LISTS];
        for (int i = 0; i < LISTS; i++) {
            long start = System.nanoTime();
            Clients.Answer page = clients.rest("GET", INSTANCES + "?status=running", "", "");
            nanos[i] = System.nanoTime() - start;
            if (page.body().path("total").asInt() != WAITING) {
                throw new IllegalStateException("not all instances wait: " + page);
            }
        }
        Sample times = Sample.ofOneByOne(nanos);
        return new Row(
                "workflow.list",
                "the newest 100 of " + WAITING,
                times.p50().toNanos() / 1e6,
                "ms",
                times,
                "-",
                1,
                null,
                null);
    }

    /** The share of one core that the whole server takes while its instances only wait. */
    private static Row idle(ServerProcess server) {
        sleep(IDLE); // the compiler is still at work
        Duration before = server.processorTime();
        sleep(IDLE);
        double share = (double) server.processorTime().minus(before).toNanos() / IDLE.toNanos();
        return new Row(
                "workflow.idle", WAITING + " waiting instances", 100 * share, "%", null, "one core", share, null, null);
    }

    /** From the moment when the server serves until an instance goes on, while all the others wait again. */
    private Row restart() {
        try (ServerProcess server = Processes.server(folder.resolve("workflow"))) {
            long start = System.nanoTime();
            try (var clients = new Clients(server)) {
                await(OFTEN, () -> total(clients, "workflow=ask&status=running") == WAITING);
                String one = clients.rest("GET", INSTANCES + "?limit=1&workflow=ask&status=running", "", "")
                        .body()
                        .at("/instances/0/id")
                        .asText();
                clients.rest("POST", INSTANCES + "/" + one + "/approval", "{\"approved\": true}", "");
                await(OFTEN, () -> total(clients, "workflow=ask&status=completed") == 1);
                double seconds = (System.nanoTime() - start) / 1e9;
                return new Row(
                        "workflow.restart",
                        WAITING + " waiting, after a start",
                        seconds,
                        "s",
                        null,
                        "2 s",
                        seconds / BACK_MAX_S,
                        "at most 1.0",
                        seconds <= BACK_MAX_S);
            }
        }
    }
}
