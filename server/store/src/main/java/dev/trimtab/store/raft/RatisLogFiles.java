package dev.trimtab.store.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.ProtoUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and repairs the files of Ratis while it does not run.
 *
 * <p>A file has a header, then entries, then zeros. An entry is its length as a varint, its bytes, and the CRC-32C of both.
 */
final class RatisLogFiles {
    private static final Logger LOG = LoggerFactory.getLogger(RatisLogFiles.class);
    private static final Pattern NAME = Pattern.compile("log_(?:(\\d{1,18})-\\d{1,18}|inprogress_(\\d{1,18}))");
    private static final int HEADER_BYTES = "RaftLog1".length();

    private final NavigableMap<Long, Path> files = new TreeMap<>();
    private final Path vote;

    /** Takes entries in their order. */
    @FunctionalInterface
    interface Entries {
        void accept(LogEntryProto entry) throws IOException;
    }

    /** Where an entry's bytes are in a file; its checksum follows them. */
    private record Span(int start, int end) {
        int next() {
            return end + Integer.BYTES;
        }
    }

    RatisLogFiles(Membership membership, DataFolder data) throws IOException {
        Path current = membership.folder(data).resolve("current");
        this.vote = current.resolve("raft-meta");
        for (Path file : DurableFiles.list(current)) {
            Matcher name = NAME.matcher(file.getFileName().toString());
            if (name.matches()) {
                files.put(Long.parseLong(name.group(1) == null ? name.group(2) : name.group(1)), file);
            }
        }
    }

    /** The index at which each file begins. Ratis may run. */
    NavigableSet<Long> firstIndexes() {
        return files.navigableKeySet();
    }

    /**
     * Cuts off a last entry that a crash has torn. Ratis would refuse to start, or with another policy drop whole entries too (RATIS-1879). It
     * was not forced, so it was not acknowledged.
     *
     * @throws IOException if a whole entry follows a damaged one
     */
    void cutTornEntry() throws IOException {
        if (files.isEmpty()
                || !files.lastEntry().getValue().getFileName().toString().contains("inprogress")) {
            return;
        }
        Path file = files.lastEntry().getValue();
        byte[] bytes = Files.readAllBytes(file);
        int end = read(bytes, _ -> {});
        int written = bytes.length;
        while (written > end && bytes[written - 1] == 0) {
            written--;
        }
        if (written <= end) {
            return;
        }
        for (int at = end + 1; at < written; at++) {
            if (entryAt(bytes, at).isPresent()) {
                throw new IOException("the file " + file + " is damaged at byte " + end);
            }
        }
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(end).force(true);
        }
        LOG.atWarn()
                .addKeyValue("file", file)
                .addKeyValue("bytes", written - end)
                .log("a torn last entry was cut off");
    }

    /**
     * Replaces the term and vote that Ratis loses when it writes them to a full disk: it puts an empty file in the place of the old one.
     *
     * <p>A member may always move to a higher term and vote for itself, as a candidate does. No term is as high as the time in
     * milliseconds, since elections take longer, so it cannot vote twice in one.
     */
    void replaceLostVote(String member) throws IOException {
        if (Files.exists(vote) && Files.size(vote) == 0) {
            long term = System.currentTimeMillis();
            DurableFiles.replace(
                    vote, ("term=" + term + "\nvotedFor=" + member + "\n").getBytes(StandardCharsets.UTF_8));
            LOG.atWarn()
                    .addKeyValue("term", term)
                    .log("a full disk has destroyed the member's term; it goes on in a higher one");
        }
    }

    /** The members as Ratis has last written them down; empty if it has not. */
    List<RaftPeer> lastKnownPeers() throws IOException {
        Path file = vote.resolveSibling("raft-meta.conf");
        try {
            return ProtoUtils.toRaftPeers(LogEntryProto.parseFrom(Files.readAllBytes(file))
                    .getConfigurationEntry()
                    .getPeersList());
        } catch (NoSuchFileException | InvalidProtocolBufferException _) { // Ratis also starts without it
            return List.of();
        }
    }

    /**
     * Deletes the files that the log does not continue. A crash during the installation of a snapshot leaves them, and Ratis takes no gap.
     *
     * @param snapshot index of the newest one; it has all their entries
     */
    void deleteReplacedBy(long snapshot) throws IOException {
        long first = Long.MAX_VALUE;
        for (var file : files.descendingMap().entrySet()) {
            long next = nextAfter(file.getKey(), file.getValue());
            if (first == Long.MAX_VALUE ? next <= snapshot : next != first) {
                break;
            }
            first = file.getKey();
        }
        if (first == Long.MAX_VALUE || first <= snapshot + 1) {
            for (Path file : files.headMap(first).values()) {
                Files.delete(file);
            }
            files.headMap(first).clear();
        }
    }

    private static long nextAfter(long first, Path file) throws IOException {
        String name = file.getFileName().toString();
        if (name.contains("-")) {
            return Long.parseLong(name.substring(name.indexOf('-') + 1)) + 1;
        }
        var next = new AtomicLong(first);
        read(Files.readAllBytes(file), _ -> next.incrementAndGet());
        return next.get();
    }

    /** Gives every entry after {@code index}, committed or not. */
    void forEachAfter(long index, Entries entries) throws IOException {
        var next = new AtomicLong(index + 1);
        for (Path file : files.values()) {
            read(Files.readAllBytes(file), entry -> {
                if (entry.getIndex() > next.get()) {
                    throw new IOException("the log has no entry " + next.get());
                }
                if (next.compareAndSet(entry.getIndex(), entry.getIndex() + 1)) {
                    entries.accept(entry);
                }
            });
        }
    }

    /** Returns where the last whole entry ends. */
    private static int read(byte[] bytes, Entries entries) throws IOException {
        int end = HEADER_BYTES;
        for (Optional<Span> next = entryAt(bytes, end); next.isPresent(); next = entryAt(bytes, end)) {
            Span span = next.get();
            entries.accept(LogEntryProto.parseFrom(ByteBuffer.wrap(bytes, span.start(), span.end() - span.start())));
            end = span.next();
        }
        return end;
    }

    private static Optional<Span> entryAt(byte[] bytes, int at) {
        if (at >= bytes.length) {
            return Optional.empty();
        }
        var in = CodedInputStream.newInstance(bytes, at, bytes.length - at);
        int length;
        try {
            length = in.readRawVarint32();
        } catch (IOException _) {
            return Optional.empty();
        }
        int start = at + in.getTotalBytesRead();
        if (length <= 0
                || length > RatisOptions.ENTRY_BYTES_MAX.getSizeInt()
                || start + length + Integer.BYTES > bytes.length) {
            return Optional.empty();
        }
        var crc = new CRC32C();
        crc.update(bytes, at, start + length - at);
        return Optional.of(new Span(start, start + length))
                .filter(span -> ByteBuffer.wrap(bytes).getInt(span.end()) == (int) crc.getValue());
    }
}
