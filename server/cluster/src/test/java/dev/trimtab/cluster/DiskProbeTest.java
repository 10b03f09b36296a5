package dev.trimtab.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskProbeTest {
    private final DiskProbe probe = new DiskProbe(Duration.ofMillis(750));

    @TempDir
    private Path folder;

    /** Opening a pipe blocks until somebody reads it. */
    @Test
    void diskHangsOnlyWhileTheProbeWaitsAndTheMemberStoresNothing() throws Exception {
        Path pipe = folder.resolve("probe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();

        assertThat(IntStream.range(1, 18)).noneMatch(_ -> probe.observe(pipe, 0));
        assertThat(probe.observe(pipe, 0)).as("after 4.5 s").isTrue();
        assertThat(IntStream.range(1, 100)).noneMatch(tick -> probe.observe(pipe, 1 + tick / 12));

        try (var _ = new RandomAccessFile(pipe.toFile(), "rw")) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().equals("trimtab-disk-probe")));
        }
        assertThat(probe.observe(pipe, 9)).isFalse();
    }

    @Test
    void memberThatStoresEntriesIsNotProbed() {
        Path file = folder.resolve("probe");

        assertThat(IntStream.range(0, 100)).noneMatch(tick -> probe.observe(file, 1 + tick / 6));

        assertThat(Files.exists(file)).isFalse();
    }
}
