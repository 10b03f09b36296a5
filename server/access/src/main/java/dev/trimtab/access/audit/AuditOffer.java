package dev.trimtab.access.audit;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The files of events that one node has for the others to copy. Nodes of two releases exchange these records, so fields are only added.
 *
 * @param leading whether more events of its last term will come
 * @param logs its own, and then its copies
 */
public record AuditOffer(boolean leading, List<Log> logs) {
    /** Most bytes of one {@link Piece}. */
    static final int PIECE_BYTES_MAX = 1 << 20;

    /** The newest file, and the one that may just have been finished. */
    private static final int RECENT_FILES = 2;

    public AuditOffer {
        logs = List.copyOf(logs);
    }

    /** One node's log, with the fields of {@link NodeLog.Reach}, and its files, the newest first. */
    public record Log(String id, String node, long term, long millis, List<File> files) {
        public Log {
            files = List.copyOf(files);
        }

        NodeLog.Reach reach() {
            return new NodeLog.Reach(node, term, millis);
        }
    }

    /**
     * One file of events.
     *
     * @param first the number of its first event
     * @param modified in milliseconds since 1970
     */
    public record File(long first, long bytes, long modified) {}

    /** Some bytes of a file. */
    @SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
    public record Piece(byte[] bytes) {}

    /** A byte range: from {@code offset} on, at most {@value #PIECE_BYTES_MAX}. */
    public record Place(String log, long first, long offset) {
        /** Reads them from the folder of an audit log. */
        public Piece read(Path audit) throws IOException {
            NodeLog own = NodeLog.own(audit);
            Path file = (log.equals(own.id()) ? own : NodeLog.copy(audit, log)).file(first);
            try (var in = new RandomAccessFile(file.toFile(), "r")) {
                in.seek(offset);
                byte[] bytes = new byte[Math.clamp(in.length() - offset, 0, PIECE_BYTES_MAX)];
                in.readFully(bytes);
                return new Piece(bytes);
            }
        }
    }

    /**
     * Lists the files of an audit log's folder.
     *
     * @param node the name of this node
     * @param isRecent whether only the newest files of its own log are wanted
     */
    public static AuditOffer of(Path audit, String node, boolean isRecent, Instant now) throws IOException {
        NodeLog own = NodeLog.own(audit);
        var term = new LastTerm(audit);
        boolean leading = term.isGoingOn();
        List<Log> logs = new ArrayList<>();
        logs.add(log(own, term.reach(node, now), isRecent ? RECENT_FILES : Integer.MAX_VALUE));
        if (!isRecent) {
            logs.addAll(copies(audit));
        }
        return new AuditOffer(leading, logs);
    }

    static List<Log> copies(Path audit) throws IOException {
        List<Log> logs = new ArrayList<>();
        for (NodeLog copy : NodeLog.copies(audit)) {
            logs.add(log(copy, copy.reach(), Integer.MAX_VALUE));
        }
        return logs;
    }

    /** @param reach read before the files are, which then have at least as much */
    private static Log log(NodeLog log, NodeLog.Reach reach, int filesMax) throws IOException {
        List<File> files = new ArrayList<>();
        for (Path file : log.files().stream().limit(filesMax).toList()) {
            try {
                var about = Files.readAttributes(file, BasicFileAttributes.class);
                files.add(new File(
                        AuditFiles.first(file),
                        about.size(),
                        about.lastModifiedTime().toMillis()));
            } catch (NoSuchFileException _) {
                // It has just been deleted for its age.
            }
        }
        return new Log(log.id(), reach.node(), reach.term(), reach.millis(), files);
    }
}
