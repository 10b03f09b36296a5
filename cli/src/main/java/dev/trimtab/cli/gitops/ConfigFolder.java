package dev.trimtab.cli.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A folder with one folder of files for each target. */
final class ConfigFolder {
    private final Path folder;

    ConfigFolder(Path folder) {
        this.folder = folder;
    }

    /** The text of each file of a target, by its path below the folder. Hidden files and folders are left out. */
    ObjectNode read() throws IOException {
        ObjectNode files = Json.object();
        Path root = folder.toRealPath();
        try (Stream<Path> tops = Files.list(root)) {
            for (Path top : tops.filter(one -> String.valueOf(one.getFileName()).matches("[a-z0-9][a-z0-9.-]{0,62}")
                            && Files.isDirectory(one))
                    .sorted()
                    .toList()) {
                try (Stream<Path> all = Files.walk(top, FileVisitOption.FOLLOW_LINKS)) {
                    for (Path file : all.sorted().toList()) {
                        String name = root.relativize(file).toString().replace(File.separatorChar, '/');
                        if (name.matches("(?s).*\\.(ya?ml|json)") && !name.contains("/.") && !Files.isDirectory(file)) {
                            files.put(name, dev.trimtab.cli.common.Files.text(file));
                        }
                    }
                }
            }
        }
        return files;
    }

    /**
     * Writes files, deletes those that are gone, and gives the number of files that changed.
     *
     * @param old what {@link #read} gave
     */
    int write(JsonNode files, Set<String> gone, JsonNode old) throws IOException {
        int changed = 0;
        for (String name : gone.stream().filter(old::has).toList()) {
            Files.delete(folder.resolve(name));
            changed++;
        }
        Map<String, Path> written = new HashMap<>();
        for (Map.Entry<String, JsonNode> entry : files.properties()) {
            Path file = folder.resolve(entry.getKey());
            if (!entry.getKey().matches("[a-z0-9][a-z0-9.-]*(/[\\w%,+][\\w%,+.-]*)+")) {
                throw new WrongInputException("the server names a file outside the folder: " + entry.getKey());
            }
            Path twin = written.put(entry.getKey().toLowerCase(Locale.ROOT), file);
            if (twin != null && Files.exists(file) && Files.isSameFile(twin, file)) {
                throw new WrongInputException(twin + " and " + file
                        + " are one file here: export to a file system that tells capitals from small letters");
            }
            if (!entry.getValue().equals(old.get(entry.getKey()))) {
                Files.createDirectories(file.getParent());
                Files.writeString(file, entry.getValue().asText());
                changed++;
            }
        }
        return changed;
    }

    static String target(String file) {
        return file.substring(0, file.indexOf('/'));
    }

    /** Leaves only the files of some targets. */
    static ObjectNode only(ObjectNode files, Predicate<String> isWanted) {
        ObjectNode kept = Json.object();
        files.forEachEntry((name, text) -> {
            if (isWanted.test(target(name))) {
                kept.set(name, text);
            }
        });
        return kept;
    }
}
