package dev.trimtab.store.raft;

import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.version.Versions;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The folder of one node, held by one process at a time.
 *
 * <p>{@code LOCK} is locked while the store is open; {@code FORMAT} says how the rest is written; {@code raft/} is Atomix's; {@code
 * transactions/} has what was committed; {@code origin} is there if the log goes on from a backup.
 */
final class DataFolder implements AutoCloseable {
    /** What this version writes. */
    private static final String FORMAT = "trimtab-store " + Versions.DATA_FORMAT;
    /** Read as they are. Opening one changes the mark, so that its own release does not misread what is added. */
    private static final List<String> EARLIER_FORMATS =
            List.of("trimtab-store 2", "trimtab-store 3", "trimtab-store 4");

    static final String FORMAT_FILE = "FORMAT";
    static final String TRANSACTIONS = "transactions";

    private final Path folder;
    private final FileChannel lock;
    private final DataKey key;

    private DataFolder(Path folder, FileChannel lock, DataKey key) {
        this.folder = folder;
        this.key = key;
        this.lock = lock;
    }

    /**
     * Makes the folder where it is missing, locks it and looks at its format.
     *
     * @throws StartException when that does not go; nothing in the folder was changed then
     */
    static DataFolder open(Path folder, DataKey key) {
        try {
            Files.createDirectories(folder);
            if (!Files.isWritable(folder)) {
                throw new AccessDeniedException(folder.toString());
            }
            var data = new DataFolder(folder, lock(folder), key);
            try {
                data.checkFormat();
                Files.createDirectories(data.raft());
                data.finishRestore();
                return data;
            } catch (IOException | RuntimeException e) {
                data.close();
                throw e;
            }
        } catch (IOException e) {
            throw new StartException("the data folder " + folder + " cannot be written: " + reason(e), e);
        }
    }

    /** The one line of {@link #FORMAT_FILE}; it tells the key, too. */
    static String format(DataKey key) {
        return FORMAT + " " + key.id();
    }

    /** Where Atomix keeps log, snapshots and vote. */
    Path raft() {
        return folder.resolve("raft");
    }

    /** Where a member of a cluster keeps its name, and Ratis its log, snapshots and vote. */
    Path cluster() {
        return folder.resolve("cluster");
    }

    DataKey key() {
        return key;
    }

    Path checkpoints() {
        return folder.resolve("checkpoints");
    }

    /** Whether it has the log of a single node, or a restored backup. */
    boolean hasSingleNodeData() throws IOException {
        return !isEmpty(raft()) || Files.exists(origin().file());
    }

    Path transactions() {
        return folder.resolve(TRANSACTIONS);
    }

    Origin origin() {
        return new Origin(folder.resolve(Origin.NAME), key);
    }

    static FileChannel lock(Path folder) throws IOException {
        FileChannel channel =
                FileChannel.open(folder.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        @Nullable FileLock lock = null;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException _) {
            // Another store of this very process has it: the same answer as for another process.
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        if (lock == null) {
            throw new StartException("the data folder " + folder
                    + " is in use by another server: stop that one, or choose another folder");
        }
        return channel;
    }

    private void checkFormat() throws IOException {
        if (Files.exists(folder.resolve(BackupFile.UNFINISHED))) {
            throw new StartException("in the data folder " + folder
                    + " the restoring of a backup was interrupted: empty the folder and restore it again");
        }
        Path file = folder.resolve(FORMAT_FILE);
        if (Files.exists(file)) {
            String found = Files.readString(file).strip();
            if (EARLIER_FORMATS.stream().anyMatch(earlier -> found.equals(earlier + " " + key.id()))) {
                writeFormat(folder, format(key));
                return;
            }
            if (!found.startsWith(FORMAT + " ")
                    && EARLIER_FORMATS.stream().noneMatch(earlier -> found.startsWith(earlier + " "))) {
                throw new StartException("the data folder " + folder + " is of format '" + found
                        + "', this version reads '" + FORMAT + "': start the version that wrote it");
            }
            if (!found.equals(format(key))) {
                throw new StartException(
                        "the data folder " + folder + " is encrypted with another key than the one that"
                                + " the setting data-key names: put the key file of this folder there");
            }
            return;
        }
        if (Files.isDirectory(raft()) && !isEmpty(raft())) {
            throw new StartException("the data folder " + folder + " has a log but no file FORMAT: it is not complete");
        }
        writeFormat(folder, format(key));
    }

    /** At the first start, and not when the backup is unpacked, so that each copy of a restored folder gets numbers of its own. */
    private void finishRestore() throws IOException {
        Path mark = folder.resolve(BackupFile.MARK);
        if (Files.exists(mark)) {
            if (isEmpty(raft()) && Files.notExists(cluster())) { // otherwise an earlier release has gone on from it
                origin().jump();
            }
            Files.delete(mark);
            DurableFiles.force(folder);
        }
    }

    /** Replaces the file {@link #FORMAT_FILE} of a folder atomically. */
    static void writeFormat(Path folder, String format) throws IOException {
        DurableFiles.replace(folder.resolve(FORMAT_FILE), (format + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    private static boolean isEmpty(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.findAny().isEmpty();
        }
    }

    private static String reason(IOException e) {
        return e instanceof AccessDeniedException ? "permission denied" : String.valueOf(e.getMessage());
    }

    @Override
    public void close() {
        try {
            lock.close();
        } catch (IOException _) {
            // The process's end gives the lock back as well.
        }
    }
}
