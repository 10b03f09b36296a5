package dev.trimtab.cli.feature.alarms;

import dev.trimtab.cli.Spellings;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlarmCommandsTest {
    @TempDir
    Path folder;

    @Test
    void bothSpellingsSendTheSameRequest() throws IOException {
        Spellings.assertSameRequests(folder, "alarms -t acme --shelved", "alarm list -t acme --shelved");
        Spellings.assertSameRequests(folder, "alarms -t acme --shelved", "alarms -t acme --shelved list");
    }
}
