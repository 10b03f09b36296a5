package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

class WatchTest {
    private static final String EVENTS = "GET /api/v1/events";

    @TempDir
    Path folder;

    private ScriptedServer server;

    /** The second connection is refused, which ends the command. */
    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer()
                .answer(EVENTS, 401, "{\"detail\": \"expired\"}")
                .answerFirst(EVENTS, 200, """
                event: target
                data: {"name": "acme", "model": "m", "version": "1.0.0", "state": {"connection": "connected", "sync": "synced"}}

                id: 6
                event: ready
                data: {"transaction": 6}

                id: 7
                event: transaction
                data: {"transaction": 7, "targets": [{"target": "acme"}, {"target": "beta"}]}

                event: target
                data: {"name": "acme", "model": "m", "version": "1.0.0", "revision": 3, "state": {"connection": "connected", "sync": "synced"}}

                event: target
                data: {"name": "acme", "model": "m", "version": "1.0.0", "state": {"connection": "lost", "sync": "pending"}}

                event: answer
                data: {"time": "2026-11-21T10:00:01.5Z", "target": "acme", "revision": 3, "status": "refused", "reason": "full"}

                id: 8
                event: trans""")
                .answer("GET /api/v1/transactions/7", 200, """
                {"transaction": 7, "time": "2026-11-21T10:00:00Z", "principal": "ann", "comment": "why", "targets": [
                  {"target": "acme", "revision": 3, "edits": [
                    {"path": "/site[id=a]/size", "before": 1, "after": 2}, {"path": "/site[id=b]/size", "after": 2}]},
                  {"target": "beta", "revision": 9, "edits": [{"path": "/site[id=a]/size", "before": 5}]}]}""");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void newsAreToldAndHowItWasIsNot() {
        CommandRun run = watch();

        assertThat(run.out()).isEqualTo("""
                2026-11-21T10:00:00Z  transaction 7 by ann: why
                  acme: revision 3
                  - /site[id=a]/size = 1
                  + /site[id=a]/size = 2
                  + /site[id=b]/size = 2
                  beta: revision 9
                  - /site[id=a]/size = 5
                acme: m 1.0.0, connection lost, sync pending
                2026-11-21T10:00:01Z  acme: revision 3 refused: full
                """);
        assertThat(run.err()).contains("connecting again", "expired");
        assertThat(run.code()).isEqualTo(1);
    }

    @Test
    void connectionThatBrokeGoesOnAfterTheLastWholeEvent() {
        watch();

        assertThat(server.last().headers()).containsEntry("last-event-id", "7");
    }

    @Test
    void changesElsewhereAreLeftOut() {
        assertThat(watch("-t", "acme", "/site[id=a]").out()).isEqualTo("""
                2026-11-21T10:00:00Z  transaction 7 by ann: why
                  acme: revision 3
                  - /site[id=a]/size = 1
                  + /site[id=a]/size = 2
                """);
        assertThat(watch("/site").code()).isEqualTo(2);
    }

    @Test
    void programsGetAnObjectALine() {
        assertThat(watch("-t", "acme", "/site[id=b]", "-o", "json").out())
                .startsWith("{\"transaction\":7,")
                .hasLineCount(1);
    }

    @Test
    void itEndsWhenNobodyReadsAnyMore() {
        var out = new PrintWriter(new StringWriter());
        out.close();
        var terminal = new Terminal(
                InputStream.nullInputStream(), out, new PrintWriter(new StringWriter()), Ansi.OFF, Map.of());

        assertThat(Main.run(terminal, "watch", "--server", server.url())).isEqualTo(ExitCode.OK);
    }

    private CommandRun watch(String... words) {
        String[] all = java.util.stream.Stream.concat(
                        java.util.stream.Stream.of("watch", "--server", server.url()),
                        java.util.stream.Stream.of(words))
                .toArray(String[]::new);
        return new CommandRun.Place(folder).run(all);
    }
}
