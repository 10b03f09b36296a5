package dev.trimtab.app.start;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A small file with secrets: only its owner may read it (mode 600), and a reader sees all of it or nothing. */
record PrivateFile(Path path) {
    private static final Logger log = LoggerFactory.getLogger(PrivateFile.class);
    private static final Set<PosixFilePermission> MODE = PosixFilePermissions.fromString("rw-------");
    private static final boolean POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    /** The content; empty when there is no such file. A mode wider than 600 is narrowed: a volume's mount may have set it. */
    Optional<byte[]> read() throws IOException {
        if (Files.notExists(path)) {
            return Optional.empty();
        }
        if (POSIX && !MODE.containsAll(Files.getPosixFilePermissions(path))) {
            narrow();
        }
        return Optional.of(Files.readAllBytes(path));
    }

    /** A Kubernetes secret is read-only, belongs to root, and is read through its group. */
    private void narrow() throws IOException {
        try {
            Files.setPosixFilePermissions(path, MODE);
            log.atWarn()
                    .addKeyValue("file", path)
                    .log("file with secrets could be read by others, its mode is now 600");
        } catch (FileSystemException _) {
            if (Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ)) {
                log.atWarn()
                        .addKeyValue("file", path)
                        .log("file with secrets can be read by everybody, and its mode cannot be changed");
            }
        }
    }

    /** Makes the file in one step, and returns when the disk has it. Fails if it exists. */
    void create(byte[] content) throws IOException {
        Path folder = path.toAbsolutePath().getParent();
        if (folder == null) {
            throw new IOException(path + " is no file");
        }
        Files.createDirectories(folder);
        Path draft = Files.createTempFile(folder, path.getFileName() + ".", ".tmp", attributes());
        try {
            try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                var bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(true);
            }
            Files.move(draft, path);
        } finally {
            Files.deleteIfExists(draft);
        }
        if (POSIX) {
            try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    private static FileAttribute<?>[] attributes() {
        return POSIX ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(MODE)} : new FileAttribute<?>[0];
    }
}
