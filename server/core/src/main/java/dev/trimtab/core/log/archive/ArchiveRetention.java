package dev.trimtab.core.log.archive;

import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.retention.Retention;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Deletes old versions of devices as {@code /system/retention} says, but never the newest one of a target. Only the oldest files can be deleted,
 * so the leader writes such a version once more. Each node then decides for itself. Not thread-safe. Source: ADR 200.
 */
public final class ArchiveRetention {
    private static final int READ_MAX = 100;

    private final ArchiveLog log;
    private final Targets targets;
    private final ToLongFunction<TargetId> addedBy;
    private final AgeLimit age;

    /** No entry before this one is needed. */
    private long old;

    /** @param addedBy gives the transaction that has added a target */
    public ArchiveRetention(ConfigStore store, Targets targets, ToLongFunction<TargetId> addedBy, InstantSource clock) {
        this.log = store.archive();
        this.targets = targets;
        this.addedBy = addedBy;
        this.age = new AgeLimit(clock);
    }

    /** The job of every node. */
    public void deleteOld() {
        advance(null);
        log.deleteBefore(old);
    }

    /** The job of the leader. It must write through the same archive as the comparisons. */
    public void renewOld(DeviceArchive archive) {
        advance(archive);
    }

    /** Passes the old entries. Without an archive to renew it in, a target's newest one ends that. */
    private void advance(@Nullable DeviceArchive archive) {
        long last = log.lastIndex();
        if (last == 0) {
            return;
        }
        Instant limit = age.fromOldest(
                Duration.ofDays(Retention.setting(targets, "days")),
                () -> new Entry(log.read(1, 1).getFirst()).stored());
        long kept = Retention.setting(targets, "transactions");
        if (last > kept) { // with less room, renewing one version would make the next one too old
            kept = Math.max(kept, 2L * (targets.all().size() + targets.loading().size()));
        }
        int max = 1;
        for (old = Math.max(old, log.firstIndex()); old <= last; max = READ_MAX) {
            for (CommittedTransaction entry : log.read(old, max)) {
                if (entry.index() > last - kept && new Entry(entry).stored().isAfter(limit)) {
                    return;
                }
                if (isNewest(entry)) {
                    if (archive == null) {
                        return;
                    }
                    archive.renew(ArchiveLog.Series.of(entry), entry.index());
                }
                old = entry.index() + 1;
            }
        }
    }

    private boolean isNewest(CommittedTransaction entry) {
        TargetId target = ArchiveLog.Series.of(entry).target();
        return log.newest(ArchiveLog.Series.of(entry)) == entry.index()
                && targets.settings(target).isPresent()
                && new Entry(entry).transaction() >= addedBy.applyAsLong(target);
    }
}
