package dev.trimtab.access.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.ByteStreams;
import dev.trimtab.core.log.backup.BackupPart;
import dev.trimtab.core.log.backup.BackupWriter;
import dev.trimtab.core.log.encryption.Keyring;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The audit log in a backup: this node's log and its copies of the others', compressed and encrypted. On the restored server all of them are copies. */
public final class AuditBackup implements BackupPart {
    private static final String PURPOSE = "audit backup";
    private static final int BUFFER_BYTES = 64 << 10;

    /** The id of the log; then the first event and the time of a file, unless it is the log's reach. */
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{32})(?:\\.(\\d{1,19})\\.(\\d{1,18}))?\\.packed");

    private final AuditLog audit;
    private final Keyring key;

    /** It comes after the store among the parts of a backup, so that it has the events of its transactions. */
    public AuditBackup(AuditLog audit, Keyring key) {
        this.audit = audit;
        this.key = key;
    }

    /** Holds nothing back: a file that is deleted meanwhile was too old. */
    @Override
    public Kept keep() {
        return out -> {
            List<AuditOffer.Log> logs = audit.offer().logs();
            for (AuditOffer.Log log : logs) {
                Path folder = audit.folder();
                write(log, log.equals(logs.getFirst()) ? NodeLog.own(folder) : NodeLog.copy(folder, log.id()), out);
            }
        };
    }

    private void write(AuditOffer.Log log, NodeLog files, BackupWriter out) throws IOException {
        out.add(
                "audit/" + log.id() + ".packed",
                key.encrypt(PURPOSE, log.reach().text().getBytes(UTF_8)));
        for (AuditOffer.File file : log.files()) {
            try (InputStream in = Files.newInputStream(files.file(file.first()))) {
                var packed = new ByteArrayOutputStream();
                try (var zip = new GZIPOutputStream(packed, BUFFER_BYTES)) {
                    ByteStreams.limit(in, file.bytes()).transferTo(zip);
                }
                String name = log.id() + "." + file.first() + "." + Math.max(0, file.modified()) + ".packed";
                out.add("audit/" + name, key.encrypt(PURPOSE, packed.toByteArray()));
            } catch (NoSuchFileException _) {
                // It has just been deleted for its age.
            }
        }
    }

    /** Makes copies of what a restore has put into the folder of an audit log. After a crash it goes on with the rest. */
    public static void unpack(Path folder, Keyring key) throws IOException {
        if (Files.notExists(folder)) {
            return;
        }
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.sorted().toList(); // the events of a log come before its reach
        }
        for (Path file : files) {
            Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                unpack(name, key.decrypt(PURPOSE, Files.readAllBytes(file)), folder);
                Files.delete(file);
            }
        }
    }

    private static void unpack(Matcher name, byte[] content, Path folder) throws IOException {
        NodeLog copy = NodeLog.copy(folder, name.group(1));
        if (name.group(2) == null) {
            copy.reach(NodeLog.Reach.parse(new String(content, UTF_8)));
            return;
        }
        Path part = folder.resolve("unpacking");
        try (var in = new GZIPInputStream(new ByteArrayInputStream(content), BUFFER_BYTES);
                var out = new FileOutputStream(part.toFile())) {
            in.transferTo(out);
            out.getFD().sync();
        }
        Files.setLastModifiedTime(part, FileTime.fromMillis(Long.parseLong(name.group(3))));
        Files.createDirectories(copy.folder());
        Files.move(part, copy.file(Long.parseLong(name.group(2))), StandardCopyOption.ATOMIC_MOVE);
    }
}
