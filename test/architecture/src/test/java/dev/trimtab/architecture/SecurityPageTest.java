package dev.trimtab.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page on security names a test for each of its claims. */
class SecurityPageTest {
    private static final Path HOME = Path.of("../..");

    @Test
    void namedTestsExist() throws IOException {
        List<String> named = Pattern.compile("`(\\w+Test)`")
                .matcher(Files.readString(HOME.resolve("docs/concepts/security.md")))
                .results()
                .map(match -> match.group(1) + ".java")
                .toList();
        Set<String> existing = new HashSet<>();
        for (String folder : List.of("server", "test/conformance", "test/product")) {
            collect(HOME.resolve(folder), existing);
        }

        assertThat(named).isNotEmpty().isSubsetOf(existing);
    }

    /** Other tests write into the build's folders meanwhile. */
    private static void collect(Path folder, Set<String> names) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                names.add(name);
                if (Files.isDirectory(file) && !name.equals("target") && !name.equals("node_modules")) {
                    collect(file, names);
                }
            }
        }
    }
}
