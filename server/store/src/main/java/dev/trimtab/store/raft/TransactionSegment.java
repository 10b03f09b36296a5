package dev.trimtab.store.raft;

import static java.util.Objects.requireNonNull;

import com.google.common.io.ByteStreams;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.LoggedTransaction;
import dev.trimtab.core.log.StoreFormat;
import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.Keyring;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.zip.CRC32;

/**
 * One file of transactions without a gap, each as its length, its CRC-32 and its encrypted bytes.
 *
 * <p>Where in the file they are is found out when one is first asked for, and kept for one place in each {@value #BLOCK_BYTES} bytes.
 * Thread-safe; whoever writes the file waits for no reader.
 */
final class TransactionSegment {
    private static final String PURPOSE = "transaction";
    private static final int BLOCK_BYTES = 32 * 1024;
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private final long first;
    private final Path file;
    private final Keyring key;
    private final TreeMap<Long, Long> blocks = new TreeMap<>();
    private long nextIndex;
    private long nextOffset;

    /** The key that all of it was found to have. */
    private volatile String keyId = "";

    /** @param first index of the transaction that the file begins with */
    TransactionSegment(long first, Path file, Keyring key) {
        this.first = first;
        this.file = file;
        this.key = key;
        this.nextIndex = first;
    }

    Path file() {
        return file;
    }

    /** Writes one transaction as it is read here, and tells how many bytes it took. */
    long write(LoggedTransaction logged, DataOutputStream out) throws IOException {
        return write(
                key.encrypt(PURPOSE, StoreOperation.bytes(bytes -> {
                    StoreFormat.writeLogged(logged, bytes);
                    bytes.write(logged.transaction().payload());
                })),
                out);
    }

    private static int crc(byte[] bytes) {
        var crc = new CRC32();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private static long write(byte[] encrypted, DataOutputStream out) throws IOException {
        out.writeInt(encrypted.length);
        out.writeInt(crc(encrypted));
        out.write(encrypted);
        return HEADER_BYTES + (long) encrypted.length;
    }

    /**
     * Transactions in their order.
     *
     * @param to the last one wanted; the file must have it
     * @param bytesMax after which no further one is read
     */
    List<LoggedTransaction> read(long from, long to, long bytesMax) throws IOException {
        var block = blockOf(to, from);
        try (var in = open(block.offset())) {
            for (long skipped = block.index(); skipped < from; skipped++) {
                in.skipNBytes(Integer.BYTES + (long) in.readInt());
            }
            List<LoggedTransaction> found = new ArrayList<>();
            long bytes = 0;
            for (long index = from; index <= to && bytes < bytesMax; index++) {
                byte[] transaction = readChecked(in, index);
                bytes += transaction.length;
                found.add(logged(transaction));
            }
            return found;
        }
    }

    /**
     * Writes a copy of the file in which some transactions are replaced, and forces it.
     *
     * @param last the last transaction that is looked at; the file must have it
     * @param change gives what takes the place of a transaction; empty to keep it
     * @return whether any was replaced
     */
    boolean copyTo(
            Path copy,
            long last,
            LongPredicate isLookedAt,
            Function<CommittedTransaction, Optional<CommittedTransaction>> change)
            throws IOException {
        boolean isChanged = false;
        try (var in = open(0);
                var stream = new FileOutputStream(copy.toFile());
                var out = new DataOutputStream(new BufferedOutputStream(stream, BLOCK_BYTES))) {
            for (long index = first; index <= last; index++) {
                if (isLookedAt.test(index)) {
                    LoggedTransaction logged = logged(readChecked(in, index));
                    Optional<CommittedTransaction> changed = change.apply(logged.transaction());
                    isChanged |= changed.isPresent();
                    write(new LoggedTransaction(changed.orElse(logged.transaction()), logged.earlier()), out);
                } else {
                    int length = in.readInt();
                    out.writeInt(length);
                    ByteStreams.copy(ByteStreams.limit(in, Integer.BYTES + (long) length), out);
                }
            }
            in.transferTo(out);
            out.flush();
            stream.getFD().sync();
        }
        return isChanged;
    }

    boolean isKnownToHave(DataKey active) {
        return keyId.equals(active.id());
    }

    void noteKey(DataKey active) {
        keyId = active.id();
    }

    /**
     * Writes a copy of the file with the active key, and forces it if it differs. A transaction with a wrong checksum is copied as it is.
     *
     * @param last the file must have it
     * @return whether the copy differs
     */
    boolean reencryptTo(Path copy, long last, DataKey active) throws IOException {
        boolean differs = endOf(last) != Files.size(file);
        try (var in = open(0);
                var stream = new FileOutputStream(copy.toFile());
                var out = new DataOutputStream(new BufferedOutputStream(stream, BLOCK_BYTES))) {
            for (long index = first; index <= last; index++) {
                int length = in.readInt();
                int expected = in.readInt();
                byte[] encrypted = in.readNBytes(length);
                if (active.isNamedBy(encrypted) || crc(encrypted) != expected) {
                    out.writeInt(length);
                    out.writeInt(expected);
                    out.write(encrypted);
                } else {
                    write(active.encrypt(PURPOSE, key.decrypt(PURPOSE, encrypted)), out);
                    differs = true;
                }
            }
            out.flush();
            if (differs) {
                stream.getFD().sync();
            }
        }
        return differs;
    }

    private static LoggedTransaction logged(byte[] bytes) throws IOException {
        return StoreFormat.readLogged(new DataInputStream(new ByteArrayInputStream(bytes)));
    }

    /** The transaction {@code index} with those just before it that cost next to nothing to read along. */
    List<LoggedTransaction> readUpTo(long index) throws IOException {
        return read(blockOf(index, index).index(), index, Long.MAX_VALUE);
    }

    /** All of its transactions before the first that a crash has torn. */
    List<CommittedTransaction> readWhatIsWhole() throws IOException {
        List<CommittedTransaction> found = new ArrayList<>();
        try (var in = open(0)) {
            while (true) {
                try {
                    found.add(logged(readChecked(in, first + found.size())).transaction());
                } catch (IOException _) {
                    return found;
                }
            }
        }
    }

    /** Where in the file the transaction {@code index} ends. */
    long endOf(long index) throws IOException {
        return index < first ? 0 : new TransactionSegment(first, file, key).scan(index);
    }

    private record Block(long index, long offset) {}

    private synchronized Block blockOf(long last, long index) throws IOException {
        scan(last);
        var block = requireNonNull(blocks.floorEntry(index));
        return new Block(block.getKey(), block.getValue());
    }

    private synchronized long scan(long last) throws IOException {
        if (nextIndex > last) {
            return nextOffset;
        }
        long size = Files.size(file);
        try (var in = open(nextOffset)) {
            while (nextIndex <= last) {
                if (size - nextOffset < HEADER_BYTES) {
                    throw damaged("it ends before transaction " + nextIndex);
                }
                int length = in.readInt();
                long end = nextOffset + HEADER_BYTES + length;
                if (length <= 0 || end > size) {
                    throw damaged("transaction " + nextIndex + " at byte " + nextOffset + " has a wrong length");
                }
                in.skipNBytes(Integer.BYTES + (long) length);
                if (blocks.isEmpty()
                        || nextOffset - requireNonNull(blocks.lastEntry()).getValue() >= BLOCK_BYTES) {
                    blocks.put(nextIndex, nextOffset);
                }
                nextOffset = end;
                nextIndex++;
            }
        }
        return nextOffset;
    }

    private byte[] readChecked(DataInputStream in, long index) throws IOException {
        try {
            int length = in.readInt();
            int expected = in.readInt();
            byte[] transaction = in.readNBytes(length);
            if (transaction.length == length && crc(transaction) == expected) {
                return key.decrypt(PURPOSE, transaction);
            }
        } catch (EOFException | IllegalArgumentException _) {
            // The same as a wrong checksum.
        }
        throw damaged("transaction " + index + " does not have its checksum");
    }

    private IOException damaged(String how) {
        return new IOException("the file " + file + " is damaged: " + how);
    }

    /** A stream of its own for each reader: a thread that is interrupted closes nobody else's. */
    @SuppressWarnings("resource") // closed with the stream around it
    private DataInputStream open(long offset) throws IOException {
        var in = new FileInputStream(file.toFile());
        try {
            in.skipNBytes(offset);
        } catch (IOException e) {
            in.close();
            throw e;
        }
        return new DataInputStream(new BufferedInputStream(in, BLOCK_BYTES));
    }
}
