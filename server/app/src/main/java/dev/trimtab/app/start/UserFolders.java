package dev.trimtab.app.start;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The server's folders when it is started in a read-only folder, such as an installation: they are in the user's data directory. */
final class UserFolders {
    private UserFolders() {}

    /**
     * Settings for the folders that the server would have to make in the read-only folder {@code current}. What is set, or exists
     * there, stays.
     *
     * @param given the keys of the settings that have a value
     */
    static Map<String, String> insteadOf(
            Path current, Set<String> given, Map<String, String> environment, Consumer<String> warn) {
        String data = environment.getOrDefault("XDG_DATA_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        if (!data.startsWith("/") && !home.startsWith("/")) {
            return Map.of();
        }
        Path own = (data.startsWith("/") ? Path.of(data) : Path.of(home, ".local", "share")).resolve("trimtab");
        Map<String, String> folders = new TreeMap<>();
        for (String key : List.of("data", "plugins", "credentials")) {
            // The server never makes the folder of the credentials, so that one only follows the data.
            boolean isNeeded = !key.equals("credentials") || folders.containsKey("data");
            if (isNeeded && !given.contains(key) && Files.notExists(current.resolve(key))) {
                folders.put(key, own.resolve(key).toString());
            }
        }
        if (!folders.isEmpty()) {
            warn.accept(
                    "the current folder is read-only; using " + own + " for " + String.join(", ", folders.keySet()));
        }
        return folders;
    }
}
