package dev.trimtab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bench still works, on a fleet that is too small for its figures to mean anything. */
@Tag("thorough")
final class LifecycleBenchTest {
    @Test
    void givesItsRows(@TempDir Path folder) {
        List<Row> rows = new ArrayList<>();

        new LifecycleBench(folder, 20, 2, 3).run(rows::add);

        assertThat(rows).extracting(Row::name).containsExactly("lifecycle.change", "lifecycle.heap", "lifecycle.wave");
        assertThat(rows).allMatch(row -> row.value() > 0);
    }
}
