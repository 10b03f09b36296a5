package dev.trimtab.bench;

import com.google.common.base.Preconditions;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.sdcore.SimulatedSdCore;
import dev.trimtab.fixtures.server.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How long a vendor's file takes until it is committed, and until a simulated core has its cards. */
final class SimBench {

    private static final int CARDS = 10_000;
    private static final int PAGES = 1000;
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    static final String TARGET = "/system/v1.0.x/system/system/targets/target/";

    private final Path folder;

    SimBench(Path folder) {
        this.folder = folder;
    }

    void run(Consumer<Row> show) {
        // The heap's limit is the proof of the goal for memory: the import is refused or fails if it needs more.
        try (ServerProcess server = Processes.server(folder.resolve("small"), "-Xmx200m");
                var rest = new Clients(server)) {
            double seconds = importInto(rest, "first", CARDS);
            show.accept(TelemetryBench.row("sim.import", CARDS + " cards, new server, 200 MB", seconds, "s", null, 5));
            show.accept(
                    TelemetryBench.row("sim.heap", "the server with them", server.heapBytes() / 1e6, "MB", null, 200));
        }
        try (ServerProcess server = Processes.server(folder.resolve("large"), "-Xmx4g");
                var rest = new Clients(server)) {
            double tenth = importInto(rest, "first", CARDS);
            double all = importInto(rest, "second", 10 * CARDS);
            show.accept(new Row(
                    "sim.import.large",
                    10 * CARDS + " cards",
                    all,
                    "s",
                    null,
                    CARDS + " cards",
                    all / tenth,
                    "at most 12",
                    all <= 12 * tenth));
            show.accept(ownersPage(rest));
            show.accept(send(rest));
        }
    }

    /** The target {@code second} has 100,000 devices by now. */
    private static Row ownersPage(Clients rest) {
        var _ = importInto(rest, "few", 100);
        double few = pageMillis(rest, "few");
        double many = pageMillis(rest, "second");
        return new Row(
                "sim.owner",
                "an owner's devices among " + 10 * CARDS,
                many,
                "ms",
                null,
                "among 100",
                many / few,
                "at most 2",
                many <= 2 * few);
    }

    /** The median time, after as many requests to warm up. */
    private static double pageMillis(Clients rest, String target) {
        String owner = "owner-" + target;
        write(
                rest,
                "POST",
                "/api/v1/service-accounts",
                "{\"name\": \"%s\", \"groups\": [\"device-owner@%s\"]}".formatted(owner, target));
        String token = rest.rest("POST", "/api/v1/service-accounts/" + owner + "/tokens", "{\"name\": \"bench\"}", "")
                .body()
                .path("token")
                .asText();
        write(rest, "PUT", "/aether/v2.1.x/" + target + "/site/lab/device/owned/owner", "\"" + owner + "\"");
        double[] millis = new double[2 * PAGES];
        for (int i = 0; i < millis.length; i++) {
            long start = System.nanoTime();
            var answer = rest.restWithToken(token, "GET", "/api/v1/me/devices", "");
            millis[i] = (System.nanoTime() - start) / 1e6;
            Preconditions.checkState(answer.body().path("devices").size() == 1, "the owner gets %s", answer);
        }
        return Arrays.stream(millis).skip(PAGES).sorted().toArray()[PAGES / 2];
    }

    /** Cards with devices in a group. */
    static double importInto(Clients rest, String target, int cards) {
        write(rest, "PUT", TARGET + target, "{\"model\":\"aether\",\"version\":\"2.1.0\"}");
        write(rest, "PUT", "/aether/v2.1.x/" + target, """
                {"traffic-class": [{"traffic-class-id": "best", "qci": 9, "arp": 9}],
                 "site": [{"site-id": "lab",
                   "imsi-definition": {"mcc": "001", "mnc": "01", "enterprise": 0, "format": "CCCNNSSSSSSSSSS"},
                   "small-cell": [{"small-cell-id": "cell", "address": "192.0.2.1", "tac": "0001"}],
                   "upf": [{"upf-id": "upf", "address": "192.0.2.2", "port": 8805}],
                   "ip-domain": [{"ip-domain-id": "pool", "dnn": "internet", "subnet": "10.0.0.0/8"}],
                   "device-group": [{"device-group-id": "all", "ip-domain": "pool", "traffic-class": "best",
                     "mbr": {"uplink": "1000000", "downlink": "1000000"}}],
                   "slice": [{"slice-id": "all", "sst": "1", "sd": "010203", "default-behavior": "ALLOW-ALL", "upf": "upf",
                     "device-group": [{"device-group": "all"}]}]}]}""");
        var random = new Random(cards);
        String file = IntStream.range(0, cards)
                .mapToObj(i -> "00101%010d,89001%014d,0000,%016x%016x,%016x%016x,%s\n"
                        .formatted(
                                i,
                                i,
                                random.nextLong(),
                                random.nextLong(),
                                random.nextLong(),
                                random.nextLong(),
                                i == 0 ? "owned" : ""))
                .collect(Collectors.joining("", "IMSI,ICCID,PIN1,Ki,OPC,SIM ID\n", ""));
        long start = System.nanoTime();
        write(rest, "POST", "/api/v1/targets/" + target + "/sims/import?site=lab&group=all", file);
        return (System.nanoTime() - start) / 1e9;
    }

    /** The core has one call for each card, so it is held against so many calls of a plain client. */
    private static Row send(Clients rest) {
        try (SimulatedSdCore core = SimulatedSdCore.start()) {
            write(
                    rest,
                    "PUT",
                    "/aether/v2.1.x/first/site/lab/connectivity-service/core-5g",
                    "{\"endpoint\":\"" + core.coreEndpoint() + "\"}");
            long start = System.nanoTime();
            write(
                    rest,
                    "PATCH",
                    TARGET + "first",
                    "{\"connection\":{\"adapter\":\"sd-core\"},\"adapter-access\":{\"host\":[\"127.0.0.1:" + core.port()
                            + "\"]}}");
            while (!rest.rest("GET", TARGET + "first/state/sync", "", "")
                    .body()
                    .asText()
                    .equals("in-sync")) {
                Preconditions.checkState(
                        System.nanoTime() - start < PATIENCE.toNanos(), "the core does not get the cards");
                LockSupport.parkNanos(100_000_000);
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            double plain = plainCalls(core);
            return new Row(
                    "sim.send",
                    CARDS + " cards to a simulated core",
                    seconds,
                    "s",
                    null,
                    "a plain client",
                    seconds / plain,
                    null,
                    null);
        }
    }

    private static double plainCalls(SimulatedSdCore core) {
        String body =
                "{\"key\":\"%1$s\",\"opc\":\"%1$s\",\"sequenceNumber\":\"000000000020\"}".formatted("1".repeat(32));
        long start = System.nanoTime();
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (int i = 0; i < CARDS; i++) {
                URI url = URI.create("http://127.0.0.1:%d/api/subscriber/imsi-00102%010d".formatted(core.port(), i));
                int status = http.send(
                                HttpRequest.newBuilder(url)
                                        .POST(HttpRequest.BodyPublishers.ofString(body))
                                        .build(),
                                HttpResponse.BodyHandlers.discarding())
                        .statusCode();
                Preconditions.checkState(status == 201, "the core answers %s", status);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
        return (System.nanoTime() - start) / 1e9;
    }

    static void write(Clients rest, String method, String path, String body) {
        var answer = rest.rest(method, path, body, "");
        Preconditions.checkState(answer.status() < 300, "%s %s: %s", method, path, answer);
    }
}
