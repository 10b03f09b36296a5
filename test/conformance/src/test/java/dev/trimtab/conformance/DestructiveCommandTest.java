package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.fixtures.kubernetes.SimulatedClusters;
import dev.trimtab.testing.Needs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command line before an effect that an undo cannot repair. util-linux's {@code script} gives it a terminal. */
@DisplayName("trimtab, the command line, before an uninstall")
@Needs(onPath = "script")
class DestructiveCommandTest {
    private static final Path SCRIPT = Path.of("/usr/bin/script");
    private static final String UNINSTALL = "uninstalls the release hello/hello";
    private static final String QUESTION = "Make this change?";

    @Test
    void asksAPersonAndRefusesAScriptWithoutConsent(@TempDir Path folder) {
        try (var clusters = new SimulatedClusters(3);
                AcmeServer server = AcmeServer.startEmpty(folder.resolve("server"))) {
            Program trimtab = Program.trimtab()
                    .in(Map.of("TRIMTAB_SESSION", folder.resolve("session.json").toString()));
            String url = "http://127.0.0.1:" + server.restPort();
            trimtab.runWithInput(server.password() + "\n", "login", "--user", "admin", "--server", url);
            trimtab.run("set", "-t", "system", "/system/targets/target[name=edge]", """
                    {"model":"lifecycle","version":"1.0.0","connection":{"adapter":"lifecycle"},"adapter-access":{"host":["%s"]}}""".formatted(
                            String.join("\",\"", clusters.hosts())));
            trimtab.run(
                    "set",
                    "-t",
                    "edge",
                    "--allow-effects",
                    "take-over",
                    "/",
                    clusters.configuration(List.of("hello")).toString());
            Program first = trimtab.with("delete", "-t", "edge", "/cluster[name=edge-01]");

            Program.Outcome declined = atATerminal(first, "n\n");
            assertThat(declined.exit()).isEqualTo(1);
            assertThat(declined.out()).containsSubsequence(UNINSTALL, QUESTION, "nothing was changed");
            assertThat(first.run("--dry-run").out()).contains(UNINSTALL);
            assertThat(atATerminal(first, "y\n").out()).containsSubsequence(UNINSTALL, QUESTION, "committed");

            Program second = trimtab.with("delete", "-t", "edge", "/cluster[name=edge-02]", "--yes");
            assertThat(atATerminal(second, "").out())
                    .containsSubsequence("nothing was changed", UNINSTALL)
                    .doesNotContain(QUESTION);
            assertThat(atATerminal(second.with("--allow-effects", "uninstall"), "")
                            .out())
                    .containsSubsequence("committed", UNINSTALL)
                    .doesNotContain(QUESTION);
            assertThat(atATerminal(trimtab.with("set", "-t", "edge", "/cluster[name=edge-03]/description", "new"), "")
                            .out())
                    .contains("committed")
                    .doesNotContain(QUESTION);
            Program third = trimtab.with("delete", "-t", "edge", "/cluster[name=edge-03]");
            Program.Outcome refused = third.run();
            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.err())
                    .containsSubsequence("nothing was changed", UNINSTALL, "--allow-effects uninstall");
            assertThat(atATerminal(third.with("-o", "json"), "n\n").out())
                    .containsSubsequence(UNINSTALL, QUESTION, "nothing was changed");
            assertThat(third.run("--allow-effects", "uninstall").out()).containsSubsequence("committed", UNINSTALL);
        }
    }

    private static Program.Outcome atATerminal(Program command, String typed) {
        String line = command.command().stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
        return new Program(List.of(SCRIPT.toString(), "-qec", line, "/dev/null"), command.environment())
                .runWithInput(typed);
    }
}
