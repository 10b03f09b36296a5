package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialsCommandsTest {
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
    void filesComeFromFoldersFromFilesAndFromInput() throws IOException {
        Path lab = Files.createDirectory(folder.resolve("lab"));
        Files.writeString(lab.resolve("tls.crt"), "one\n");
        Files.writeString(lab.resolve(".hidden"), "no");
        Path ca = Files.writeString(folder.resolve("root.pem"), "two");

        place.withInput("ops\nswordfish\n")
                .run(
                        "credentials",
                        "set",
                        "lab",
                        lab.toString(),
                        "ca.crt=" + ca,
                        "--ask",
                        "username",
                        "--ask",
                        "password");

        assertThat(server.last().line())
                .startsWith("PUT /api/v1/targets/system/data?")
                .contains("lab")
                .doesNotContain("swordfish");
        assertThat(server.last().body().replace('"', '\''))
                .isEqualTo("{'tls.crt':'one\\n','ca.crt':'two','username':'ops','password':'swordfish'}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lab                         | at least one file
            lab password=swordfish      | use --ask password
            lab --ask token --ask token | is given twice
            lab --ask token --ask more  | is empty
            a]b --ask token             | have a name of letters
            """)
    void wrongInputIsRefusedBeforeAnythingIsSent(String words, String reason) {
        CommandRun run = place.withInput("swordfish\n").run(("credentials set " + words).split(" "));

        assertThat(run.err()).contains(reason).doesNotContain("swordfish");
        assertThat(server.lines()).containsExactly("POST /api/v1/login");
    }
}
