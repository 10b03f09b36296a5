package dev.trimtab.cli.feature.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.ScriptedServer;
import dev.trimtab.cli.Spellings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DialCommandsTest {
    @TempDir
    Path folder;

    @Test
    void bothSpellingsSendTheSameRequest() throws IOException {
        Spellings.assertSameRequests(folder, "dials -t acme", "dial list -t acme");
        Spellings.assertSameRequests(folder, "dials -t acme /site", "dials show -t acme /site");
    }

    @Test
    void targetIsRequired() throws IOException {
        try (var server = new ScriptedServer()) {
            assertThat(server.run(folder, "dials").code()).isEqualTo(2);
        }
    }
}
