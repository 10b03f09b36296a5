package dev.trimtab.conformance;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.conformance.RegisterHistory.Kind;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.server.LocalCluster;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.v1.SetOptions;
import dev.trimtab.testing.Scale;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Clients of every node that read and write one leaf until they are closed. Some retry their writes at other nodes, with an idempotency key. */
final class RegisterClients implements AutoCloseable {
    static final String COMMENT = "register ";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String LEAF = "/traffic-class[traffic-class-id=register]/description";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final boolean IS_FULL_LOAD = Scale.isThorough() && !Boolean.getBoolean("trimtab.faults.paced");
    private static final int PAUSE_FACTOR = IS_FULL_LOAD ? 1 : 3;

    /** Writes resume within this time, which is 15 s with the default election timeout. The usual run must pass on the slowest machine. */
    private static final Duration PROMISE =
            Scale.isThorough() ? FaultyCluster.ELECTION_TIMEOUT.multipliedBy(20) : FaultyCluster.SETTLED;

    /** Also the clients of a later load write values of their own. */
    private static final AtomicLong values = new AtomicLong();

    private final RegisterHistory history = new RegisterHistory();
    private final HttpClient http = HttpClient.newHttpClient();
    private final LocalCluster cluster;
    private final String token;
    private final List<Thread> threads = new ArrayList<>();

    private final Map<Integer, AtomicLong> acknowledged = new ConcurrentHashMap<>();
    /** Holds for each node when its newest acknowledged write began. */
    private final Map<Integer, Long> newestBegan = new ConcurrentHashMap<>();

    private final Map<Integer, String> lastFailures = new ConcurrentHashMap<>();
    private final Queue<String> surprises = new ConcurrentLinkedQueue<>();
    private volatile boolean isOver;
    private volatile boolean mayTokenExpire;
    private volatile int pauseFactor = PAUSE_FACTOR;

    private record Outcome(Kind kind, long transaction) {}

    RegisterClients(LocalCluster cluster, String token) {
        this.cluster = cluster;
        this.token = token;
        writeUntilAcknowledged(1);
        for (int node : cluster.nodes()) {
            repeat(() -> write(node, this::overRest));
            repeat(() -> writeUntilAcknowledged(node));
            threads.add(Thread.ofVirtual().start(() -> useGnmi(node)));
        }
    }

    private void repeat(Runnable operation) {
        threads.add(Thread.ofVirtual().start(() -> loop(operation, 300)));
    }

    /** The pause leaves the processor to the nodes. */
    private void loop(Runnable operation, int pauseMillisMax) {
        while (!isOver) {
            try {
                operation.run();
            } catch (RuntimeException e) {
                surprises.add(e.toString());
            }
            LockSupport.parkNanos(Duration.ofMillis(ThreadLocalRandom.current().nextInt(pauseMillisMax * pauseFactor))
                    .toNanos());
        }
    }

    private void useGnmi(int node) {
        try (var clients = new Clients(cluster.process(node))) {
            Thread writer = Thread.ofVirtual()
                    .start(() -> loop(() -> write(node, (_, value) -> overGnmi(clients, value)), 300));
            loop(() -> read(node, clients), 80);
            Uninterruptibles.joinUninterruptibly(writer);
        }
    }

    private void read(int node, Clients clients) {
        long began = System.nanoTime();
        try {
            String value = clients.get("acme", LEAF).replace("\"", "");
            history.add(new RegisterHistory.Operation(Kind.READ, value, 0, node, began, System.nanoTime()));
        } catch (StatusRuntimeException e) {
            expectOutage(e);
        }
    }

    /** A status with a cause is the client's own. It is UNKNOWN if a node is killed while the request is written. */
    private void expectOutage(StatusRuntimeException e) {
        if (!(e.getCause() instanceof IOException
                        || List.of(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED, Status.Code.CANCELLED)
                                .contains(e.getStatus().getCode()))
                || String.valueOf(e.getMessage()).contains("look for transaction")) {
            surprises.add(e.toString());
        }
    }

    private void write(int node, BiFunction<Integer, String, Outcome> way) {
        String value = "v" + values.incrementAndGet();
        long began = System.nanoTime();
        Outcome outcome = way.apply(node, value);
        history.add(new RegisterHistory.Operation(
                outcome.kind(), value, outcome.transaction(), node, began, System.nanoTime()));
        if (outcome.kind() == Kind.ACKNOWLEDGED) {
            acknowledged.computeIfAbsent(node, _ -> new AtomicLong()).incrementAndGet();
            newestBegan.merge(node, began, Math::max);
        }
    }

    private void writeUntilAcknowledged(int first) {
        String value = "v" + values.incrementAndGet();
        long began = System.nanoTime();
        Outcome outcome = overRest(first, value);
        for (int node = first; outcome.kind() != Kind.ACKNOWLEDGED && !isOver; outcome = overRest(node, value)) {
            node = node % cluster.nodes().size() + 1;
            LockSupport.parkNanos(Duration.ofMillis(100L * pauseFactor).toNanos());
        }
        Kind kind = outcome.kind() == Kind.ACKNOWLEDGED ? Kind.ACKNOWLEDGED : Kind.UNKNOWN;
        history.add(new RegisterHistory.Operation(kind, value, outcome.transaction(), first, began, System.nanoTime()));
    }

    private Outcome overRest(int node, String value) {
        String body = """
                {"comment": "%s", "operations": [{"operation": "update", "target": "acme", "path": "%s", "value": "%s"}]}""".formatted(COMMENT + value, LEAF, value);
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + cluster.process(node).restPort() + "/api/v1/transactions"))
                .timeout(TIMEOUT)
                .headers(
                        "Authorization",
                        "Bearer " + token,
                        "Content-Type",
                        "application/json",
                        "Idempotency-Key",
                        value)
                .POST(HttpRequest.BodyPublishers.ofString(body));
        try {
            HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (answer.statusCode() / 100 == 2) {
                return new Outcome(
                        Kind.ACKNOWLEDGED,
                        JSON.readTree(answer.body()).path("transaction").asLong());
            }
            lastFailures.put(node, answer.statusCode() + " " + answer.body());
            boolean isRefused = answer.statusCode() == 503 || (answer.statusCode() == 401 && mayTokenExpire);
            // Nobody knows the number of a transaction whose outcome is not known.
            if (!isRefused
                    && (answer.statusCode() != 504
                            || JSON.readTree(answer.body()).has("transaction"))) {
                surprises.add(answer.statusCode() + " " + answer.body());
            }
            return new Outcome(isRefused ? Kind.REFUSED : Kind.UNKNOWN, 0);
        } catch (IOException | InterruptedException e) {
            lastFailures.put(node, e.toString());
            return new Outcome(Kind.UNKNOWN, 0);
        }
    }

    private Outcome overGnmi(Clients clients, String value) {
        try {
            SetResponse answer = clients.stub(TIMEOUT)
                    .set(Clients.update("acme", LEAF, "\"" + value + "\"")
                            .addExtension(SetExtension.of(SetOptions.newBuilder()
                                    .setComment(COMMENT + value)
                                    .build()))
                            .build());
            return new Outcome(
                    Kind.ACKNOWLEDGED,
                    SetExtension.outcome(answer.getExtensionList())
                            .orElseThrow()
                            .getTransaction());
        } catch (StatusRuntimeException e) {
            expectOutage(e);
            // A broken connection is UNAVAILABLE too, but has no details.
            boolean isRefused = e.getStatus().getCode() == Status.Code.UNAVAILABLE
                    && StatusProto.fromStatusAndTrailers(e.getStatus(), e.getTrailers())
                                    .getDetailsCount()
                            > 0;
            return new Outcome(isRefused ? Kind.REFUSED : Kind.UNKNOWN, 0);
        }
    }

    /** On a slow machine the full load leaves a starting node almost no processor time. The thorough run keeps it up. */
    void throttleWhile(Runnable work) {
        pauseFactor = IS_FULL_LOAD ? 1 : 16;
        try {
            work.run();
        } finally {
            pauseFactor = PAUSE_FACTOR;
        }
    }

    /** To a leader whose clock is ahead, the token has expired, and so has an earlier key that has signed it. */
    void expectExpiredToken() {
        mayTokenExpire = true;
    }

    /** Asserts that writes resume in the promised time, and waits until each of these nodes has acknowledged further ones. */
    void awaitWritesAt(List<Integer> nodes) {
        long asked = System.nanoTime();
        Duration pause = MachineTime.until(
                () -> nodes.stream().anyMatch(node -> newestBegan.getOrDefault(node, asked) > asked), PROMISE);
        System.out.printf(
                "  writes resume after %d ms, which are %d ms of the clock%n",
                pause.toMillis(), (System.nanoTime() - asked) / 1_000_000);
        if (pause.compareTo(PROMISE) > 0) {
            throw new AssertionError("writes do not resume at the nodes " + nodes + ": " + lastFailures
                    + cluster.nodes().stream().map(this::describe).toList());
        }
        for (int node : nodes) {
            AtomicLong count = acknowledged.computeIfAbsent(node, _ -> new AtomicLong());
            long before = count.get();
            try {
                await().atMost(Duration.ofMinutes(3)).until(() -> count.get() > before + 3);
            } catch (ConditionTimeoutException e) {
                throw new AssertionError(
                        "node " + node + " takes no writes: " + lastFailures.get(node)
                                + cluster.nodes().stream().map(this::describe).toList(),
                        e);
            }
        }
    }

    private String describe(int node) {
        String status = cluster.describe(node)
                .map(one -> "%s in term %d, ready: %s, at %d %s"
                        .formatted(one.role(), one.term(), one.ready(), one.transaction(), one.problem()))
                .orElse("silent");
        return "\n%d: %s; %s".formatted(node, status, lastWarning(node));
    }

    private String lastWarning(int node) {
        try (Stream<String> lines = Files.lines(cluster.folder(node).resolve("server.log"))) {
            return lines.filter(line -> line.matches("\\S+ (WARN|ERROR) .*")).reduce("", (_, last) -> last);
        } catch (IOException e) {
            return e.toString();
        }
    }

    RegisterHistory history() {
        return history;
    }

    /** Answers that no outage explains. */
    List<String> surprises() {
        return List.copyOf(surprises);
    }

    @Override
    public void close() {
        isOver = true;
        threads.forEach(Uninterruptibles::joinUninterruptibly);
        http.shutdownNow();
    }
}
