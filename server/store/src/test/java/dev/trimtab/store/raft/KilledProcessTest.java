package dev.trimtab.store.raft;

import static dev.trimtab.core.log.ConfigStoreContract.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.testing.Scale;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server killed with SIGKILL while it writes, again and again. */
@Tag("integration")
class KilledProcessTest {
    private static final int ROUNDS = Scale.of(2, 5);

    @TempDir
    private Path folder;

    @Test
    void everyAcknowledgedTransactionIsThereAfterAKillAndThereIsNoGap() throws Exception {
        var random = new Random(4711);
        long acknowledged = 0;

        for (int round = 0; round < ROUNDS; round++) {
            long last = writeAndKill(50 + random.nextInt(200), 0);
            assertThat(last).isGreaterThan(acknowledged);
            acknowledged = last;
        }

        assertThat(firstOfAllUpTo(acknowledged)).isOne();
    }

    @Test
    void killAfterADeletionAndBeforeTheNextSnapshotLeavesNoGap() throws Exception {
        long acknowledged = writeAndKill(420, 400);
        long first = firstOfAllUpTo(acknowledged);
        assertThat(first).isBetween(100L, 400L);

        acknowledged = writeAndKill(401, 400);

        assertThat(firstOfAllUpTo(acknowledged)).isGreaterThan(first);
    }

    /** Reads all transactions there are and gives the index of the first. */
    private long firstOfAllUpTo(long acknowledged) {
        try (var store = RaftConfigStore.open(
                TestSettings.singleNode(folder, TestKey.KEY).withBounds(TestSettings.SMALL_FILES))) {
            long first = store.firstIndex();
            var transactions = store.read(1, Integer.MAX_VALUE);
            assertThat(transactions).hasSizeGreaterThanOrEqualTo(Math.toIntExact(acknowledged + 1 - first));
            for (int i = 0; i < transactions.size(); i++) {
                assertThat(transactions.get(i).index()).isEqualTo(first + i);
                assertThat(text(transactions.get(i))).isEqualTo("v" + (first + i));
            }
            return first;
        }
    }

    /**
     * Kills the writer after some acknowledgements; gives the last one that was seen.
     *
     * @param untilDeletion as {@link WriterProcess} takes it
     */
    private long writeAndKill(int acknowledgements, int untilDeletion) throws IOException, InterruptedException {
        Process writer = new ProcessBuilder(command(untilDeletion))
                .redirectErrorStream(true)
                .start();
        long last = 0;
        try (var lines = new BufferedReader(new InputStreamReader(writer.getInputStream(), UTF_8))) {
            String line;
            int left = acknowledgements;
            while ((line = lines.readLine()) != null) {
                if (line.startsWith("committed ")) {
                    last = Long.parseLong(line.substring("committed ".length()));
                    if (--left == 0) {
                        writer.toHandle().destroyForcibly(); // SIGKILL, and its lines stay readable
                    }
                }
            }
        }
        assertThat(writer.waitFor(10, TimeUnit.SECONDS)).isTrue();
        return last;
    }

    private List<String> command(int untilDeletion) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("--add-opens"))
                .forEach(command::add);
        command.addAll(List.of(
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                WriterProcess.class.getName(),
                folder.toString(),
                Integer.toString(untilDeletion)));
        return command;
    }
}
