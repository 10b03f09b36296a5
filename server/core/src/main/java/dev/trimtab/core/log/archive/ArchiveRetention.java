package dev.trimtab.core.log.archive;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.ArchiveLog.Series;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.archive.Runs.Run;
import dev.trimtab.core.log.history.EarlierTargets;
import dev.trimtab.core.log.history.Lives;
import dev.trimtab.core.log.retention.Retention;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes versions and texts as {@code /system/retention} says, in whole runs. It keeps the newest entry of each series, and the last undoubted
 * one. Each node decides for itself. Thread-safe. Source: ADR 244.
 */
public final class ArchiveRetention {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveRetention.class);

    /** The archive takes at most one of so many parts of the disk. */
    private static final int DISK_PARTS = 4;

    /** Files are rewritten only to free one of so many parts of the archive. */
    private static final int REWRITE_PARTS = 8;

    private final ConfigStore store;
    private final ArchiveLog log;
    private final Targets targets;
    private final EarlierTargets earlier;
    private final AgeLimit age;
    private final Runs runs;
    private volatile long firstNeeded;

    /**
     * A run with its place in the life of its target.
     *
     * @param next the following run of that life; null for the last one
     * @param end null while the target exists
     * @param isNeeded whether it has the newest entry of that life, or the last undoubted one
     */
    private record Judged(Series series, Run run, @Nullable Run next, Lives.@Nullable Event end, boolean isNeeded) {
        /** The time from which its age counts. */
        Instant since() {
            return next != null
                    ? Instant.ofEpochMilli(next.time)
                    : end != null ? end.time() : Instant.ofEpochMilli(run.stored);
        }
    }

    /** What is older than this is beyond the retention. */
    private record Limits(Instant time, long entry, long transaction) {
        boolean hasEnded(Judged one) {
            Lives.Event end = one.end();
            return end != null && (end.time().isBefore(time) || end.index() <= transaction);
        }

        boolean isOld(Judged one) {
            return hasEnded(one) || (!one.isNeeded() && (one.since().isBefore(time) || one.run().last <= entry));
        }
    }

    public ArchiveRetention(ConfigStore store, Targets targets, EarlierTargets earlier, AgeLimit age) {
        this.store = store;
        this.log = store.archive();
        this.targets = targets;
        this.earlier = earlier;
        this.age = age;
        this.runs = new Runs(log);
    }

    /** The oldest transaction that has removed a target whose archive is still there. Without it, a new target would inherit that archive. */
    public long firstNeeded() {
        return log.lastIndex() == 0 ? Long.MAX_VALUE : firstNeeded;
    }

    /** The job of every node. */
    public synchronized void deleteOld() {
        long last = store.lastIndex();
        long archived = log.lastIndex();
        List<Judged> all = judged();
        if (!all.isEmpty() && log.isWritable()) {
            Limits limits = limits(all);
            Map<Boolean, List<Judged>> byAge = all.stream().collect(Collectors.partitioningBy(limits::isOld));
            List<Judged> young = byAge.getOrDefault(false, List.of());
            List<Judged> unwanted = new ArrayList<>(byAge.getOrDefault(true, List.of()));
            log.deleteBefore(young.stream().mapToLong(one -> one.run().base).reduce(archived + 1, Math::min));
            long first = log.firstIndex();
            runs.all().values().forEach(list -> list.removeIf(run -> run.last < first));
            unwanted.removeIf(one -> one.run().last < first);

            long budget = Math.min(Retention.setting(targets, "archive-size") << 20, log.diskBytes() / DISK_PARTS);
            boolean isFull = bytes(young) + bytes(unwanted) > budget;
            if (isFull) {
                unwanted.addAll(beyond(budget - budget / REWRITE_PARTS, young));
            }
            if (isFull
                    || bytes(unwanted) > bytes(young) / REWRITE_PARTS
                    || unwanted.stream().anyMatch(limits::hasEnded)) {
                delete(unwanted);
            }
        }
        firstNeeded = all.stream()
                .map(Judged::end)
                .mapToLong(end -> end == null ? Long.MAX_VALUE : end.index())
                .reduce(last + 1, Math::min);
    }

    /**
     * The job of the leader. It ends each run whose base is old, so that the file of that base can be deleted one day.
     *
     * @param archive the same one that the comparisons write through
     */
    public synchronized void renewOld(DeviceArchive archive) {
        var _ = archive.now();
        List<Judged> all = judged();
        if (all.isEmpty() || !log.isWritable()) {
            return;
        }
        Limits limits = limits(all);
        for (Judged one : all) {
            if (one.next() == null
                    && one.end() == null
                    && (one.since().isBefore(limits.time()) || one.run().base <= limits.entry())) {
                archive.renew(one.series(), one.run().last);
            }
        }
    }

    private List<Judged> judged() {
        List<Judged> all = new ArrayList<>();
        runs.all().forEach((series, list) -> {
            Lives lives = earlier.lives(series.target());
            boolean isListed = targets.settings(series.target()).isPresent();
            Judged later = null;
            boolean hasUndoubted = false;
            for (Run run : list.reversed()) {
                Optional<Lives.Event> end = lives.endOf(run.transaction, isListed);
                Run next = later != null && end.equals(Optional.ofNullable(later.end())) ? later.run() : null;
                hasUndoubted &= next != null;
                later = new Judged(
                        series, run, next, end.orElse(null), next == null || (run.hasUndoubted && !hasUndoubted));
                hasUndoubted |= run.hasUndoubted;
                all.add(later);
            }
        });
        return all;
    }

    private Limits limits(List<Judged> all) {
        long kept = Retention.setting(targets, "transactions");
        return new Limits(
                age.fromOldest(
                        Duration.ofDays(Retention.setting(targets, "days")),
                        () -> all.stream()
                                .filter(one -> !one.isNeeded() || one.next() == null)
                                .map(Judged::since)
                                .filter(time -> time.isAfter(Instant.EPOCH))
                                .min(Comparator.naturalOrder())
                                .orElse(Instant.EPOCH)),
                // With less room, renewing one series would make the next one too old.
                log.lastIndex() - Math.max(kept, 2L * runs.all().size()),
                Math.max(0, store.indexes().plus(store.lastIndex(), -kept)));
    }

    /** Chooses the oldest runs of whichever target has most, until the rest fits. A target within an equal share of the budget loses none. */
    private static List<Judged> beyond(long budget, List<Judged> all) {
        Map<TargetId, Share> shares = new HashMap<>();
        all.forEach(one ->
                shares.computeIfAbsent(one.series().target(), _ -> new Share()).add(one));
        var largest = new PriorityQueue<Share>(Comparator.comparingLong(share -> -share.bytes));
        largest.addAll(shares.values());
        List<Judged> chosen = new ArrayList<>();
        for (long excess = bytes(all) - budget; excess > 0 && !largest.isEmpty(); ) {
            Share share = largest.remove();
            Judged oldest = share.spare.poll();
            if (oldest != null && share.bytes > budget / shares.size()) {
                chosen.add(oldest);
                share.bytes -= oldest.run().bytes;
                excess -= oldest.run().bytes;
                largest.add(share);
            }
        }
        if (!chosen.isEmpty()) {
            LOG.atInfo()
                    .addKeyValue("target", chosen.getFirst().series().target())
                    .log("the archive is over its budget, so the largest devices lose their oldest versions");
        }
        return chosen;
    }

    /** What one target has in the archive. */
    private static final class Share {
        final PriorityQueue<Judged> spare = new PriorityQueue<>(Comparator.comparingLong(one -> one.run().base));
        long bytes;

        void add(Judged one) {
            bytes += one.run().bytes;
            if (!one.isNeeded()) {
                spare.add(one);
            }
        }
    }

    private void delete(List<Judged> unwanted) {
        Set<Long> bases = new HashSet<>();
        RangeSet<Long> places = TreeRangeSet.create();
        for (Judged one : unwanted) {
            bases.add(one.run().base);
            places.add(Range.closed(one.run().base, one.run().last));
        }
        log.replace(
                places,
                logged -> Optional.of(new ArchiveEntry(logged))
                        .filter(entry -> !entry.isDeleted()
                                && bases.contains(entry.place().base()))
                        .map(ArchiveEntry::deleted));
        runs.all().values().forEach(list -> list.removeIf(run -> bases.contains(run.base)));
    }

    private static long bytes(Collection<Judged> all) {
        return all.stream().mapToLong(one -> one.run().bytes).sum();
    }
}
