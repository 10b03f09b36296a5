package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.netconf.Ncclient;
import dev.trimtab.fixtures.netconf.Netconfd;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.Seed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random steps through a whole server at netconfd, while a tenth of the reads and answers fail. It shares no code with the exhaustive check.
 * Most of its time is spent on the server's backoff, so several devices take their steps side by side.
 */
@Tag("integration")
@Needs("netconfd")
class FlakyDeviceTest {
    private static final String YANG = """
            module box {
              namespace "urn:trimtab:test:box";
              prefix b;
              container box {
                leaf host { type string; }
                leaf owner { type string; }
                leaf place { type string; }
                leaf motd { type string; }
                leaf-list search { type string; }
                container ntp {
                  presence "The box asks for the time.";
                  leaf server { type string; }
                  leaf peer { type string; }
                }
                list port {
                  key name;
                  leaf name { type string; }
                  leaf text { type string; }
                  leaf mtu { type string; }
                }
              }
            }
            """;

    @Test
    void fortyStepsKeepTheRules(@TempDir Path folder) throws Exception {
        run(folder, 2, 20, 1);
    }

    @Test
    @Tag("thorough")
    void thousandStepsKeepTheRules(@TempDir Path folder) throws Exception {
        assertThat(run(folder, 10, 100, Seed.VALUE)).as("faults").isGreaterThan(100);
    }

    /** Returns the number of faults. Every other device has the drift policy {@code correct}. */
    private static int run(Path folder, int devices, int steps, long seed) throws Exception {
        try (AcmeServer server = AcmeServer.startEmpty(folder.resolve("server"));
                Clients clients = server.clients();
                var threads = Executors.newFixedThreadPool(devices)) {
            var model = JsonNodeFactory.instance.objectNode();
            model.putArray("source")
                    .addObject()
                    .put("file-name", "box.yang")
                    .put("implemented", true)
                    .put("text", YANG);
            assertThat(clients.rest("PUT", "/api/v1/models/box/1.0.0", model.toString(), "")
                            .status())
                    .isLessThan(300);
            List<Callable<Integer>> runs = IntStream.range(0, devices)
                    .<Callable<Integer>>mapToObj(
                            one -> () -> run(clients, folder.resolve("box-" + one), one % 2 == 1, steps, seed + one))
                    .toList();
            List<Future<Integer>> ended = threads.invokeAll(runs);
            assertThat(ended.stream()
                            .filter(one -> one.state() == Future.State.FAILED)
                            .map(Future::exceptionNow))
                    .as("the findings with the seed %d; the log has each step", seed)
                    .isEmpty();
            return ended.stream().mapToInt(Future::resultNow).sum();
        }
    }

    private static int run(Clients clients, Path folder, boolean corrects, int steps, long seed) throws Exception {
        Files.writeString(Files.createDirectories(folder).resolve("box.yang"), YANG);
        try (var device = new Netconfd(Program.HOME, folder, "--module=box");
                Ncclient colleague = device.client();
                var proxy = new FlakyNetconf(device.port(), seed)) {
            var box = new RandomBox(clients, colleague, folder.getFileName().toString(), corrects, seed);
            box.add(proxy);
            for (int i = 0; i < steps; i++) {
                box.step();
            }
            box.remove();
            System.err.printf(
                    "%s: %d steps, %s failed reads, %s lost answers%n",
                    folder.getFileName(), steps, proxy.failedReads, proxy.lostAnswers);
            return proxy.failedReads.get() + proxy.lostAnswers.get();
        } catch (AssertionError | ConditionTimeoutException e) {
            System.err.println(folder.getFileName() + " ends with a finding: " + e.getMessage());
            throw e;
        }
    }
}
