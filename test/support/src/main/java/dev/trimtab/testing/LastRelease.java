package dev.trimtab.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The recorded interfaces of the last release, and the breaks of them that the changelog lists. */
public final class LastRelease {
    private static final Path HOME = Path.of(System.getProperty("trimtab.home"));

    private final List<String> changes;

    /** Reads the heading "Changed behaviour" of the newest section. A line counts if a second sentence gives the upgrade step. */
    public LastRelease(String changelog) {
        changes = changelog
                .lines()
                .dropWhile(line -> !line.startsWith("## "))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .dropWhile(line -> !line.equals("### Changed behaviour"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("### "))
                .filter(line -> line.matches(".*\\.\\** \\S.*"))
                .toList();
    }

    public static LastRelease ofCheckout() {
        return new LastRelease(read("CHANGELOG.md"));
    }

    /** A file that {@code test/compatibility/record.sh} has written. */
    public static Path recording(String name) {
        return HOME.resolve("test/compatibility/interfaces").resolve(name);
    }

    /** Whether one line of the changelog has each of these names in backquotes. */
    public boolean mayBreak(String... names) {
        return changes.stream()
                .anyMatch(line -> List.of(names).stream().allMatch(name -> line.contains("`" + name + "`")));
    }

    private static String read(String file) {
        try {
            return Files.readString(HOME.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
