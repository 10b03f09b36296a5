package dev.trimtab.cli.feature.alarms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.CommandRun;
import dev.trimtab.cli.ScriptedServer;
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

    @Test
    void ackBySelectorTakesTheOpenAlarmsOrNone() throws IOException {
        String list = "GET /api/v1/alarms?limit=1000&offset=0&selector=lab";
        String alarms = """
    {"total": 3, "alarms": [
      {"id": "1", "target": "a", "url": "/one", "operatorState": "none", "mayCall": true},
      {"id": "2", "target": "a", "url": "/two", "operatorState": "closed", "mayCall": true},
      {"id": "3", "target": "b", "url": "/three", "operatorState": "none", "mayCall": %s}]}\
    """;
        try (var server = new ScriptedServer()
                .answer("POST /one/set-operator-state", 200, "{}")
                .answer("POST /three/set-operator-state", 200, "{}")) {
            CommandRun denied =
                    server.answer(list, 200, alarms.formatted(false)).run(folder, "alarms ack -l lab");
            assertThat(denied.err()).contains("may not change the alarms of b");
            assertThat(server.lines()).containsExactly(list);

            assertThat(server.answer(list, 200, alarms.formatted(true)).run(folder, "alarms ack -l lab"))
                    .isEqualTo(new CommandRun(0, "2 of 2 alarms are acknowledged\n", ""));
        }
    }

    @Test
    void hintAtTheNextPageKeepsTheSelector() throws IOException {
        try (var server = new ScriptedServer()
                .answer("GET /api/v1/alarms?limit=2&selector=lab&shelved=false&target=", 200, "{\"total\": 3}")) {
            assertThat(server.run(folder, "alarms -l lab --limit 2").out())
                    .contains("trimtab alarms -l 'lab' --offset");
        }
    }
}
