package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Compares two spellings of a command. */
public final class Spellings {
    private Spellings() {}

    public static void assertSameRequests(Path folder, String one, String other) throws IOException {
        assertThat(requests(folder, other)).isNotEmpty().isEqualTo(requests(folder, one));
    }

    private static List<String> requests(Path folder, String line) throws IOException {
        try (var server = new ScriptedServer()) {
            server.run(folder, line);
            return server.lines();
        }
    }
}
