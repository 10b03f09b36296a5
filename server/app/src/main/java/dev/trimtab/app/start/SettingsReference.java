package dev.trimtab.app.start;

import dev.trimtab.app.start.ServerConfig.Definition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Prints the manual's reference of all settings, as Markdown. {@code test/tools/references} runs it.
 *
 * <p>Keys, defaults and ranges are the parser's. The words are in a file with one line for each setting: {@code KEY | WHAT}, or {@code
 * KEY | WHAT | DEFAULT} where the default is no constant. Its other lines are printed as they are.
 */
final class SettingsReference {
    private SettingsReference() {}

    /** Takes the file with the words. */
    public static void main(String[] arguments) throws IOException {
        try {
            page(Files.readAllLines(Path.of(arguments[0]))).forEach(System.out::println);
        } catch (IllegalArgumentException e) {
            System.err.println(arguments[0] + ": " + e.getMessage());
            System.exit(1);
        }
    }

    static List<String> page(List<String> words) {
        Map<String, Definition> left = new TreeMap<>(ServerConfig.definitions());
        List<String> page = new ArrayList<>();
        for (String line : words) {
            if (!line.contains(" | ")) {
                page.add(line);
                continue;
            }
            if (page.isEmpty() || page.getLast().isEmpty()) {
                page.addAll(List.of("| setting | default | range | what |", "|---|---|---|---|"));
            }
            page.add(row(line.split(" \\| ", -1), left));
        }
        if (!left.isEmpty()) {
            throw new IllegalArgumentException("it needs a line for each of " + left.keySet());
        }
        return page;
    }

    private static String row(String[] cells, Map<String, Definition> left) {
        Definition setting = cells[0].startsWith("adapters.") ? new Definition("", "") : left.remove(cells[0]);
        if (setting == null) {
            throw new IllegalArgumentException(cells[0] + " is no setting, or has two lines");
        }
        String fallback = setting.fallback().isEmpty() ? "none" : "`" + setting.fallback() + "`";
        return "| `%s` | %s | %s | %s |"
                .formatted(cells[0], cells.length > 2 ? cells[2] : fallback, setting.range(), cells[1]);
    }
}
