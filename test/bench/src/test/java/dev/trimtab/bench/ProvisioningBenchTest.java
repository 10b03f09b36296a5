package dev.trimtab.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bench still works, with too few sites for its figures to mean anything. */
@Tag("thorough")
final class ProvisioningBenchTest {
    @Test
    void givesItsRows(@TempDir Path folder) {
        List<Row> rows = new ArrayList<>();

        new ProvisioningBench(folder, 3, 2).run(rows::add);

        assertThat(rows)
                .extracting(Row::name)
                .containsExactly("provisioning.site", "provisioning.change", "provisioning.heap");
        assertThat(rows).allMatch(row -> row.value() > 0);
    }
}
