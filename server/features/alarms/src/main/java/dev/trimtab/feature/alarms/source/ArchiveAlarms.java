package dev.trimtab.feature.alarms.source;

import com.google.common.collect.Comparators;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.archive.Archiver;
import dev.trimtab.southbound.records.ChangeLog;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Devices whose newest version is doubted, and devices that get no versions. */
public final class ArchiveAlarms implements AlarmSource {
    private static final AlarmType DOUBTED = new AlarmType(
            "archive-doubted",
            "Look at the device. Bring the last good version back, or accept the new one with 'trimtab archive TARGET --accept'.");
    private static final AlarmType STALE = new AlarmType(
            "archive-stale",
            "Remove the cause that 'trimtab archive TARGET' names, and keep connection/drift-interval below a day. Or set connection/archive to false.");
    private static final Duration DAY = Duration.ofDays(1);

    /** All targets are looked at so often. In between, only those with a new version, a new status or an alarm are. */
    private static final Duration ROUND = Duration.ofMinutes(10);

    private final Kernel kernel;
    private final DeviceArchive archive;
    private final Function<TargetId, Optional<Archiver.Status>> statuses;
    private final Map<TargetId, Device> devices = new HashMap<>();
    private final Set<TargetId> suspects = new HashSet<>();
    private Instant lastRound = Instant.MIN;
    private long lastIndex;
    private long lastChange;

    /** @param since when it was last archived, or else first seen by this leader */
    private record Device(long addedBy, long stamp, Optional<Finding> doubt, Instant since) {}

    /** @param statuses gives nothing for a target without a device */
    public ArchiveAlarms(Kernel kernel, Function<TargetId, Optional<Archiver.Status>> statuses) {
        this.kernel = kernel;
        this.archive = new DeviceArchive(kernel.store(), kernel.clock());
        this.statuses = statuses;
    }

    @Override
    public String name() {
        return "archive";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(DOUBTED, STALE);
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(2);
    }

    @Override
    public void check(Findings findings) {
        Instant now = kernel.clock().instant();
        long newest = kernel.store().archive().lastIndex();
        Set<TargetId> due = new HashSet<>(suspects);
        boolean isRound = now.isBefore(lastRound) || now.isAfter(lastRound.plus(ROUND));
        if (isRound) {
            due.addAll(devices.keySet());
            kernel.targets().all().forEach(view -> due.add(view.snapshot().target()));
        } else if (newest != lastIndex) {
            archive.all(Instant.MIN, Instant.MAX, Long.MAX_VALUE)
                    .takeWhile(version -> version.index() > lastIndex)
                    .forEach(version -> due.add(version.target()));
        }
        long change = kernel.targets().changes().last();
        due.addAll(kernel.targets().changes().after(lastChange, Set.of(Aspect.STATUS)));
        lastChange = change;
        for (TargetId target : due) {
            if (check(target, now, findings)) {
                suspects.add(target);
            } else {
                suspects.remove(target);
            }
        }
        lastRound = isRound ? now : lastRound;
        lastIndex = newest;
    }

    /** Returns whether the target has an alarm. */
    private boolean check(TargetId target, Instant now, Findings findings) {
        AlarmId stale = STALE.at(Resource.of(target));
        boolean isConnected = kernel.targets().settings(target).stream()
                .flatMap(settings -> settings.backends().values().stream())
                .anyMatch(connection -> connection.drift().isArchived());
        Archiver.Status status = isConnected ? statuses.apply(target).orElse(null) : null;
        if (isConnected && status == null) { // its controller has not started yet, or it is no device
            Set<AlarmId> own = Set.of(stale, DOUBTED.at(Resource.of(target)));
            findings.keepBriefly(own::contains);
            return own.stream().anyMatch(findings::isRaised);
        }
        if (status == null || status.isOff()) {
            devices.remove(target);
            return false;
        }
        Device device = device(target, status, now);
        devices.put(target, device);
        device.doubt().ifPresent(findings::raise);
        // A new leader does not know when an unchanged device was last read.
        boolean isStale =
                now.isAfter(device.since().plus(DAY)) || (status.checked() == null && findings.isRaised(stale));
        if (isStale) {
            findings.raise(new Finding(
                    stale,
                    Severity.MINOR,
                    "The device of " + target + " has not been archived for a day"
                            + (status.problem().isEmpty() ? "" : ": " + status.problem())));
            findings.explain(AlarmType.BACKEND_UNREACHABLE.at(Resource.of(target), BackendId.DEFAULT), stale);
        }
        return isStale || device.doubt().isPresent();
    }

    private Device device(TargetId target, Archiver.Status status, Instant now) {
        long addedBy = new ChangeLog(kernel.store(), kernel.transactions().earlierTargets()).addedBy(target);
        long stamp = archive.stamp(target);
        Optional<Device> known = Optional.ofNullable(devices.get(target)).filter(one -> one.addedBy() == addedBy);
        Instant since = Optional.ofNullable(status.checked())
                .or(() -> known.map(Device::since))
                .orElse(now);
        return new Device(
                addedBy,
                stamp,
                known.filter(one -> one.stamp() == stamp).map(Device::doubt).orElseGet(() -> doubt(target, addedBy)),
                Comparators.min(since, now));
    }

    private Optional<Finding> doubt(TargetId target, long addedBy) {
        return archive.versionAt(target, addedBy, Instant.MAX)
                .filter(DeviceVersion::isDoubted)
                .map(_ -> new Finding(
                        DOUBTED.at(Resource.of(target)),
                        Severity.MAJOR,
                        // The time of the good version would take back what has been committed since.
                        "The device of " + target + " has lost most of its configuration"
                                + archive.lastUndoubted(target, addedBy, Instant.MAX)
                                        .map(_ -> ". To bring the last good version back with Trimtab's changes since,"
                                                + " run 'trimtab go-back " + target + " --at now'")
                                        .orElse("")));
    }
}
