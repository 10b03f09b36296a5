package dev.trimtab.core.log.checkpoint;

import dev.trimtab.core.log.Base;
import dev.trimtab.core.log.StoreFormat;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32;

/** A checkpoint with the file of each configuration, as one file has it: a checksum, then the fields. */
record Manifest(Checkpoint checkpoint, Map<SavedTarget, TreeFile> files) {
    private static final int VERSION = 1;

    byte[] encode() throws IOException {
        var fields = new ByteArrayOutputStream();
        var out = new DataOutputStream(fields);
        out.writeInt(VERSION);
        out.writeLong(checkpoint.transaction());
        StoreFormat.writeId(checkpoint.id(), out);
        StoreFormat.writeList(checkpoint.targets(), out, this::write);
        StoreFormat.writeList(List.copyOf(checkpoint.held().entrySet()), out, (held, to) -> {
            to.writeUTF(held.getKey().value());
            StoreFormat.writeHeld(held.getValue(), to);
        });
        StoreFormat.writeList(checkpoint.earlier(), out, this::write);
        StoreFormat.writeBases(checkpoint.removed(), out);
        StoreFormat.writeList(checkpoint.keys(), out, (key, to) -> {
            to.writeUTF(key.principal());
            to.writeUTF(key.text());
            to.writeUTF(key.digest());
            to.writeLong(key.transaction());
        });
        out.writeLong(checkpoint.erasure());
        var file = new ByteArrayOutputStream();
        new DataOutputStream(file).writeLong(crc(fields.toByteArray()));
        fields.writeTo(file);
        return file.toByteArray();
    }

    private void write(SavedTarget saved, DataOutput out) throws IOException {
        out.writeUTF(saved.target().value());
        out.writeUTF(saved.model().name());
        out.writeUTF(saved.model().version());
        StoreFormat.writeBases(Map.of(saved.target(), saved.base()), out);
        out.writeLong(saved.transaction());
        Instant time = saved.time();
        out.writeLong(time.getEpochSecond());
        out.writeInt(time.getNano());
        TreeFile file = Objects.requireNonNull(files.get(saved));
        out.writeUTF(file.name());
        out.writeLong(file.crc());
    }

    /** @throws IOException if the bytes are not what {@link #encode} gave, or of another version */
    static Manifest decode(byte[] bytes) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(bytes));
        long expected = in.readLong();
        in.mark(0);
        if (crc(in.readAllBytes()) != expected) {
            throw new IOException("its checksum is wrong");
        }
        in.reset();
        int version = in.readInt();
        if (version != VERSION) {
            throw new IOException("it is of version " + version + ", this server reads " + VERSION);
        }
        Map<SavedTarget, TreeFile> files = new HashMap<>();
        var checkpoint = new Checkpoint(
                in.readLong(),
                StoreFormat.readId(in),
                StoreFormat.readList(in, from -> read(from, files)),
                readHeld(in),
                StoreFormat.readList(in, from -> read(from, files)),
                StoreFormat.readBases(in),
                StoreFormat.readList(
                        in, from -> new UsedKey(from.readUTF(), from.readUTF(), from.readUTF(), from.readLong())),
                in.available() > 0 ? in.readLong() : 0); // format 3 ends before it
        return new Manifest(checkpoint, files);
    }

    private static Map<TargetId, Set<Revision>> readHeld(DataInput in) throws IOException {
        Map<TargetId, Set<Revision>> held = new HashMap<>();
        StoreFormat.readList(in, from -> Map.entry(new TargetId(from.readUTF()), StoreFormat.readHeld(from)))
                .forEach(one -> held.put(one.getKey(), one.getValue()));
        return held;
    }

    private static SavedTarget read(DataInput in, Map<SavedTarget, TreeFile> files) throws IOException {
        var target = new TargetId(in.readUTF());
        var model = new ModelId(in.readUTF(), in.readUTF());
        Base base = Objects.requireNonNull(StoreFormat.readBases(in).get(target));
        var saved =
                new SavedTarget(target, model, base, in.readLong(), Instant.ofEpochSecond(in.readLong(), in.readInt()));
        files.put(saved, new TreeFile(in.readUTF(), in.readLong()));
        return saved;
    }

    private static long crc(byte[] bytes) {
        var crc = new CRC32();
        crc.update(bytes);
        return crc.getValue();
    }
}
