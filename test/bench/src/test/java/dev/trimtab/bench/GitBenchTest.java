package dev.trimtab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bench still works, with too few objects for its figures to mean anything. */
@Tag("thorough")
final class GitBenchTest {
    @Test
    void givesItsRows(@TempDir Path folder) {
        List<Row> rows = new ArrayList<>();

        new GitBench(folder, 20, Duration.ofSeconds(1)).run(rows::add);

        assertThat(rows)
                .extracting(Row::name)
                .containsExactly("git.plan", "git.write-back", "git.write-back-heap", "git.recover");
    }
}
