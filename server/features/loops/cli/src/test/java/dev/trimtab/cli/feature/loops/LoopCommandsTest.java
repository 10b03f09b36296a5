package dev.trimtab.cli.feature.loops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.ScriptedServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoopCommandsTest {
    @TempDir
    Path folder;

    @Test
    void listIsNarrowedToOneTarget() throws IOException {
        try (var server = new ScriptedServer()) {
            server.answer("GET /api/v1/loops", 200, """
                    {"loops": [{"target": ["lab", "acme"]}, {"target": ["acme-2"]}]}""");

            assertThat(server.run(folder, "loops list -t acme").out())
                    .contains("lab")
                    .doesNotContain("acme-2");
            assertThat(server.run(folder, "loops -t acme -o json").out())
                    .contains("lab")
                    .doesNotContain("acme-2");
            assertThat(server.run(folder, "loops").out()).contains("lab", "acme-2");
        }
    }
}
