package dev.trimtab.core.log.archive;

import dev.trimtab.core.log.StoreFormat;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The summaries and the bodies of {@linkplain ArchiveEntry entries}. */
final class VersionCodec {
    private VersionCodec() {}

    interface Fields {
        void write(DataOutput out) throws IOException;
    }

    interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    static byte[] summary(DeviceVersion.Content content) {
        return packed(out -> writeSummary(content, out));
    }

    static byte[] body(DeviceVersion.Configuration configuration) {
        return written(UnaryOperator.identity(), out -> {
            writeText(configuration.json(), out);
            StoreFormat.writeList(configuration.skipped(), out, (node, to) -> {
                writeText(node.path().toString(), to);
                writeText(node.rule(), to);
            });
        });
    }

    private static void writeSummary(DeviceVersion.Content content, DataOutput out) throws IOException {
        Instant previous = content.previous();
        out.writeLong(previous == null ? 0 : previous.toEpochMilli());
        writeText(content.model().name(), out);
        writeText(content.model().version(), out);
        out.writeLong(content.revision().value());
        out.writeBoolean(content.isObserved());
        StoreFormat.writeList(content.ownEdits(), out, VersionCodec::writeEdit);
        StoreFormat.writeList(content.deviceEdits(), out, VersionCodec::writeEdit);
        StoreFormat.writeList(content.authors(), out, (author, to) -> {
            writeText(author.user(), to);
            writeText(author.source(), to);
        });
        out.writeBoolean(content.hasOtherAuthors());
        writeText(content.login(), out);
        StoreFormat.writeList(content.announced(), out, (time, to) -> to.writeLong(time.toEpochMilli()));
    }

    static DeviceVersion decode(ArchiveEntry entry) {
        byte[] summary = unpacked(entry.summary(), DataInputStream::readAllBytes);
        return read(new ByteArrayInputStream(summary), in -> {
            long previous = in.readLong();
            return new DeviceVersion(
                    entry.index(),
                    entry.series().target(),
                    entry.time(),
                    previous == 0 ? DeviceVersion.Kind.FIRST : DeviceVersion.Kind.CHANGED,
                    previous == 0 ? null : Instant.ofEpochMilli(previous),
                    entry.transaction(),
                    new ModelId(readText(in), readText(in)),
                    new Revision(in.readLong()),
                    in.readBoolean(),
                    StoreFormat.readList(in, VersionCodec::readEdit),
                    StoreFormat.readList(in, VersionCodec::readEdit),
                    StoreFormat.readList(in, from -> new DeviceVersion.Author(readText(from), readText(from))),
                    in.readBoolean(),
                    entry.isDoubted(),
                    in.available() == 0 ? "" : readText(in), // a summary of format 1 ends here
                    in.available() == 0
                            ? List.of()
                            : StoreFormat.readList(in, from -> Instant.ofEpochMilli(from.readLong())));
        });
    }

    static DeviceVersion.Configuration configuration(byte[] body) {
        return read(
                new ByteArrayInputStream(body),
                in -> new DeviceVersion.Configuration(
                        readText(in),
                        StoreFormat.readList(
                                in, from -> new DeviceVersion.Skipped(Path.parse(readText(from)), readText(from)))));
    }

    private static void writeEdit(Edit edit, DataOutput out) throws IOException {
        writeText(edit.path().toString(), out);
        writeText(edit instanceof Edit.Put put ? put.json() : "", out);
        writeText(Objects.requireNonNullElse(edit.before(), ""), out);
    }

    private static Edit readEdit(DataInput in) throws IOException {
        Path path = Path.parse(readText(in));
        String after = readText(in);
        String before = readText(in);
        return after.isEmpty()
                ? new Edit.Delete(path, before)
                : new Edit.Put(path, after, before.isEmpty() ? null : before);
    }

    private static void writeText(String text, DataOutput out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String readText(DataInput in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    static byte[] packed(Fields fields) {
        return written(bytes -> new BufferedOutputStream(new DeflaterOutputStream(bytes)), fields);
    }

    static <T> T unpacked(byte[] bytes, Reader<T> reader) {
        return read(new BufferedInputStream(new InflaterInputStream(new ByteArrayInputStream(bytes)), 1024), reader);
    }

    private static byte[] written(UnaryOperator<OutputStream> filter, Fields fields) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(filter.apply(bytes))) {
            fields.write(out);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    private static <T> T read(InputStream bytes, Reader<T> reader) {
        try (var in = new DataInputStream(bytes)) {
            return reader.read(in);
        } catch (IOException e) {
            throw new UncheckedIOException("an entry of the archive cannot be read", e);
        }
    }
}
