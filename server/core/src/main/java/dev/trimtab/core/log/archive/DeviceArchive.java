package dev.trimtab.core.log.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Comparators;
import com.google.common.collect.Streams;
import com.google.common.util.concurrent.Striped;
import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.ArchiveLog.Series;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes and reads the versions of devices, without access control. Thread-safe; calls block. Source: ADR 244. */
public final class DeviceArchive {
    private static final int BATCH_MAX = 50;

    /** A clock that is further behind the archive is believed, since it was more likely ahead before. */
    private static final Duration CLOCK_STEP_MAX = Duration.ofDays(1);

    private final ConfigStore store;
    private final Bodies bodies;
    private final ArchiveLog log;
    private final InstantSource clock;

    /** Held from taking the time until the entry is written, so that the entries are in the order of their times. */
    private final ReentrantLock appending = new ReentrantLock();

    /** Held from reading the newest entry of a series until the next one is written. */
    private final Striped<Lock> writing = Striped.lock(64);

    /** The latest time that the clock has shown. Guarded by {@link #appending}. */
    private Instant latest = Instant.EPOCH;

    public DeviceArchive(ConfigStore store, InstantSource clock) {
        this.store = store;
        this.log = store.archive();
        this.bodies = new Bodies(log);
        this.clock = clock;
    }

    /** See {@link ArchiveLog#isWritable}. */
    public boolean isWritable() {
        return log.isWritable();
    }

    /** Stores a target's next version, with the present time. Fails as {@link ArchiveLog#append} does. */
    public void add(TargetId target, DeviceVersion.Content content) {
        add(
                Series.versions(target),
                content.previous() == null ? Long.MAX_VALUE : 0,
                content.isDoubted(),
                VersionCodec.summary(content),
                VersionCodec.body(content.configuration()));
    }

    /** Stores a device's own text with the present time, unless it equals the newest one. Fails as {@link ArchiveLog#append} does. */
    public void addText(TargetId target, long addedBy, String source, String text) {
        if (textAt(target, addedBy, Instant.MAX)
                .filter(last -> last.source().equals(source) && last.text().equals(text))
                .isEmpty()) {
            add(Series.texts(target), addedBy, false, source.getBytes(UTF_8), text.getBytes(UTF_8));
        }
    }

    /** @param since an entry from before this transaction is not built on */
    private void add(Series series, long since, boolean isDoubted, byte[] summary, byte[] body) {
        Lock lock = writing.get(series);
        lock.lock();
        try {
            Optional<ArchiveEntry> last = log.newestWhere(series, _ -> true).map(ArchiveEntry::new);
            byte[] payload = bodies.payload(
                    last.filter(one -> one.transaction() >= since).orElse(null), false, isDoubted, summary, body);
            // Users name a version by its time, so no two of a target have the same.
            Instant earliest = last.map(one -> one.time().plusMillis(1)).orElse(Instant.EPOCH);
            append(series, now -> {
                Instant time = Comparators.max(now, earliest);
                return ArchiveEntry.stamp(payload, time, time, store.lastIndex());
            });
        } finally {
            lock.unlock();
        }
    }

    /** Ends the doubt about a version. Returns false if its target has got a newer one. Fails as {@link ArchiveLog#append} does. */
    public boolean accept(DeviceVersion version) {
        return copy(Series.versions(version.target()), version.index(), true);
    }

    /** Writes the newest entry of a series once more as a base, unless the series has got a newer one. */
    void renew(Series series, long index) {
        var _ = copy(series, index, false);
    }

    private boolean copy(Series series, long index, boolean accepts) {
        Lock lock = writing.get(series);
        lock.lock();
        try {
            ArchiveEntry entry = bodies.entry(index).orElse(null);
            byte[] body = log.newest(series) == index ? bodies.read(index).orElse(null) : null;
            if (entry == null || body == null) {
                return false;
            }
            byte[] payload =
                    bodies.payload(accepts ? entry : null, true, entry.isDoubted() && !accepts, entry.summary(), body);
            append(series, now -> ArchiveEntry.stamp(payload, now, entry.time(), entry.transaction()));
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void append(Series series, Function<Instant, byte[]> payload) {
        appending.lock();
        try {
            log.append(series, payload.apply(now()));
        } finally {
            appending.unlock();
        }
    }

    /** The present time, which stands still while the clock is behind. The more often this is called, the closer it is to the truth then. */
    Instant now() {
        appending.lock();
        try {
            Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
            long last = log.lastIndex();
            Instant stored =
                    last == 0 ? now : new ArchiveEntry(log.read(last, 1).getFirst()).stored();
            latest = Stream.of(latest, stored)
                    .filter(time -> time.isBefore(now.plus(CLOCK_STEP_MAX)))
                    .reduce(now, Comparators::max);
            return latest;
        } finally {
            appending.unlock();
        }
    }

    /**
     * A target's versions below an index, the newest first. It reads them when they are asked for.
     *
     * @param addedBy the transaction that has added the target. Earlier versions are those of a removed target with the same name
     */
    public Stream<DeviceVersion> of(TargetId target, long addedBy, long below) {
        return kept(target, addedBy, below).map(VersionCodec::decode);
    }

    /** The same, from the version that the device had at a time. It reads only a few of the later ones. */
    public Stream<DeviceVersion> upTo(TargetId target, long addedBy, Instant time) {
        return entryAt(Series.versions(target), time).stream().flatMap(one -> of(target, addedBy, one.index() + 1));
    }

    /** The version that a device had at a time; empty if that is not kept. */
    public Optional<DeviceVersion> versionAt(TargetId target, long addedBy, Instant time) {
        return entryAt(Series.versions(target), time)
                .filter(entry -> entry.transaction() >= addedBy && isKept(entry))
                .map(VersionCodec::decode);
    }

    /** The oldest version that is kept of those after a time. */
    public Optional<DeviceVersion> after(TargetId target, long addedBy, Instant time) {
        Series series = Series.versions(target);
        Predicate<ArchiveEntry> isLater = entry -> entry.time().isAfter(time) && entry.transaction() >= addedBy;
        ArchiveEntry next = successor(series, isLater.negate()).orElse(null);
        while (next != null && !isKept(next)) {
            // The deleted entries are nearly always the oldest ones. If not, this passes some that are kept.
            long gone = next.index();
            next = successor(series, entry -> entry.index() <= gone || !isKept(entry))
                    .orElse(null);
        }
        return Optional.ofNullable(next).flatMap(entry -> versionAt(target, addedBy, entry.time()));
    }

    /** The entry that follows the newest early one. */
    private Optional<ArchiveEntry> successor(Series series, Predicate<ArchiveEntry> isEarly) {
        var oldestLate = new AtomicReference<@Nullable ArchiveEntry>();
        var _ = log.newestWhere(series, logged -> {
            var entry = new ArchiveEntry(logged);
            boolean isLate = !isEarly.test(entry);
            if (isLate) {
                oldestLate.set(entry);
            }
            return !isLate;
        });
        return Optional.ofNullable(oldestLate.get());
    }

    /** The newest version that is not doubted, of those up to a time. */
    public Optional<DeviceVersion> lastUndoubted(TargetId target, long addedBy, Instant time) {
        return entryAt(Series.versions(target), time).stream()
                .flatMap(one -> kept(target, addedBy, one.index() + 1))
                .filter(entry -> !entry.isDoubted())
                .findFirst()
                .map(VersionCodec::decode);
    }

    /** The time of the newest entry that a series has got before a transaction. */
    public Optional<Instant> lastBefore(Series series, long transaction) {
        return log.newestWhere(series, entry -> new ArchiveEntry(entry).transaction() < transaction)
                .map(entry -> new ArchiveEntry(entry).time());
    }

    /** The text that a device had at a time; empty if that is not kept. */
    public Optional<DeviceText> textAt(TargetId target, long addedBy, Instant time) {
        return entryAt(Series.texts(target), time)
                .filter(entry -> entry.transaction() >= addedBy)
                .flatMap(entry -> bodies.read(entry.index())
                        .map(body -> new DeviceText(
                                entry.time(), new String(entry.summary(), UTF_8), new String(body, UTF_8))));
    }

    private Optional<ArchiveEntry> entryAt(Series series, Instant time) {
        return log.newestWhere(series, entry -> !new ArchiveEntry(entry).time().isAfter(time))
                .map(ArchiveEntry::new);
    }

    /** Of a version and its copies, only the newest entry counts. */
    private Stream<ArchiveEntry> kept(TargetId target, long addedBy, long below) {
        var later = new AtomicReference<>(Instant.MAX);
        Map<Long, Boolean> runs = new HashMap<>();
        return entries(below, (index, max) -> log.before(Series.versions(target), index, max))
                .takeWhile(entry -> entry.transaction() >= addedBy)
                .filter(entry -> !entry.time().equals(later.getAndSet(entry.time())))
                .filter(entry ->
                        !entry.isDeleted() && runs.computeIfAbsent(entry.place().base(), _ -> isKept(entry)));
    }

    /** A run is deleted from its base on. */
    private boolean isKept(ArchiveEntry entry) {
        return !entry.isDeleted()
                && (entry.place().number() == 0
                        || bodies.entry(entry.place().base()).isPresent());
    }

    /** The versions of all targets that were stored below an index and in a range of time, the newest first. */
    public Stream<DeviceVersion> all(Instant since, Instant until, long below) {
        return entries(Math.min(below, firstFrom(until)), this::before)
                .takeWhile(entry -> !entry.stored().isBefore(since))
                .filter(entry ->
                        !entry.isDeleted() && !entry.isCopy() && !entry.series().isText())
                .map(VersionCodec::decode);
    }

    /** Fails with {@code NotFound} if retention has deleted the version meanwhile. */
    public DeviceVersion.Configuration configuration(DeviceVersion version) {
        return bodies.read(version.index())
                .map(VersionCodec::configuration)
                .orElseThrow(() -> new Failure.NotFound("the version of target " + version.target() + " from "
                                + version.time() + " is no longer kept")
                        .asException());
    }

    /**
     * What a device had at a time; empty if that is not kept.
     *
     * @param served decodes it; null for the version's own model, or for the target's present one if the server lacks that
     */
    public Optional<ArchivedDevice> at(
            TargetSnapshot present, long addedBy, Instant time, Models models, @Nullable ServedModel served) {
        return versionAt(present.target(), addedBy, time).map(version -> decode(version, present, models, served));
    }

    private ArchivedDevice decode(
            DeviceVersion version, TargetSnapshot present, Models models, @Nullable ServedModel served) {
        Optional<ServedModel> own = models.find(version.model());
        return ArchivedDevice.of(
                version,
                configuration(version),
                own.map(ServedModel::model).orElse(null),
                served == null ? own.orElse(present.served()) : served);
    }

    /** Changes with each version of a target, and reads no file. */
    public long stamp(TargetId target) {
        return log.newest(Series.versions(target));
    }

    /** Most callers want only the first entry, so the batches begin small. */
    private static Stream<ArchiveEntry> entries(
            long below, BiFunction<Long, Integer, List<CommittedTransaction>> before) {
        return Streams.stream(new AbstractIterator<ArchiveEntry>() {
            private Iterator<CommittedTransaction> batch = Collections.emptyIterator();
            private long index = below;
            private int size = 1;

            @Override
            protected @Nullable ArchiveEntry computeNext() {
                if (!batch.hasNext()) {
                    batch = before.apply(index, size).iterator();
                    size = Math.min(2 * size, BATCH_MAX);
                }
                if (!batch.hasNext()) {
                    return endOfData();
                }
                CommittedTransaction next = batch.next();
                index = next.index();
                return new ArchiveEntry(next);
            }
        });
    }

    /** A read of large entries ends early, and is then repeated for the last one alone. */
    private List<CommittedTransaction> before(long index, int max) {
        long from = Math.max(log.firstIndex(), index - max);
        if (from >= index) {
            return List.of();
        }
        List<CommittedTransaction> found = log.read(from, Math.toIntExact(index - from)).stream()
                .filter(entry -> entry.index() < index)
                .toList();
        return max > 1 && !found.isEmpty() && found.getLast().index() < index - 1 ? before(index, 1) : found.reversed();
    }

    /** The index of the first entry that was stored at or after a time, or else that of the next entry. */
    private long firstFrom(Instant time) {
        long low = log.firstIndex();
        long high = log.lastIndex() + 1;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (new ArchiveEntry(log.read(middle, 1).getFirst()).stored().isBefore(time)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
