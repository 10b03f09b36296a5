package dev.trimtab.store.raft;

import dev.trimtab.core.log.Append;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.engine.failure.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that a full disk damages nothing.
 *
 * <p>Where the disk is full, Atomix writes the beginning of an entry, takes it for the whole and goes on behind it. Nothing from there on can
 * be read again. So each file of the log gets all its blocks when it is new, and changes are refused while there is little room for them.
 * Thread-safe.
 */
final class DiskSpace {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);
    private static final Pattern NAME = Pattern.compile(Pattern.quote(RaftNode.GROUP) + "-([0-9]+)\\.log");
    private static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private final Path folder;
    private final long needed;
    /** What the log itself needs. The room between the two is the reserve. */
    private final long neededByLog;
    /** The archive stops earlier, so that it never stops the changes. */
    private final long neededByArchive;
    /** Number of the newest file that has its blocks. */
    private long reserved;

    /** @param folder of the log */
    DiskSpace(Path folder, RaftSettings.Bounds bounds) {
        this.folder = folder;
        // Atomix begins a file only if there is room for three; what is committed is written a second time, as history.
        this.neededByLog = 3L * bounds.segmentBytesMax();
        this.needed = neededByLog + bounds.transactionBytesMax();
        this.neededByArchive = needed + 2L * bounds.segmentBytesMax();
    }

    /**
     * Reserves the blocks of the log as it is; called before anything is written to it.
     *
     * @throws StartException when there is no room
     */
    synchronized void begin() {
        long newest = newest();
        reserved = newest - 1;
        reserve();
        if (reserved < newest) {
            throw full();
        }
    }

    private long newest() {
        try (var files = Files.list(folder)) {
            return files.map(file -> NAME.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .mapToLong(name -> Long.parseLong(name.group(1)))
                    .max()
                    .orElse(1);
        } catch (IOException e) {
            throw new StartException("the log in " + folder + " cannot be read: " + e.getMessage(), e);
        }
    }

    StartException full() {
        if (!Files.isDirectory(folder)) { // it has no usable space either
            return new StartException("the folder " + folder + " was deleted while the server ran");
        }
        return new StartException("the disk of " + folder + " is full: make room for " + (needed >> 20)
                + " MiB, and start the server again");
    }

    /** Reserves the blocks of a file that the log has begun; costs next to nothing if it has begun none. */
    synchronized void reserve() {
        Path next = folder.resolve(RaftNode.GROUP + "-" + (reserved + 1) + ".log");
        if (next.toFile().exists()) {
            boolean isReserved = FileBlocks.reserve(next);
            if (!isReserved && !isShort()) {
                LOG.atWarn()
                        .addKeyValue("file", next)
                        .log("this system cannot reserve room for the log; do not let its disk fill up");
            }
            reserved += isReserved || !isShort() ? 1 : 0;
        }
    }

    boolean isShort() {
        return folder.toFile().getUsableSpace() < needed;
    }

    /** @throws dev.trimtab.engine.failure.FailureException with {@code Unavailable} when the disk is nearly full */
    void requireRoom() {
        if (isShort()) {
            String what = Files.isDirectory(folder) ? "disk space on the server" : "the server's data folder";
            throw new Failure.Unavailable(what, RETRY_AFTER).asException();
        }
    }

    void requireRoomForArchive() {
        if (folder.toFile().getUsableSpace() < neededByArchive) {
            throw new Failure.Unavailable("disk space for the archive", RETRY_AFTER).asException();
        }
    }

    /** A size that cannot be read sets no limit. */
    long diskBytes() {
        long size = folder.toFile().getTotalSpace();
        return size == 0 ? Long.MAX_VALUE : size;
    }

    /** Like {@link #requireRoom}, unless the batch may use the reserve and fits into it. */
    void requireRoomFor(List<Append> batch) {
        if (!batch.stream().allMatch(Append::mayUseReserve)
                || folder.toFile().getUsableSpace() < neededByLog + StoreOperation.encodeBatch(batch).length) {
            requireRoom();
        }
    }
}
