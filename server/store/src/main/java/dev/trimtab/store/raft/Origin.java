package dev.trimtab.store.raft;

import com.google.common.primitives.Longs;
import dev.trimtab.core.log.LoggedTransaction;
import dev.trimtab.core.log.StoreState;
import dev.trimtab.core.log.encryption.Keyring;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * The state before the first entry of the log: empty, or that of a backup, in a file of the data folder.
 *
 * <p>It says nothing any more once there is a snapshot.
 */
record Origin(Path file, Keyring key) {
    static final String NAME = "origin";

    /** The file's content for a state. */
    static byte[] encode(StoreState state, Keyring key) throws IOException {
        var bytes = new ByteArrayOutputStream();
        state.writeTo(new DataOutputStream(bytes));
        var content = new ByteArrayOutputStream();
        byte[] encrypted = key.encrypt(NAME, bytes.toByteArray());
        new DataOutputStream(content).writeLong(crc(encrypted));
        content.write(encrypted);
        return content.toByteArray();
    }

    /** @param log takes each transaction that is committed from now on */
    StoreState read(Consumer<LoggedTransaction> log) throws IOException {
        if (Files.notExists(file) || Files.size(file) == Long.BYTES) {
            return new StoreState(log);
        }
        var in = new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file)));
        long expected = in.readLong();
        byte[] bytes = in.readAllBytes();
        if (crc(bytes) != expected) {
            throw new IOException("the file " + file + " is damaged");
        }
        byte[] plain = key.decrypt(NAME, bytes);
        return StoreState.readFrom(new DataInputStream(new ByteArrayInputStream(plain)), log);
    }

    /** Skips the numbers that the server of the backup may have given out since. There must be no log yet. */
    void jump() throws IOException {
        StoreState state = read(_ -> {});
        state.jump(Instant.now(), new SecureRandom());
        DurableFiles.replace(file, encode(state, key));
    }

    /** Keeps only the checksum. There must be a snapshot. */
    void forget() throws IOException {
        if (Files.exists(file) && Files.size(file) > Long.BYTES) {
            DurableFiles.replace(file, Longs.toByteArray(checksum()));
        }
    }

    /** Tells it from other ones; 0 for the empty state. */
    long checksum() throws IOException {
        if (Files.notExists(file)) {
            return 0;
        }
        try (var in = new DataInputStream(Files.newInputStream(file))) {
            return in.readLong();
        }
    }

    private static long crc(byte[] bytes) {
        var crc = new CRC32();
        crc.update(bytes);
        return crc.getValue();
    }
}
