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
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The folder of one node's scheduled backups. Their names sort by time. */
record LocalBackups(Path folder) {
    static final String NEWEST = "newest";

    private static final String SCHEDULED = "trimtab-\\d{8}T\\d{6}Z(-[0-9a-f]{8})?\\.zip";
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'trimtab-'uuuuMMdd'T'HHmmss'Z.zip'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** A backup from further in the future was taken while a clock was wrong, and is not the newest. */
    private static final Duration SKEW_MAX = Duration.ofHours(1);

    static boolean isName(String name) {
        return name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,199}");
    }

    /** The name of the file that is wanted: {@link #NEWEST}, or a name. */
    Optional<String> find(String wanted) throws IOException {
        if (!wanted.equals(NEWEST)) {
            return Optional.of(wanted).filter(name -> isName(name) && Files.isRegularFile(folder.resolve(name)));
        }
        String limit = NAME.format(Instant.now().plus(SKEW_MAX));
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.matches(SCHEDULED) && name.compareTo(limit) <= 0)
                    .max(Comparator.naturalOrder());
        }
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
