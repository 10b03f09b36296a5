package dev.trimtab.store.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder of scheduled backups. A file's name says when it was taken, and of which store; files with other names are never touched. */
public final class BackupFolder {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("trimtab-(\\d{8}T\\d{6}Z)(-[0-9a-f]{8})?\\.zip");
    private static final String UNFINISHED = ".unfinished";

    private final Path folder;

    /** A backup that was written to its end. */
    public record Saved(Path file, Instant time) {}

    public BackupFolder(Path folder) {
        this.folder = folder.toAbsolutePath();
    }

    /** Those of all stores, the oldest first. */
    public List<Saved> list() throws IOException {
        return files().stream()
                .flatMap(file -> timeOf(file.getFileName().toString()).map(time -> new Saved(file, time)).stream())
                .sorted(Comparator.comparing(Saved::time))
                .toList();
    }

    /** The same for one store. */
    List<Saved> list(String store) throws IOException {
        return list().stream()
                .filter(one -> one.file().endsWith(name(store, one.time())))
                .toList();
    }

    private static String name(String store, Instant time) {
        return "trimtab-" + TIME.format(time) + "-" + store + ".zip";
    }

    /** The file gets its name when the disk has all of it. */
    Saved save(String store, Backups.Backup backup, Instant time) throws IOException {
        deleteUnfinished();
        Path file = folder.resolve(name(store, time));
        Path draft = folder.resolve(name(store, time) + UNFINISHED);
        try {
            try (var channel = FileChannel.open(draft, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
                backup.writeTo(new BufferedOutputStream(Channels.newOutputStream(channel)));
            }
            force(draft);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            force(folder);
        } finally {
            Files.deleteIfExists(draft);
        }
        return new Saved(file, time);
    }

    /** Deletes a store's oldest until {@code keep} are left. The one just taken stays, even if a wrong clock has dated others after it. */
    void prune(String store, Saved taken, int keep) throws IOException {
        List<Saved> others = list(store).stream()
                .filter(one -> !one.file().equals(taken.file()))
                .toList();
        for (Saved old : others.subList(0, Math.max(0, others.size() - (keep - 1)))) {
            Files.deleteIfExists(old.file());
        }
    }

    /** A server that is killed in the middle of a backup leaves one. */
    private void deleteUnfinished() throws IOException {
        for (Path file : files()) {
            String name = file.getFileName().toString();
            if (name.endsWith(UNFINISHED)
                    && timeOf(name.substring(0, name.length() - UNFINISHED.length()))
                            .isPresent()) {
                Files.deleteIfExists(file);
            }
        }
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(folder))) {
            return files.toList();
        }
    }

    private static Optional<Instant> timeOf(String name) {
        Matcher parts = NAME.matcher(name);
        try {
            return parts.matches() ? Optional.of(TIME.parse(parts.group(1), Instant::from)) : Optional.empty();
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static void force(Path path) throws IOException {
        try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
