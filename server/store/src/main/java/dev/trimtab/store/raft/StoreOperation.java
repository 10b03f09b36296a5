package dev.trimtab.store.raft;

import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.Erasure;
import dev.trimtab.core.log.StoreFormat;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.encryption.WrappedKeyring;
import dev.trimtab.model.Revision;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What one entry of the log asks of the state machine.
 *
 * <p>Written as a version, a kind, and the kind's fields. The version changes when an older server could not apply the entry.
 */
sealed interface StoreOperation {
    /** First byte of every operation and of every answer. */
    int VERSION = 4;

    /** Commits a batch that fits into one entry, as {@link #encodeBatch} wrote it. */
    @SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
    record Commit(byte[] batch) implements StoreOperation {}

    /**
     * Keeps a part of a batch that does not fit into one entry.
     *
     * @param offset where the part belongs; 0 begins a new batch and drops what the same proposer staged before
     */
    @SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
    record Stage(int offset, byte[] part) implements StoreOperation {}

    /**
     * Commits the batch whose parts were staged, with its last part; all or nothing of it is in the log.
     *
     * @param length of the whole batch, with this part
     */
    @SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
    record CommitStaged(int length, byte[] part) implements StoreOperation {}

    /** Notes what backends answered. */
    record Note(List<TargetResult> results) implements StoreOperation {}

    /** Gives the next term of a lease, which is at least {@code lowest}. */
    record Acquire(String lease, String holder, long lowest) implements StoreOperation {}

    /** Notes what backends may hold. The entry has no count, since before cluster version 3 it had one backend. */
    record Hold(Map<BackendId, Set<Revision>> held) implements StoreOperation {}

    /**
     * Takes secrets out of transactions.
     *
     * @param indexes those that have them, as far as the proposer keeps transactions
     * @param first the oldest that the proposer keeps; all before it are looked at
     */
    record Erase(Erasure erasure, List<Long> indexes, long first) implements StoreOperation {}

    /** A later version of the keyring. Since cluster version 4. */
    record Keys(WrappedKeyring keyring) implements StoreOperation {}

    /** Changes nothing. It fills a file of the log, so that the file can be deleted. Since cluster version 4. */
    record Filler(int bytes) implements StoreOperation {}

    default byte[] encode() {
        return bytes(out -> {
            out.writeByte(VERSION);
            switch (this) {
                case Commit(var batch) -> {
                    out.writeByte(1);
                    out.write(batch);
                }
                case Stage(int offset, byte[] part) -> {
                    out.writeByte(2);
                    out.writeInt(offset);
                    out.write(part);
                }
                case CommitStaged(int length, byte[] part) -> {
                    out.writeByte(3);
                    out.writeInt(length);
                    out.write(part);
                }
                case Note(var results) -> {
                    out.writeByte(4);
                    StoreFormat.writeList(results, out, StoreFormat::writeResult);
                }
                case Acquire(String lease, String holder, long lowest) -> {
                    out.writeByte(8);
                    out.writeUTF(lease);
                    out.writeUTF(holder);
                    out.writeLong(lowest);
                }
                case Hold(var held) -> {
                    out.writeByte(6);
                    for (var one : held.entrySet()) {
                        out.writeUTF(one.getKey().toString());
                        StoreFormat.writeHeld(one.getValue(), out);
                    }
                }
                case Erase(Erasure erasure, var indexes, long first) -> {
                    out.writeByte(9);
                    erasure.writeTo(out);
                    StoreFormat.writeList(indexes, out, (index, to) -> to.writeLong(index));
                    out.writeLong(first);
                }
                case Keys(var keyring) -> {
                    out.writeByte(10);
                    out.write(keyring.encode());
                }
                case Filler(int bytes) -> {
                    out.writeByte(11);
                    out.write(new byte[bytes - 2]);
                }
            }
        });
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws UncheckedIOException when the entry is of a newer version, or damaged
     */
    static StoreOperation decode(byte[] entry) {
        return read(entry, in -> {
            readVersion(in);
            int kind = in.readByte();
            return switch (kind) {
                case 1 -> new Commit(in.readAllBytes());
                case 2 -> new Stage(in.readInt(), in.readAllBytes());
                case 3 -> new CommitStaged(in.readInt(), in.readAllBytes());
                case 4 -> new Note(StoreFormat.readList(in, StoreFormat::readResult));
                case 5 -> new Acquire(in.readUTF(), in.readUTF(), 1); // of format 2
                case 6 -> readHold(in);
                case 8 -> new Acquire(in.readUTF(), in.readUTF(), in.readLong());
                case 9 -> new Erase(Erasure.readFrom(in), StoreFormat.readList(in, DataInput::readLong), in.readLong());
                case 10 -> new Keys(WrappedKeyring.decode(in.readAllBytes()));
                case 11 -> new Filler(entry.length);
                default -> throw new IOException("operation of unknown kind " + kind);
            };
        });
    }

    private static Hold readHold(DataInputStream in) throws IOException {
        Map<BackendId, Set<Revision>> held = new HashMap<>();
        do {
            held.put(BackendId.parse(in.readUTF()), StoreFormat.readHeld(in));
        } while (in.available() > 0);
        return new Hold(held);
    }

    static byte[] encodeBatch(List<Append> batch) {
        return bytes(out -> StoreFormat.writeList(batch, out, StoreFormat::writeAppend));
    }

    /** Reads what {@link #encodeBatch} wrote. */
    static List<Append> decodeBatch(byte[] batch) {
        return read(batch, StoreOperation::readBatch);
    }

    private static List<Append> readBatch(DataInputStream in) throws IOException {
        return StoreFormat.readList(in, StoreFormat::readAppend);
    }

    static void readVersion(DataInputStream in) throws IOException {
        int version = in.readByte();
        if (version != VERSION) {
            throw new IOException("entry of version " + version + ", this server reads version " + VERSION);
        }
    }

    /** Writes fields. */
    @FunctionalInterface
    interface Fields {
        void write(DataOutputStream out) throws IOException;
    }

    /** Reads fields. */
    @FunctionalInterface
    interface Parser<T> {
        T read(DataInputStream in) throws IOException;
    }

    static byte[] bytes(Fields fields) {
        var bytes = new ByteArrayOutputStream(512);
        try {
            fields.write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // a text too long for its field; memory itself does not fail
        }
        return bytes.toByteArray();
    }

    static <T> T read(byte[] bytes, Parser<T> parser) {
        try {
            return parser.read(new DataInputStream(new ByteArrayInputStream(bytes)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
