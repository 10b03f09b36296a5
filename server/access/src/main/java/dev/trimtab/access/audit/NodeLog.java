package dev.trimtab.access.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one node's events: this node's own in {@code audit/}, or a copy of another's in {@code audit/copies/ID/}.
 *
 * @param id made with the folder, so a node that is emptied or restored begins another log
 */
record NodeLog(String id, Path folder) {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");
    private static final Pattern REACH = Pattern.compile("(\\d{18}) (\\d{18}) (.*)\n");
    private static final String REACH_FILE = "reach";
    private static final String COPIES = "copies";

    /**
     * The point up to which a copy is complete.
     *
     * @param node whose events they are
     * @param term it has all events of that node's terms as the leader, up to this one
     * @param millis and all events up to this time, since 1970
     */
    record Reach(String node, long term, long millis) {
        static final Reach NONE = new Reach("", 0, 0);

        String text() {
            return "%018d %018d %s\n".formatted(term, millis, node);
        }

        static Reach parse(String text) {
            Matcher parts = REACH.matcher(text);
            return parts.lookingAt()
                    ? new Reach(parts.group(3), Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)))
                    : NONE;
        }
    }

    /** This node's log in the folder of the audit log, which is made if there is none. */
    static synchronized NodeLog own(Path audit) throws IOException {
        Path file = Files.createDirectories(audit).resolve("id");
        if (!ID.matcher(read(file)).matches()) {
            replace(file, newId());
        }
        return new NodeLog(read(file), audit);
    }

    static String newId() {
        return UUID.randomUUID().toString().replace("-", "");
    }

    /** The folder for the copy of another node's log. */
    static NodeLog copy(Path audit, String id) {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("the id of an audit log has 32 hexadecimal digits");
        }
        return new NodeLog(id, audit.resolve(COPIES).resolve(id));
    }

    static List<NodeLog> copies(Path audit) throws IOException {
        try (Stream<Path> all = Files.list(audit.resolve(COPIES))) {
            return all.map(folder -> String.valueOf(folder.getFileName()))
                    .filter(ID.asMatchPredicate())
                    .sorted()
                    .map(id -> copy(audit, id))
                    .toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    /** The files of events, the newest first. */
    List<Path> files() throws IOException {
        try {
            return AuditFiles.newestFirst(folder);
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    Path file(long first) {
        return AuditFiles.file(folder, first);
    }

    /** Of a copy. */
    Reach reach() throws IOException {
        return Reach.parse(read(folder.resolve(REACH_FILE)));
    }

    /** Notes that a copy reaches at least so far. The file is overwritten in place, which costs no write to the disk each time. */
    void reach(Reach more) throws IOException {
        Reach known = reach();
        var both = new Reach(more.node(), Math.max(known.term(), more.term()), Math.max(known.millis(), more.millis()));
        if (!both.equals(known)) {
            Path file = Files.createDirectories(folder).resolve(REACH_FILE);
            Files.writeString(file, both.text(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
    }

    /** Deletes a copy that has no events left. */
    void delete() throws IOException {
        Files.deleteIfExists(folder.resolve(REACH_FILE));
        Files.deleteIfExists(folder);
    }

    /** The text of a small file; empty if there is none. */
    static String read(Path file) throws IOException {
        try {
            return new String(Files.readAllBytes(file), UTF_8);
        } catch (NoSuchFileException _) {
            return "";
        }
    }

    /** Replaces a small file atomically. */
    static void replace(Path file, String text) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".new");
        try (var out = new FileOutputStream(next.toFile())) {
            out.write(text.getBytes(UTF_8));
            out.getFD().sync();
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
