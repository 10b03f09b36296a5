package dev.trimtab.cluster.inventory;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Lists the folders of plugins and credentials. */
final class Folders {
    static final int ENTRIES_MAX = 10_000;

    private Folders() {}

    /**
     * The names in a folder, in order; none if it cannot be read. What Kubernetes and file systems add is left out.
     *
     * @return at most one more than {@link #ENTRIES_MAX}
     */
    static List<String> names(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Files::isReadable)
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.startsWith(".") && !name.equals("lost+found"))
                    .limit(ENTRIES_MAX + 1)
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    /** The same for the folders in it. */
    static List<String> folders(Path folder) {
        return names(folder).stream()
                .filter(name -> Files.isDirectory(folder.resolve(name)))
                .toList();
    }
}
