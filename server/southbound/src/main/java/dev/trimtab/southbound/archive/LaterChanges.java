package dev.trimtab.southbound.archive;

import dev.trimtab.core.log.ResultStore;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.LoggedChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies the server's later changes to an archived version of a device. A change causes no whole read, so the newest version lacks the
 * changes since it was made. Thread-safe; calls block. Source: ADR 201.
 */
public record LaterChanges(DeviceArchive archive, ChangeLog log) {
    /** Returns a version with all changes up to a configuration, whether the device has got them or not. */
    public ArchivedDevice upTo(ArchivedDevice version, TargetSnapshot configuration) {
        return with(
                version,
                log.between(Optional.of(version.snapshot().revision()), configuration, Map.of()),
                version.time());
    }

    /**
     * Returns a version with the changes that the device had taken by a later time. Its time is that of the last such change.
     *
     * @param confirmed the newest revision that the device has taken so far
     */
    public ArchivedDevice until(ArchivedDevice version, Instant time, Revision confirmed, ResultStore results) {
        TargetId target = version.snapshot().target();
        Optional<DeviceVersion> next = archive.after(target, log.addedBy(target), time);
        Revision last = next.map(DeviceVersion::revision).orElse(confirmed);
        List<LoggedChange> taken = log.before(
                        target, next.map(one -> one.transaction() + 1).orElse(Long.MAX_VALUE))
                .takeWhile(one -> one.revision().compareTo(version.snapshot().revision()) > 0)
                .dropWhile(one -> one.revision().compareTo(last) > 0
                        || isImport(one)
                        || arrival(target, one, results).isAfter(time))
                .toList();
        return taken.isEmpty() || time.equals(version.time())
                ? version
                : with(version, taken.reversed(), arrival(target, taken.getFirst(), results));
    }

    /** Returns when the device took a change. Only its newest results are kept, so for an older change this is the time of the commit. */
    private Instant arrival(TargetId target, LoggedChange change, ResultStore results) {
        Optional<TargetResult> answer =
                results.results(change.transaction(), target).stream().findFirst();
        return answer.map(one -> one.wasRefused() ? Instant.MAX : one.time())
                .or(() -> log.transaction(change.transaction()).map(Transaction::time))
                .orElse(Instant.MAX);
    }

    private static boolean isImport(LoggedChange change) {
        return change.lineage().importedFrom() != null;
    }

    private ArchivedDevice with(ArchivedDevice version, List<LoggedChange> changes, Instant time) {
        TargetSnapshot device = version.snapshot();
        Map<Revision, TargetSnapshot> beforeEach = new HashMap<>();
        for (LoggedChange change : changes) {
            beforeEach.put(change.revision(), device);
            if (!isImport(change)) {
                Revision undone = change.lineage().undone();
                TargetSnapshot earlier = undone.equals(Revision.NONE) || beforeEach.containsKey(undone)
                        ? beforeEach.get(undone)
                        : before(undone, version).orElse(null);
                device = new ChangeAtDevice(change, device, earlier).result();
            }
        }
        List<DeviceVersion.Skipped> skipped = new ArrayList<>(version.skipped());
        return new ArchivedDevice(time, version.origin(), NextVersion.withoutWriteOnly(device, skipped), skipped);
    }

    /** Returns the newest undoubted version that is older than a revision, in the model of another version. */
    private Optional<TargetSnapshot> before(Revision revision, ArchivedDevice like) {
        TargetId target = like.snapshot().target();
        return archive.upTo(target, log.addedBy(target), like.time())
                .filter(one -> !one.isDoubted() && one.revision().compareTo(revision) < 0)
                .findFirst()
                .map(one -> ArchivedDevice.of(
                                one,
                                archive.configuration(one),
                                null,
                                like.snapshot().served())
                        .snapshot());
    }
}
