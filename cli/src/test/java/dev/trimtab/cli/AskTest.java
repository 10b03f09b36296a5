package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AskTest {
    @Test
    void csvHasAllPagesAndTheExitCodeTellsOfUncheckedTargets(@TempDir Path folder) throws IOException {
        String page =
                "{\"columns\": [\"v\"], \"rows\": [{\"target\": \"%s\", \"path\": \"/p\", \"values\": {\"v\": \"%s\"}}]%s}";
        String first = ", \"next\": \"n\", \"unchecked\": [{\"reason\": \"why\", \"targets\": [\"c\"]}]";
        try (var server = new ScriptedServer()
                .answer("GET /api/v1/rows?limit=10000&path=p&selector=lab", 200, page.formatted("a", "-1", first))
                .answer(
                        "GET /api/v1/rows?cursor=n&limit=10000&path=p&selector=lab",
                        200,
                        page.formatted("b", "@x", ""))) {
            CommandRun run = server.run(folder, "ask -l lab p -o csv");

            assertThat(run.out().lines())
                    .containsExactly("target,path,v,not checked", "c,,,why", "a,/p,-1,", "b,/p,'@x,");
            assertThat(run).isEqualTo(new CommandRun(3, run.out(), "not checked on c: why\n"));
        }
    }

    @Test
    void deviceThatMayHaveMoreThanIsStoredMakesTheAnswerIncomplete(@TempDir Path folder) throws IOException {
        String page = """
                {"columns": [], "rows": [], "unchecked": [{"reason": "why", "targets": ["c"], "stored": true}]}""";
        try (var server = new ScriptedServer().answer("GET /api/v1/rows?limit=1000&path=p&selector=lab", 200, page)) {
            assertThat(server.run(folder, "ask -l lab p")).isEqualTo(new CommandRun(3, "not checked on c: why\n", ""));
        }
    }
}
