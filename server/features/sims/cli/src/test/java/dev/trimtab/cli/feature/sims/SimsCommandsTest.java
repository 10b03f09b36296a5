package dev.trimtab.cli.feature.sims;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.CommandRun;
import dev.trimtab.cli.ScriptedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SimsCommandsTest {

    @TempDir
    private Path folder;

    private ScriptedServer server;
    private CommandRun.Place place;

    @BeforeEach
    void logIn() throws IOException {
        server = new ScriptedServer()
                .answer("POST /api/v1/login", 200, "{\"token\": \"secret\", \"expires\": \"2026-11-21T10:00:00Z\"}");
        place = new CommandRun.Place(folder);
        place.withInput("pass\n").run("login", "--user", "admin", "--server", server.url());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void fileIsSentAsItIsAndTheOpStaysOutOfTheUrl() throws IOException {
        server.answer("POST /api/v1/targets/acme/sims/import?devices=false&group=data%2Cvoice&site=berlin", 201, """
                {"transaction": 7, "changed": true, "targets": [], "cards": {"new": 2, "retired": 1}, "with-keys": 3, "dropped": ["PIN1"]}""");
        Path file = Files.writeString(folder.resolve("cards.out"), "var_Out: IMSI/KI\r\n");

        CommandRun run = place.withInput("ab".repeat(16) + "\n")
                .run(
                        "sims",
                        "import",
                        "-t",
                        "acme",
                        "--site",
                        "berlin",
                        "--group",
                        "data",
                        "--group",
                        "voice",
                        "--op-file",
                        "-",
                        file.toString());

        assertThat(server.last().body()).isEqualTo("var_Out: IMSI/KI\r\n");
        assertThat(run.out())
                .contains(
                        "2 new, 1 retired and left as they are; 3 of 3 come with keys",
                        "not stored: PIN1",
                        "transaction 7");
    }

    @Test
    void listSaysWhichCardsHaveKeysAndShowFindsOneByItsImsi() {
        server.answer(
                "GET /api/v1/targets/acme/data?content=all&path=%2Fsite%5Bsite-id%3Dberlin%5D%2Fsim-card&sort=sim-id",
                200, """
                [{"sim-id": "door", "imsi": "001010000000101", "keys": {"k": "(secret)"}}, {"sim-id": "gate", "status": "retired"}]""");

        assertThat(place.run("sims", "-t", "acme", "--site", "berlin").out())
                .containsPattern("door .* active +yes")
                .containsPattern("gate .* retired +no");
        assertThat(place.run("sim", "show", "-t", "acme", "--site", "berlin", "001010000000101")
                        .out())
                .contains("door")
                .doesNotContain("gate");
        assertThat(place.run("sims", "list", "-t", "acme").err()).contains("--site");
    }

    @Test
    void scriptErasesOnlyWithYes() {
        server.answer(
                "POST /api/v1/targets/acme/actions?path=%2Fsite%5Bsite-id%3Dberlin%5D%2Ferase-sim-keys",
                200, "{\"erased\": true, \"cards\": 1, \"transactions\": 2, \"remains\": [\"Backups.\"]}");

        assertThat(place.run("sims", "erase", "-t", "acme", "--site", "berlin").err())
                .contains("give --yes");
        assertThat(server.lines()).containsExactly("POST /api/v1/login");
        place.run("sims", "erase", "-t", "acme", "--site", "berlin", "--dry-run", "--yes");
        assertThat(server.last().body()).contains("\"confirm\":false");

        server.answerFirst(server.last().line(), 504, "{\"status\": 504, \"detail\": \"it goes on\"}");
        assertThat(place.run("sims", "erase", "-t", "acme", "--site", "berlin", "--yes", "door")
                        .out())
                .contains("erased the keys of 1 card, from 2 transactions", "Backups.");
        assertThat(server.last().body()).isEqualTo("{\"confirm\":true,\"card\":[\"door\"]}");
    }
}
