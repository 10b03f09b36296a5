package dev.trimtab.store.raft;

import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.KeyWrapper;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.log.encryption.WrappedKeyring;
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
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The folder of one node, held by one process at a time.
 *
 * <p>{@code LOCK} is locked while the store is open; {@code FORMAT} says how the rest is written; {@code keyring} has the data keys; {@code raft/} is Atomix's; {@code
 * transactions/} has what was committed; {@code archive/} has the versions of devices; {@code origin} is there if the log goes on from a backup.
 */
final class DataFolder implements AutoCloseable {
    /** What this version writes. */
    static final String FORMAT = "trimtab-store " + Versions.DATA_FORMAT;
    /**
     * Opening one of these changes only the mark. Format 6 would misread undos, imports and the pauses of a restore. Format 7 would deliver
     * effects that lack consent, and let the accounts of a restore sign in. Format 8 could not read the differences in the archive.
     */
    private static final List<String> FORMATS_WITH_KEYRING =
            List.of("trimtab-store 6", "trimtab-store 7", "trimtab-store 8");
    /** Each is followed by the id of the key file's key, which encrypts the data itself. Opening one makes a keyring with that key, and changes the mark. */
    private static final List<String> EARLIER_FORMATS =
            List.of("trimtab-store 2", "trimtab-store 3", "trimtab-store 4", "trimtab-store 5");

    private static final String LOCK = "LOCK";
    static final String FORMAT_FILE = "FORMAT";
    static final String TRANSACTIONS = "transactions";
    static final String ARCHIVE = "archive";

    private final Path folder;
    private final FileChannel lock;
    private final Keyring keyring;

    private DataFolder(Path folder, FileChannel lock, KeyWrapper key) throws IOException {
        this.folder = folder;
        this.lock = lock;
        this.keyring = openKeyring(key);
        if (!Membership.isIn(this)) {
            keyring.switchToOfferedKey();
        }
        Files.createDirectories(raft());
        finishRestore();
    }

    /**
     * Makes the folder where it is missing, locks it and looks at its format.
     *
     * @throws StartException when that does not go; nothing in the folder was changed then
     */
    static DataFolder open(Path folder, KeyWrapper key) {
        try {
            Files.createDirectories(folder);
            if (!Files.isWritable(folder)) {
                throw new AccessDeniedException(folder.toString());
            }
            FileChannel lock = lock(folder);
            try {
                return new DataFolder(folder, lock, key);
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw new StartException("the data folder " + folder + " cannot be written: " + reason(e), e);
        }
    }

    /** Where Atomix keeps log, snapshots and vote. */
    Path raft() {
        return folder.resolve("raft");
    }

    /** Where a member of a cluster keeps its name, and Ratis its log, snapshots and vote. */
    Path cluster() {
        return folder.resolve("cluster");
    }

    Keyring keyring() {
        return keyring;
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

    Path archive() {
        return folder.resolve(ARCHIVE);
    }

    Origin origin() {
        return new Origin(folder.resolve(Origin.NAME), keyring);
    }

    static FileChannel lock(Path folder) throws IOException {
        FileChannel channel =
                FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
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

    private Keyring openKeyring(KeyWrapper key) throws IOException {
        if (Files.exists(folder.resolve(BackupFile.UNFINISHED))) {
            throw new StartException("in the data folder " + folder
                    + " the restoring of a backup was interrupted: empty the folder and restore it again");
        }
        Path file = folder.resolve(FORMAT_FILE);
        if (Files.notExists(file)) {
            if (Files.isDirectory(raft()) && !isEmpty(raft())) {
                throw new StartException(
                        "the data folder " + folder + " has a log but no file FORMAT: it is not complete");
            }
            return beginKeyring(DataKey.random(), Instant.now(), key);
        }
        String found = Files.readString(file).strip();
        if (found.equals(FORMAT)) {
            return readKeyring(key);
        }
        if (FORMATS_WITH_KEYRING.contains(found)) {
            return upgrade(key);
        }
        int space = found.lastIndexOf(' ');
        if (!EARLIER_FORMATS.contains(found.substring(0, Math.max(0, space)))) {
            throw new StartException("the data folder " + folder + " is of format '" + found + "', this version reads '"
                    + FORMAT + "': start the version that wrote it");
        }
        String id = found.substring(space + 1);
        Instant firstStart = Files.getLastModifiedTime(folder.resolve(LOCK)).toInstant();
        return beginKeyring(key.formerDataKey(id).orElseThrow(() -> otherKey(id)), firstStart, key);
    }

    /** One that is there is never replaced, whatever the file {@link #FORMAT_FILE} says. */
    private Keyring beginKeyring(DataKey first, Instant created, KeyWrapper key) throws IOException {
        if (Files.notExists(folder.resolve(WrappedKeyring.FILE))) {
            save(Keyring.of(first, created, key, this::save).wrapped());
        }
        return upgrade(key);
    }

    /** Marks the folder with the present format, once its keyring has opened. */
    private Keyring upgrade(KeyWrapper key) throws IOException {
        Keyring opened = readKeyring(key);
        writeFormat(folder, FORMAT);
        return opened;
    }

    private Keyring readKeyring(KeyWrapper key) {
        Path file = folder.resolve(WrappedKeyring.FILE);
        try {
            var saved = WrappedKeyring.decode(Files.readAllBytes(file));
            if (!key.ids().contains(saved.wrapper())) {
                throw otherKey(saved.wrapper());
            }
            return Keyring.open(saved, key, this::save);
        } catch (IOException e) {
            throw new StartException(
                    "the file " + file + " is missing or damaged, or cannot be written: restore a backup if it is lost",
                    e);
        }
    }

    private StartException otherKey(String needed) {
        return new StartException("the data folder " + folder + " is encrypted with another key than the one that"
                + " the setting data-key names: put the key file of this folder there, which has key " + needed);
    }

    private void save(WrappedKeyring changed) throws IOException {
        DurableFiles.replace(folder.resolve(WrappedKeyring.FILE), changed.encode());
    }

    /** At the first start, and not when the backup is unpacked, so that each copy of a restored folder gets numbers and a data key of its own. */
    private void finishRestore() throws IOException {
        Path mark = folder.resolve(BackupFile.MARK);
        if (Files.exists(mark)) {
            if (isEmpty(raft()) && Files.notExists(cluster())) { // otherwise an earlier release has gone on from it
                takeNewDataKey();
                origin().jump();
            }
            Files.delete(mark);
            DurableFiles.force(folder);
        }
    }

    /** The backup's data key may have been stolen or retired since. */
    private void takeNewDataKey() throws IOException {
        if (keyring.entries().size() < Keyring.KEYS_MAX) {
            keyring.adopt(keyring.withNewKey(Instant.now(), List.of()));
        } else {
            LoggerFactory.getLogger(DataFolder.class)
                    .atWarn()
                    .log(
                            "the backup's keyring has no room for a new data key: run 'trimtab keys rotate data' when the older keys are retired");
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
