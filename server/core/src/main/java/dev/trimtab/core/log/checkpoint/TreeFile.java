package dev.trimtab.core.log.checkpoint;

import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import java.io.BufferedInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;

/** A file with one target's configuration, as RFC 7951 and RFC 7952 have it. */
record TreeFile(String name, long crc) {
    private static final String PURPOSE = "configuration";
    private static final int BUFFER_BYTES = 64 * 1024;

    /** Writes a file of a new name, which does not tell whose configuration it is, and returns when it is on the disk. */
    static TreeFile write(Path folder, DataKey key, TargetSnapshot snapshot) throws IOException {
        String name = UUID.randomUUID() + ".tree";
        var crc = new CRC32();
        try (var file = new FileOutputStream(folder.resolve(name).toFile());
                var out = key.encrypting(PURPOSE, new CheckedOutputStream(file, crc))) {
            JsonWriter.write(
                    Instance.root(snapshot.model()),
                    snapshot.read(YangInstanceIdentifier.of()).orElseThrow(),
                    out,
                    JsonWriter.Options.STRICT.withAnnotations(),
                    Visibility.ALL,
                    Existence.UNCONDITIONAL);
            out.finish();
            file.getFD().sync();
        }
        return new TreeFile(name, crc.getValue());
    }

    InputStream open(Path folder, Keyring key) throws IOException {
        return key.decrypting(
                PURPOSE, new BufferedInputStream(Files.newInputStream(folder.resolve(name)), BUFFER_BYTES));
    }

    boolean isWhole(Path folder) throws IOException {
        try (var in = new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(folder.resolve(name)), BUFFER_BYTES), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue() == crc;
        } catch (NoSuchFileException _) {
            return false;
        }
    }
}
