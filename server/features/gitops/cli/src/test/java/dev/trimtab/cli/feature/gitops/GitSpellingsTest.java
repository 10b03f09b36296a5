package dev.trimtab.cli.feature.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.CommandRun;
import dev.trimtab.cli.Spellings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GitSpellingsTest {
    @TempDir
    Path folder;

    @Test
    void bothSpellingsSendTheSameRequest() throws IOException {
        Spellings.assertSameRequests(folder, "git release acme", "repository release -t acme");
    }

    @Test
    void otherSpellingIsCompleted() {
        assertThat(new CommandRun.Place(folder)
                        .run("complete", "--", "trimtab repo")
                        .out())
                .isEqualTo("repositories\n");
    }
}
