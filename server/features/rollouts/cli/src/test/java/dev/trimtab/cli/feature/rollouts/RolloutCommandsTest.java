package dev.trimtab.cli.feature.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.CommandRun;
import dev.trimtab.cli.ScriptedServer;
import dev.trimtab.cli.Spellings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RolloutCommandsTest {
    @TempDir
    Path folder;

    @Test
    void bothSpellingsSendTheSameRequest() throws IOException {
        Spellings.assertSameRequests(folder, "rollout status web", "rollouts show web");
    }

    @Test
    void deploymentsAreCompleted() throws IOException {
        try (var server = new ScriptedServer()) {
            server.answer("GET /api/v1/targets/edge/data?depth=1&path=%2Fdeployment", 200, "[{\"name\": \"web\"}]");

            CommandRun run = new CommandRun.Place(folder)
                    .run("complete", "--server", server.url(), "--", "trimtab rollout start -t edge w");

            assertThat(run.out()).isEqualTo("web\n");
        }
    }
}
