package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class KeyCommandsTest {
    @Test
    @Timeout(120)
    void waitingEndsWhenAllNodesAreDone(@TempDir Path folder) throws IOException {
        String done = """
                {"keys": [], "older-data-keys": [], "nodes": [{"name": "a", "stage": "done"}], "earlier-backups": [], "warnings": []}""";
        try (var server = new ScriptedServer()
                .answer(
                        "POST /api/v1/keys/data/rotate?at-once=false",
                        200,
                        "{\"done\": [], \"exposed\": [], \"status\": " + done + "}")
                .answer("GET /api/v1/keys", 200, done)) {
            CommandRun run = server.run(folder, "keys rotate data --wait");

            assertThat(run.out()).as(run.err()).contains("no node has an earlier data key");
        }
    }
}
