package dev.trimtab.api.policy;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The program {@code opa}, and the policy's files. */
final class OpaProgram {
    static final Path HOME = Path.of(System.getProperty("trimtab.home", "../.."));
    static final Path POLICY = HOME.resolve("server/api/src/main/rego");
    static final Path DATA = HOME.resolve("server/api/src/main/resources/policy/data.json");

    private OpaProgram() {}

    /** Skips the test where the program is absent. */
    static Path require() {
        Path tools = Optional.ofNullable(System.getenv("TRIMTAB_TOOLS"))
                .map(Path::of)
                .orElseGet(() -> HOME.resolve(".tools"));
        Stream<Path> path = Stream.of(
                        Optional.ofNullable(System.getenv("PATH")).orElse("").split(File.pathSeparator))
                .map(Path::of);
        Optional<Path> found = Stream.concat(Stream.of(tools.resolve("bin")), path)
                .map(folder -> folder.resolve("opa").toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(found.isPresent(), "the program opa is absent: run test/tools/install.sh opa");
        return found.orElseThrow();
    }
}
