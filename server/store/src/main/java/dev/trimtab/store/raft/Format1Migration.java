package dev.trimtab.store.raft;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.StoreState;
import dev.trimtab.core.log.encryption.KeyWrapper;
import dev.trimtab.core.log.encryption.WrappedKeyring;
import dev.trimtab.core.runtime.StartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Migrates a data folder of format 1 in place, so that the folder may be a mount point.
 *
 * <ol>
 *   <li>The new store is built in {@code migrating/}. The old files are only read; after a failure or a kill the old version still runs.
 *   <li>The file {@code FORMAT} is replaced by a mark that no server opens. This is the commit point.
 *   <li>The old files move to {@code format-1/}, the new ones take their place, and {@code FORMAT} names today's format. After a kill, the
 *       next start goes on with this step.
 * </ol>
 */
public final class Format1Migration {
    private static final String FORMAT_1 = "trimtab-store 1";
    private static final String BUILT = "trimtab-store 1, migrated but for the last step";
    private static final String KEPT = "format-1";
    private static final List<String> OLD_FILES = List.of("raft", "users.json", "token.key");
    private static final List<String> NEW_FILES =
            List.of("raft", DataFolder.TRANSACTIONS, Origin.NAME, WrappedKeyring.FILE);

    /** Format 1 replays its whole history. */
    private static final Duration REPLAY_TIMEOUT = Duration.ofHours(1);

    private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(1);

    private final Path folder;
    private final Path work;
    private final Path built;

    public Format1Migration(Path folder) {
        this.folder = folder;
        this.work = folder.resolve("migrating");
        this.built = work.resolve("data");
    }

    /** Whether the folder has format 1 and nothing of it is encrypted yet. */
    public boolean isFormat1() throws IOException {
        return format().equals(FORMAT_1);
    }

    /** Whether {@link #run} has work to do. */
    public boolean isNeeded() throws IOException {
        return isFormat1() || format().equals(BUILT);
    }

    /** The old files, until the operator deletes them. */
    public Optional<Path> kept() {
        return Optional.of(folder.resolve(KEPT)).filter(Files::isDirectory);
    }

    /**
     * Migrates the folder, or finishes a migration that was interrupted.
     *
     * @param complete adds to the new store what format 1 kept outside its log
     * @throws StartException in one sentence
     */
    public void run(KeyWrapper key, Consumer<ConfigStore> complete) throws IOException {
        try (var _ = DataFolder.lock(folder)) {
            if (isFormat1()) {
                build(key, complete);
                DataFolder.writeFormat(folder, BUILT);
            }
            if (format().equals(BUILT)) {
                replaceFiles();
            }
        }
    }

    private String format() throws IOException {
        Path file = folder.resolve(DataFolder.FORMAT_FILE);
        return Files.exists(file) ? Files.readString(file).strip() : "";
    }

    private void build(KeyWrapper key, Consumer<ConfigStore> complete) throws IOException {
        if (kept().isPresent()) {
            throw new StartException("the data folder " + folder + " has format 1 and a folder " + KEPT
                    + " of an earlier migration: move that one elsewhere");
        }
        delete(work);
        try {
            RaftSettings settings = RaftSettings.singleNode(built, key).withTimeouts(REPLAY_TIMEOUT, COMMIT_TIMEOUT);
            convertLog(settings);
            try (var store = RaftConfigStore.open(settings)) {
                complete.accept(store);
            }
            force(work);
        } catch (IOException | UncheckedIOException | StartException e) {
            delete(work);
            throw new StartException(
                    "the data folder " + folder + " has format 1 and cannot be migrated; it is unchanged: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Writes what a restored backup has: the transactions, and the state that they lead to. */
    private void convertLog(RaftSettings settings) throws IOException {
        Path copy = Files.createDirectories(work.resolve("raft"));
        try (var files = Files.list(folder.resolve("raft"))) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(file.getFileName()));
            }
        }
        try (var data = DataFolder.open(built, settings.key());
                var transactions = TransactionFiles.open(
                        data.transactions(), data.keyring(), settings.bounds().segmentBytesMax())) {
            StoreState state = Format1Log.replay(copy, settings, transactions::append);
            Files.write(built.resolve(Origin.NAME), Origin.encode(state, data.keyring()));
        }
        delete(copy);
    }

    /** Each move happens once, however often this is interrupted. */
    private void replaceFiles() throws IOException {
        Path kept = Files.createDirectories(folder.resolve(KEPT));
        if (Files.notExists(kept.resolve(DataFolder.FORMAT_FILE))) {
            moveAll(OLD_FILES, folder, kept);
            DataFolder.writeFormat(kept, FORMAT_1);
        }
        moveAll(NEW_FILES, built, folder);
        moveAll(List.of(DataFolder.FORMAT_FILE), built, folder);
        delete(work);
    }

    private static void moveAll(List<String> names, Path from, Path to) throws IOException {
        for (String name : names) {
            if (Files.exists(from.resolve(name))) {
                Files.move(from.resolve(name), to.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            }
        }
        forceOne(to);
        forceOne(from);
    }

    private static void force(Path tree) throws IOException {
        try (var files = Files.walk(tree)) {
            for (Path file : files.toList()) {
                forceOne(file);
            }
        }
    }

    private static void forceOne(Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            MoreFiles.deleteRecursively(tree, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
