package dev.trimtab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.testing.Needs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bench still works, with too few targets for its figures to mean anything. */
@Tag("thorough")
@Needs("pygnmi")
final class PythonAdapterBenchTest {
    @Test
    void givesItsRows(@TempDir Path folder) {
        List<Row> rows = new ArrayList<>();

        new PythonAdapterBench(folder, 20, 1).run(rows::add);

        assertThat(rows)
                .extracting(Row::name)
                .containsExactly("south.python.sync", "south.python.change", "south.python.change");
        assertThat(rows).allMatch(row -> row.value() > 0);
    }
}
