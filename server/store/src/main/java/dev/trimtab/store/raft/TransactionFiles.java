package dev.trimtab.store.raft;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.LoggedTransaction;
import dev.trimtab.core.log.Numbering;
import dev.trimtab.core.log.TargetHistory;
import dev.trimtab.core.log.TransactionPart;
import dev.trimtab.core.log.backup.BackupWriter;
import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The committed transactions, in files of which each begins where the one before it ends. A jump of the numbers begins a new file.
 *
 * <p>The state machine appends to them as it applies the log. They are forced to the disk only before a snapshot is taken: after a crash
 * they are cut back to what the snapshot knows, and the log, which is forced for every commit, writes the rest again. See ADR 0018.
 * The entries of the archive are kept in the same way, in another folder.
 *
 * <p>One thread writes; any number reads, up to the index that the state has reached.
 */
final class TransactionFiles implements AutoCloseable {
    private static final Pattern NAME = Pattern.compile("([0-9]{1,19})\\.transactions");
    /** A file that is being rewritten. */
    private static final String COPY = "rewritten.part";

    private static final String REENCRYPTED = "reencrypted.part";
    private static final String THINNED = "thinned.part";

    /** A read ends after this many bytes. */
    private static final long ANSWER_BYTES_MAX = 4 * 1024 * 1024;

    /** The newest transactions are kept in memory too, for those who follow the log. */
    private static final long RECENT_BYTES_MAX = 4 * 1024 * 1024;

    private final Path folder;
    private final Keyring key;
    private final long segmentBytesMax;
    private long recentBytesMax = RECENT_BYTES_MAX;
    private final NavigableMap<Long, TransactionSegment> segments = new ConcurrentSkipListMap<>();
    private final NavigableMap<Long, CommittedTransaction> recent = new ConcurrentSkipListMap<>();

    private final LargeTransactions large;

    /** Readers hold it, so that no file is replaced between finding a place in it and opening it. */
    private final ReadWriteLock replacing = new ReentrantReadWriteLock();

    /** Held by the thread that writes, and for a moment by {@link #reencryptNext}. It comes after this object's own lock. */
    private final Object appending = new Object();

    /** The next transaction begins a new file. */
    private boolean isSealed;

    private long recentBytes;
    private int keepers;
    private final Set<Path> unforced = new HashSet<>();
    /** The last transaction of each state that a restart may begin with, by the place in the log where the state was saved. */
    private final NavigableMap<Long, Long> saved = new ConcurrentSkipListMap<>();

    private @Nullable DataOutputStream out;
    private long written;
    private long last;
    private volatile Numbering indexes = Numbering.WITHOUT_GAPS;

    private TransactionFiles(Path folder, Keyring key, long segmentBytesMax) {
        this.folder = folder;
        this.key = key;
        this.segmentBytesMax = segmentBytesMax;
        this.large = new LargeTransactions(folder, this::require);
    }

    /** @param segmentBytesMax after which a file is followed by the next one */
    static TransactionFiles open(Path folder, Keyring key, long segmentBytesMax) throws IOException {
        var opened = new TransactionFiles(folder, key, segmentBytesMax);
        opened.reopen();
        return opened;
    }

    /** Opens files that nobody follows, so that none of their entries stays on the heap. */
    static TransactionFiles openUncached(Path folder, Keyring key, long segmentBytesMax) throws IOException {
        TransactionFiles opened = open(folder, key, segmentBytesMax);
        opened.recentBytesMax = 0;
        return opened;
    }

    /** Reads anew which files there are, after a snapshot has replaced them. Nobody may read meanwhile. */
    synchronized void reopen() throws IOException {
        close();
        segments.clear();
        saved.clear();
        unforced.clear();
        Files.createDirectories(folder);
        Files.deleteIfExists(folder.resolve(COPY));
        Files.deleteIfExists(folder.resolve(REENCRYPTED));
        Files.deleteIfExists(folder.resolve(THINNED));
        try (var files = Files.list(folder)) {
            files.forEach(file -> {
                Matcher name = NAME.matcher(file.getFileName().toString());
                if (name.matches()) {
                    add(Long.parseLong(name.group(1)), file);
                }
            });
        }
    }

    /** Puts the files up to a transaction into another folder: hard links to those that are complete, and a copy of the one that may still grow. */
    synchronized void linkInto(Path other, long newest) throws IOException {
        Files.createDirectories(other);
        var kept = segments.headMap(newest, true);
        for (var segment : kept.entrySet()) {
            Path file = segment.getValue().file();
            Path link = other.resolve(file.getFileName());
            if (segment.getKey() < kept.lastKey()) {
                DurableFiles.link(link, file);
            } else {
                Files.copy(file, link);
            }
        }
    }

    private void add(long first, Path file) {
        segments.put(first, new TransactionSegment(first, file, key));
    }

    /**
     * What comes after the last transaction of a state will be appended again. The files stay as they are until then.
     *
     * @throws IOException when the files do not have that transaction whole
     */
    void goOnAfter(long index, Numbering numbering) throws IOException {
        close();
        indexes = numbering;
        if (index > 0) {
            segmentOf(index).read(index, index, Long.MAX_VALUE);
        }
        last = index;
        recent.clear();
        recentBytes = 0;
    }

    /**
     * Says that a restart may begin with the present state, and so with the last transaction in these files. On return the disk has all of
     * them.
     *
     * @param at place in the log
     */
    void relyOnLast(long at) throws IOException {
        force();
        saved.put(at, last);
    }

    /** The files that the next transaction will cut or delete, because they go beyond the last one. */
    List<Path> filesAfterLast() throws IOException {
        List<Path> files = new ArrayList<>();
        var newest = segments.floorEntry(last);
        if (newest != null
                && newest.getValue().endOf(last) < Files.size(newest.getValue().file())) {
            files.add(newest.getValue().file());
        }
        segments.tailMap(last, false).values().forEach(later -> files.add(later.file()));
        return files;
    }

    /** The oldest first. */
    List<TransactionSegment> segments() {
        return List.copyOf(segments.values());
    }

    /** Index of the oldest transaction in the files; 1 when there is none. */
    long firstIndex() {
        var oldest = segments.firstEntry();
        return oldest == null ? 1 : oldest.getKey();
    }

    /**
     * Deletes the files that have only transactions before {@code index}, the oldest first, and none that a restart needs.
     *
     * @param snapshot place in the log of the newest snapshot that is complete; 0 when there is none
     */
    synchronized void deleteBefore(long index, long snapshot) throws IOException {
        if (keepers > 0) {
            return;
        }
        var needed = saved.floorEntry(snapshot);
        long end = Math.min(index, needed == null ? 0 : needed.getValue());
        for (Long second = segments.higherKey(firstIndex());
                second != null && second <= end;
                second = segments.higherKey(second)) {
            var oldest = requireNonNull(segments.pollFirstEntry()); // first, so that nobody begins to read it
            try {
                Files.delete(oldest.getValue().file());
            } catch (IOException e) {
                segments.put(oldest.getKey(), oldest.getValue());
                throw e;
            }
            force(folder, StandardOpenOption.READ); // one by one: a crash must not leave a gap
        }
    }

    /** Deletes nothing until {@link #keepNoLonger} is called as often as this. */
    synchronized void keep() {
        keepers++;
    }

    synchronized void keepNoLonger() {
        keepers--;
    }

    /**
     * Writes the files into a backup; nothing may be deleted meanwhile.
     *
     * @param newest the last transaction that is to be in it
     * @param to folder in the backup
     */
    void write(long newest, String to, BackupWriter out) throws IOException {
        for (var segment : segments.headMap(newest, true).entrySet()) {
            Path file = segment.getValue().file();
            Long next = segments.higherKey(segment.getKey());
            boolean isWhole = next != null && next <= newest;
            long length;
            InputStream content;
            replacing.readLock().lock();
            try {
                length = isWhole ? Files.size(file) : segment.getValue().endOf(newest);
                content = Files.newInputStream(file);
            } finally {
                replacing.readLock().unlock();
            }
            try (content) {
                out.add(to + "/" + file.getFileName(), content, length);
            }
        }
    }

    /**
     * Replaces transactions; called by the thread that writes. Each file is replaced at once as a whole, and is on the disk on return.
     *
     * @param wanted those that are looked at
     * @param below all before this one are looked at too
     * @param change gives what takes the place of a transaction; empty to keep it
     */
    synchronized void rewrite(
            NavigableSet<Long> wanted,
            long below,
            Function<CommittedTransaction, Optional<CommittedTransaction>> change)
            throws IOException {
        closeOutput();
        Path copy = folder.resolve(COPY);
        for (long first : List.copyOf(segments.headMap(last, true).keySet())) {
            long end = lastOf(first);
            TransactionSegment segment = segmentOf(first);
            if ((first < below || !wanted.subSet(first, true, end, true).isEmpty())
                    && segment.copyTo(copy, end, index -> index < below || wanted.contains(index), change)) {
                replace(first, segment.file(), copy);
            }
        }
        Files.deleteIfExists(copy);
        force(folder, StandardOpenOption.READ);
    }

    private void replace(long first, Path file, Path copy) throws IOException {
        replacing.writeLock().lock();
        try {
            Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
            add(first, file);
            large.clear();
            recent.clear();
            recentBytes = 0;
        } finally {
            replacing.writeLock().unlock();
        }
    }

    /**
     * Encrypts the oldest file that may need it with the active key. For one thread, beside the one that writes: a file that changes meanwhile is
     * left for the next call.
     *
     * @return the share of the files that are known to have that key, in percent
     */
    int reencryptNext() throws IOException {
        DataKey active = key.active();
        for (var one : segments.entrySet()) {
            if (!one.getValue().isKnownToHave(active)) {
                var _ = copyAside(
                        one.getKey(),
                        folder.resolve(REENCRYPTED),
                        (segment, copy, end) -> segment.reencryptTo(copy, end, active),
                        segment -> segment.noteKey(active));
                break;
            }
        }
        List<TransactionSegment> all = List.copyOf(segments.values());
        return all.isEmpty()
                ? 100
                : (int) (100
                        * all.stream().filter(one -> one.isKnownToHave(active)).count()
                        / all.size());
    }

    /**
     * Replaces transactions, the oldest first. For one thread, beside the one that writes. It fails if a file changes meanwhile.
     *
     * @param wanted those that are looked at
     * @param change gives what takes the place of a transaction; empty to keep it
     */
    void rewriteAside(RangeSet<Long> wanted, Function<CommittedTransaction, Optional<CommittedTransaction>> change)
            throws IOException {
        for (long first : List.copyOf(segments.keySet())) {
            Long next = segments.higherKey(first);
            if (wanted.intersects(Range.closedOpen(first, next == null ? Long.MAX_VALUE : next))
                    && !copyAside(
                            first,
                            folder.resolve(THINNED),
                            (segment, copy, end) -> segment.copyTo(copy, end, wanted::contains, change),
                            _ -> {})) {
                throw new IOException("the file " + first + " in " + folder + " has changed while it was rewritten");
            }
        }
    }

    private interface Copier {
        /** Returns whether the copy differs. */
        boolean copy(TransactionSegment segment, Path copy, long end) throws IOException;
    }

    /** Replaces a file by a copy, and gives the result to {@code done}. Returns false if the file has changed meanwhile. */
    private boolean copyAside(long first, Path copy, Copier copier, Consumer<TransactionSegment> done)
            throws IOException {
        TransactionSegment segment;
        long end;
        synchronized (appending) {
            flush();
            segment = segments.get(first);
            isSealed |= segments.higherKey(first) == null;
            end = lastOf(first);
        }
        if (segment == null || end < first) {
            return true; // it is deleted, or it is from before a crash and the log writes it again
        }
        try {
            boolean differs = copier.copy(segment, copy, end);
            synchronized (this) {
                synchronized (appending) {
                    if (segments.get(first) != segment || lastOf(first) != end) {
                        return false;
                    }
                    if (differs) {
                        if (segments.higherKey(first) == null) {
                            closeOutput();
                        }
                        replace(first, segment.file(), copy);
                    }
                    done.accept(requireNonNull(segments.get(first)));
                }
                force(folder, StandardOpenOption.READ);
            }
            return true;
        } catch (IOException e) {
            if (segments.get(first) == segment) { // else it was deleted or replaced meanwhile
                throw e;
            }
            return false;
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    /** The last transaction of the file that begins with {@code first}. */
    private long lastOf(long first) {
        Long next = segments.higherKey(first);
        return next == null || next > last ? last : indexes.previous(next);
    }

    /** Appends the next transaction; readers find it after {@link #flush}. */
    void append(LoggedTransaction logged) {
        synchronized (appending) {
            write(logged);
        }
    }

    private void write(LoggedTransaction logged) {
        try {
            long index = logged.transaction().index();
            if (index != indexes.next(last)) {
                throw new IllegalStateException("transaction " + index + " does not follow " + last);
            }
            if (out == null) {
                cut(index);
            }
            if (written > 0 && (isSealed || written >= segmentBytesMax || index != last + 1)) {
                closeOutput();
                begin(index, 0);
            }
            isSealed = false;
            written += requireNonNull(segments.lastEntry()).getValue().write(logged, requireNonNull(out));
            last = index;
            remember(logged.transaction());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void remember(CommittedTransaction transaction) {
        recent.put(transaction.index(), transaction);
        recentBytes += bytes(transaction);
        while (recentBytes > recentBytesMax) {
            recentBytes -= bytes(requireNonNull(recent.pollFirstEntry()).getValue());
        }
    }

    /** About what it takes in memory. */
    private static long bytes(CommittedTransaction transaction) {
        return 500L + transaction.payload().length;
    }

    void flush() {
        try {
            synchronized (appending) {
                if (out != null) {
                    out.flush();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns when all that was appended is on the disk. */
    void force() throws IOException {
        synchronized (appending) {
            flush();
            for (Path file : unforced) {
                force(file, StandardOpenOption.WRITE);
            }
            if (!unforced.isEmpty()) {
                force(folder, StandardOpenOption.READ); // the names, too
            }
            unforced.clear();
            if (out != null) {
                unforced.add(requireNonNull(segments.lastEntry()).getValue().file()); // it goes on
            }
        }
    }

    private static void force(Path file, StandardOpenOption option) throws IOException {
        try (var channel = FileChannel.open(file, option)) {
            channel.force(true);
        }
    }

    /** Removes what lies after the last transaction and goes on there. */
    private void cut(long next) throws IOException {
        for (TransactionSegment later :
                List.copyOf(segments.tailMap(last, false).values())) {
            Files.delete(later.file());
        }
        segments.tailMap(last, false).clear();
        var newest = segments.lastEntry();
        if (newest == null) {
            begin(next, 0);
        } else {
            begin(newest.getKey(), newest.getValue().endOf(last));
        }
    }

    private void begin(long first, long size) throws IOException {
        Path file = folder.resolve(first + ".transactions");
        var stream = new FileOutputStream(file.toFile(), true);
        stream.getChannel().truncate(size);
        out = new DataOutputStream(new BufferedOutputStream(stream, 64 * 1024));
        written = size;
        unforced.add(file);
        TransactionSegment before = segments.get(first);
        add(first, file);
        if (size == 0 || (before != null && before.isKnownToHave(key.active()))) {
            requireNonNull(segments.get(first)).noteKey(key.active());
        }
    }

    /**
     * See {@link dev.trimtab.core.log.ConfigStore#read}.
     *
     * @param newest the last transaction there is
     */
    List<CommittedTransaction> read(long from, int max, long newest) {
        if (from < 1 || max < 1) {
            throw new IllegalArgumentException("from and max begin at 1, not " + from + " and " + max);
        }
        while (true) {
            if (from > newest) {
                return List.of();
            }
            long first = indexes.next(Math.max(from, firstIndex()) - 1);
            long end = Math.min(newest, indexes.plus(first, max - 1L));
            replacing.readLock().lock();
            try {
                List<CommittedTransaction> found = readRecent(first, end);
                return found.isEmpty() ? readFiles(first, end) : found;
            } catch (IOException e) {
                failUnlessDeleted(first, e);
            } finally {
                replacing.readLock().unlock();
            }
        }
    }

    /** A file may be deleted just when it is about to be read; whoever wants it finds out that it is no longer there. */
    private void failUnlessDeleted(long index, IOException e) {
        if (index >= firstIndex()) {
            throw new UncheckedIOException(e);
        }
    }

    private List<CommittedTransaction> readRecent(long from, long end) {
        List<CommittedTransaction> found = new ArrayList<>();
        for (var next = recent.get(from);
                next != null && next.index() <= end;
                next = recent.get(indexes.next(next.index()))) {
            found.add(next);
        }
        return found;
    }

    private List<CommittedTransaction> readFiles(long from, long end) throws IOException {
        List<CommittedTransaction> found = new ArrayList<>();
        long bytes = 0;
        for (long next = from;
                next <= end && bytes < ANSWER_BYTES_MAX;
                next = indexes.next(found.getLast().index())) {
            Long following = segments.higherKey(next);
            long to = following == null ? end : Math.min(end, indexes.previous(following));
            for (var logged : segmentOf(next).read(next, to, ANSWER_BYTES_MAX - bytes)) {
                found.add(logged.transaction());
                bytes += logged.transaction().payload().length;
            }
        }
        return found;
    }

    /**
     * See {@link dev.trimtab.core.log.ConfigStore#before}.
     *
     * @param newest transaction that changed {@code target}
     */
    List<CommittedTransaction> before(TargetId target, long newest, long index, int max) {
        replacing.readLock().lock();
        try {
            return TargetHistory.before(target, newest, index, max, new Backwards()::get);
        } finally {
            replacing.readLock().unlock();
        }
    }

    /** Returns one transaction with its ways back; null if it is deleted. */
    @Nullable LoggedTransaction logged(long index) {
        replacing.readLock().lock();
        try {
            return segmentOf(index).read(index, index, Long.MAX_VALUE).getFirst();
        } catch (IOException e) {
            failUnlessDeleted(index, e);
            return null;
        } finally {
            replacing.readLock().unlock();
        }
    }

    /** See {@link dev.trimtab.core.log.ConfigStore#partsBefore}. */
    List<TransactionPart> partsBefore(TargetId target, long newest, long index, int max) {
        replacing.readLock().lock();
        try {
            return large.before(target, firstIndex(), newest, index, max, new Backwards()::get);
        } finally {
            replacing.readLock().unlock();
        }
    }

    /** Reads a transaction that a reader has listed before, and that retention may have deleted since. */
    private CommittedTransaction require(long index) {
        return (index < firstIndex() ? List.<CommittedTransaction>of() : read(index, 1, index))
                .stream()
                        .filter(found -> found.index() == index)
                        .findFirst()
                        .orElseThrow(() ->
                                new Failure.NotFound("transaction " + index + " is no longer kept").asException());
    }

    private TransactionSegment segmentOf(long index) throws IOException {
        var segment = segments.floorEntry(index);
        if (segment == null) {
            throw new IOException("the folder " + folder + " does not have transaction " + index);
        }
        return segment.getValue();
    }

    /** Gives one transaction after the other, each from before the last, and reads neighbours together. */
    private final class Backwards {
        private List<LoggedTransaction> block = List.of();

        @Nullable LoggedTransaction get(long index) {
            if (index < firstIndex()) {
                return null;
            }
            if (block.isEmpty() || index < block.getFirst().transaction().index()) {
                try {
                    block = segmentOf(index).readUpTo(index);
                } catch (IOException e) {
                    failUnlessDeleted(index, e);
                    return null;
                }
            }
            return block.get(
                    Math.toIntExact(index - block.getFirst().transaction().index()));
        }
    }

    @Override
    public void close() throws IOException {
        large.clear();
        closeOutput();
    }

    private void closeOutput() throws IOException {
        synchronized (appending) {
            if (out != null) {
                out.close();
                out = null;
            }
        }
    }
}
