package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallTest {
    private static final String CALL = "POST /api/v1/targets/works/actions?path=%2Fecho";

    private ScriptedServer server;
    private CommandRun.Place place;

    @BeforeEach
    void logIn(@TempDir Path folder) throws IOException {
        server = new ScriptedServer()
                .answer("POST /api/v1/login", 200, "{\"token\": \"secret\", \"expires\": \"2026-11-21T10:00:00Z\"}")
                .answer("GET /api/v1/targets/works", 200, "{\"model\": \"plant\", \"version\": \"1.0.0\"}")
                .answer(
                        "GET /api/v1/models/plant/1.0.0/schema?path=%2Fecho",
                        200,
                        "{\"properties\": {\"text\": {\"type\": \"string\"}, \"times\": {\"type\": \"integer\"}}}");
        place = new CommandRun.Place(folder);
        place.withInput("pass\n").run("login", "--user", "admin", "--server", server.url());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void inputGetsTheTypesOfTheModelAndTheOutputIsPrinted() {
        server.answer(CALL, 200, "{\"heard\": \"007\"}");

        CommandRun run = place.withInput("text: 007\ntimes: 2\n").run("call", "--target", "works", "/echo", "-f", "-");

        assertThat(server.received(CALL).body()).isEqualTo("{\"text\":\"007\",\"times\":2}");
        assertThat(run.out()).contains("heard", "007");
    }

    @Test
    void callWithoutAnAnswerIsNotRepeated() {
        server.answer(CALL, 504, "{\"detail\": \"it may have taken effect\"}");

        CommandRun run = place.run("call", "--target", "works", "/echo");

        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).contains("it may have taken effect").doesNotContain("transactions");
        assertThat(server.lines()).containsOnlyOnce(CALL);
    }

    @Test
    void listSaysWhatMayBeCalled() {
        server.answer(
                "GET /api/v1/targets/works/actions?path=%2F",
                200,
                "{\"actions\": [{\"name\": \"echo\", \"may-call\": true, \"implemented\": true, \"input\": {\"properties\": {\"text\": {}}}}]}");

        assertThat(place.run("call", "--target", "works", "--list", "/").out()).containsPattern("echo +text +yes");
        assertThat(place.run("call", "--target", "works", "--list", "/", "{}").code())
                .isEqualTo(2);
    }
}
