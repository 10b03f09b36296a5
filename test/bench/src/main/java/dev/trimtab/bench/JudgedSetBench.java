package dev.trimtab.bench;

import dev.trimtab.fixtures.server.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A Set that a local Open Policy Agent judges with the example's rules, beside a plain Set at the same server. */
record JudgedSetBench(Path folder) {
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration MEASURED = Duration.ofSeconds(4);
    private static final int ENTRIES = 1_000;
    private static final int RATIO_MAX = 3;

    /** Returns empty if {@code opa} is not installed. */
    Optional<Row> run() {
        Path home = Processes.home();
        Path program = home.resolve(".tools/bin/opa");
        if (!Files.isExecutable(program)) {
            return Optional.empty();
        }
        try {
            String address;
            try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                address = "127.0.0.1:" + free.getLocalPort();
            }
            Process opa = new ProcessBuilder(
                            program.toString(),
                            "run",
                            "--server",
                            "--skip-version-check",
                            "--log-level=error",
                            "--addr=" + address,
                            "server/access/src/main/rego",
                            "server/access/src/main/resources/policy/data.json",
                            "examples/policy/rules.rego")
                    .directory(home.toFile())
                    .inheritIO()
                    .start();
            try {
                return Optional.of(measure(address));
            } finally {
                opa.destroy();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Open Policy Agent cannot be started", e);
        }
    }

    private Row measure(String opa) {
        try (ServerProcess server = Processes.server(folder.resolve("judged"), Map.of("opa-url", "http://" + opa));
                var client = new Client(server)) {
            client.addTarget("plain", ENTRIES);
            client.addTarget("judged", ENTRIES);
            client.set("system", "/system/approvals/policy", "{\"target\":[\"judged\"]}");
            Sample judged = sets(client, "judged");
            Sample plain = sets(client, "plain");
            double ratio = (double) judged.p50().toNanos() / plain.p50().toNanos();
            return new Row(
                    "policy.judged",
                    "a Set of one leaf that OPA judges, one client",
                    judged.perSecond(),
                    "/s",
                    judged,
                    "p50 of a plain Set",
                    ratio,
                    "at most " + RATIO_MAX,
                    ratio <= RATIO_MAX);
        }
    }

    private static Sample sets(Client client, String target) {
        return Load.run(
                1, WARM_UP, MEASURED, (_, number) -> client.setLeaf(target, number % ENTRIES, "v" + System.nanoTime()));
    }
}
