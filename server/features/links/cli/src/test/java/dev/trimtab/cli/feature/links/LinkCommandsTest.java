package dev.trimtab.cli.feature.links;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.ScriptedServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkCommandsTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"as-planned, 0", "unknown, 3", "misplaced, 4", "missing, 4", "unplanned, 4", "'', 3"})
    void onlyASiteThatIsKnownToBeAsPlannedIsAccepted(String verdict, int exitCode) throws IOException {
        try (var server = new ScriptedServer()) {
            String check = """
                    {"plan": "p", "kind": "cable", "verdict": "%s", "text": "So it is.", "planned": false, "ends": []}""".formatted(verdict);
            server.answer("GET /api/v1/link-sites", 200, """
                    {"sites": [{"name": "", "devices": 1, "unread": 0, "portsDown": 0, "drifted": 0, "alarms": 0, "findings": 0}]}""");
            server.answer("GET /api/v1/links", 200, """
                    {"site": "", "plans": [{"name": "p"}], "checks": [%s],
                     "devices": [{"id": "a", "name": "a", "managed": true, "serials": []},
                                 {"id": "?b", "name": "b\\u001b[2J", "managed": false, "serials": []}],
                     "links": [{"a": {"device": "a", "port": "eth1"}, "b": {"device": "?b", "port": "eth7"}}]}""".formatted(verdict.isEmpty() ? "" : check));

            var result = server.run(folder, "links --exit-code");

            assertThat(result.code()).isEqualTo(exitCode);
            assertThat(result.out()).contains("eth1", "(unmanaged)", "eth7").doesNotContain("\u001b");
            assertThat(server.run(folder, "links").code()).isZero();
        }
    }
}
