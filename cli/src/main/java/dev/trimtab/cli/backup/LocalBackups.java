package dev.trimtab.cli.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder of one node's scheduled backups. Their names sort by time. */
record LocalBackups(Path folder) {
    static final String NEWEST = "newest";

    private static final Pattern SCHEDULED = Pattern.compile("trimtab-\\d{8}T\\d{6}Z(-[0-9a-f]{8})?\\.zip");
    private static final int STORES_MAX = 20;
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'trimtab-'uuuuMMdd'T'HHmmss'Z.zip'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** A backup from further in the future was taken while a clock was wrong, and is not the newest. */
    private static final Duration SKEW_MAX = Duration.ofHours(1);

    static boolean isName(String name) {
        return name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,199}");
    }

    /** The names of the files that may be wanted. For {@link #NEWEST} that is the newest backup of each store, the newest first. */
    List<String> find(String wanted) throws IOException {
        if (!wanted.equals(NEWEST)) {
            return isName(wanted) && Files.isRegularFile(folder.resolve(wanted)) ? List.of(wanted) : List.of();
        }
        String limit = NAME.format(Instant.now().plus(SKEW_MAX));
        try (Stream<Path> files = Files.list(folder)) {
            return newestOfEachStore(files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> SCHEDULED.matcher(name).matches() && name.compareTo(limit) <= 0));
        }
    }

    /** Returns the newest first. A name without a store is from before an upgrade, so it counts only if it is the newest of all. */
    static List<String> newestOfEachStore(Stream<String> names) {
        Map<String, String> newest = new LinkedHashMap<>();
        for (String name : names.sorted(Comparator.reverseOrder()).toList()) {
            Matcher parts = SCHEDULED.matcher(name);
            String store = parts.matches() ? Objects.requireNonNullElse(parts.group(1), "") : "";
            if (newest.isEmpty() || !store.isEmpty()) {
                newest.putIfAbsent(store, name);
            }
        }
        return newest.values().stream().limit(STORES_MAX).toList();
    }

    /** The file gets its name when the disk has all of it. */
    void add(String name, InputStream content, long bytes) throws IOException {
        Path draft = folder.resolve(name + ".unfinished");
        try {
            if (Files.copy(content, draft, StandardCopyOption.REPLACE_EXISTING) != bytes) {
                throw new IOException("the end of " + name + " is missing");
            }
            try (var channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(draft, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
