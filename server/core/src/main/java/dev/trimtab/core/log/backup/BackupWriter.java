package dev.trimtab.core.log.backup;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the files of a backup one after the other, as a ZIP file. Not thread-safe. */
public final class BackupWriter {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final ZipOutputStream zip;

    /** @param keyId of the key that opens it */
    public BackupWriter(OutputStream out, String keyId) throws IOException {
        zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.NO_COMPRESSION); // nothing that is encrypted becomes shorter
        add(BackupFile.MARK, BackupFile.mark(keyId));
    }

    /**
     * Adds a file.
     *
     * @param name relative to the data folder
     */
    public void add(String name, byte[] content) throws IOException {
        add(name, new ByteArrayInputStream(content), content.length);
    }

    /** Adds the first {@code length} bytes of a file, to which more may be appended meanwhile. */
    public void add(String name, Path file, long length) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES)) {
            add(name, in, length);
        }
    }

    /** Adds the first {@code length} bytes of a stream, and leaves it open. */
    public void add(String name, InputStream in, long length) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        byte[] buffer = new byte[BUFFER_BYTES];
        for (long left = length; left > 0; ) {
            int read = in.read(buffer, 0, (int) Math.min(left, buffer.length));
            if (read < 0) {
                throw new EOFException(name + " is " + left + " bytes shorter than it was");
            }
            zip.write(buffer, 0, read);
            left -= read;
        }
        zip.closeEntry();
    }

    /** Writes what makes the file whole. */
    public void finish() throws IOException {
        zip.finish();
        zip.flush();
    }
}
