package dev.trimtab.cli.feature.gitops;

import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Writes an export into a folder, which has one folder of files for each target. */
final class ConfigFolder {
    private final Path folder;

    ConfigFolder(Path folder) {
        this.folder = folder;
    }

    /**
     * Writes files, deletes those that are gone, and gives the number of files that changed.
     *
     * @param old the texts of its {@link FolderListing}
     */
    int write(Map<String, String> files, Set<String> gone, Map<String, String> old) throws IOException {
        int changed = 0;
        for (String name : gone.stream().filter(old::containsKey).toList()) {
            Files.delete(folder.resolve(name));
            changed++;
        }
        Map<String, Path> written = new HashMap<>();
        for (Map.Entry<String, String> entry : files.entrySet()) {
            Path file = folder.resolve(entry.getKey());
            if (!entry.getKey().matches("[a-z0-9][a-z0-9.-]*(/[\\w%,+][\\w%,+.-]*)+")) {
                throw new WrongInputException("the server names a file outside the folder: " + entry.getKey());
            }
            Path twin = written.put(entry.getKey().toLowerCase(Locale.ROOT), file);
            if (twin != null && Files.exists(file) && Files.isSameFile(twin, file)) {
                throw new WrongInputException(
                        twin + " and " + file + " are the same file here: export to a case-sensitive file system");
            }
            if (!entry.getValue().equals(old.get(entry.getKey()))) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, entry.getValue());
                changed++;
            }
        }
        return changed;
    }
}
