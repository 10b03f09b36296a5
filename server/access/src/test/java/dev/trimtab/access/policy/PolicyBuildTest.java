package dev.trimtab.access.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the committed module to the policy's text, and runs the policy's own tests; both with the program {@code opa}. */
@Needs("opa")
class PolicyBuildTest {
    private static final Path HOME = OpaProgram.HOME;
    private static final Path APP = HOME.resolve("server/access");
    private static final Path RESOURCES = APP.resolve("src/main/resources/policy");

    @Test
    void committedModuleIsWhatThePolicyCompilesTo(@TempDir Path folder) throws Exception {
        Path opa = OpaProgram.PROGRAM;
        assumeTrue(
                version(opa).contains("Version: " + pinnedVersion()),
                () -> opa + " is not the version that install.sh pins");

        Path built = folder.resolve("authz.wasm");
        Result build = run(
                List.of(APP.resolve("src/main/rego/build.sh").toString(), built.toString()),
                Map.of("OPA", opa.toString()));

        assertThat(build.exitCode()).as(build.output()).isZero();
        assertThat(Files.mismatch(built, RESOURCES.resolve("authz.wasm")))
                .as("first byte that differs; run server/access/src/main/rego/build.sh and commit the module")
                .isEqualTo(-1);
    }

    @Test
    void policyPassesItsOwnTests() throws Exception {
        Result tests = run(
                List.of(
                        OpaProgram.PROGRAM.toString(),
                        "test",
                        "--verbose",
                        APP.resolve("src/main/rego").toString(),
                        APP.resolve("src/test/rego").toString(),
                        OpaProgram.HOME.resolve("examples/policy").toString(),
                        RESOURCES.resolve("data.json").toString()),
                Map.of());

        assertThat(tests.exitCode()).as(tests.output()).isZero();
        assertThat(tests.output()).containsPattern("PASS: [1-9]");
    }

    private record Result(int exitCode, String output) {}

    private static String version(Path opa) throws Exception {
        return run(List.of(opa.toString(), "version"), Map.of()).output();
    }

    private static String pinnedVersion() throws IOException {
        return Files.readAllLines(HOME.resolve("test/tools/install.sh")).stream()
                .filter(line -> line.startsWith("OPA="))
                .map(line -> line.substring("OPA=".length()).split("\\s", 2)[0])
                .findFirst()
                .orElseThrow();
    }

    private static Result run(List<String> command, Map<String, String> environment) throws Exception {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return new Result(process.exitValue(), output);
    }
}
