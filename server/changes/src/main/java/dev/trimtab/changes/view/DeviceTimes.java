package dev.trimtab.changes.view;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the time that a revision stands for at a device, and the version that a way back takes for a time. Thread-safe. Source: ADR 202. */
public record DeviceTimes(DeviceViews devices) {
    /**
     * What a way back takes.
     *
     * @param isOfOtherLogin whether the device is read with another login by now
     * @param remarks say why it may not be what the device had at that time
     */
    public record Chosen(ArchivedDevice device, boolean isOfOtherLogin, List<String> remarks) {}

    /** Whether a target is a device whose archive is on. Its revisions then stand for times. */
    public boolean isArchived(TargetId target) {
        return devices.backends()
                .archiveStatus(target)
                .filter(status -> !status.isOff())
                .isPresent();
    }

    /** Returns when a device got a revision, or when the revision was committed if that is not known. Refuses one from before the archive. */
    public Instant of(Principal principal, TargetId target, Revision revision) {
        TargetSnapshot then =
                devices.past().read(principal, target, revision).view().snapshot();
        Instant time = devices.kernel().store().results(then.transaction(), target).stream()
                .findFirst()
                .filter(result -> !result.wasRefused())
                .map(TargetResult::time)
                .orElse(then.time());
        Instant begin = devices.archive().beginAfter(target, time).orElse(null);
        if (begin == null) {
            return time;
        }
        if (upTo(target, begin).limit(1).noneMatch(first -> first.revision().equals(revision))) {
            throw new Failure.NotFound("revision " + revision + " of target " + target
                            + " is older than the archive of its device, which begins at " + begin)
                    .asException();
        }
        return begin;
    }

    /**
     * Chooses the newest version of a time that is not doubted, with the changes that the device had taken by that time. It checks no
     * rights, and fails as {@link DeviceViews#require} does.
     *
     * @param time null for the last configuration, with the changes that the device has not got yet
     * @param like has the model in which it is wanted
     */
    public Chosen choose(TargetSnapshot source, @Nullable Instant time, TargetSnapshot like) {
        TargetId target = source.target();
        List<String> remarks = new ArrayList<>();
        Instant asked = time == null ? Instant.MAX : time;
        List<DeviceVersion> doubted =
                upTo(target, asked).takeWhile(DeviceVersion::isDoubted).toList();
        ArchivedDevice device;
        Instant found;
        if (doubted.isEmpty()) {
            device = devices.require(source, time, like.served());
            found = device.time();
            announcement(target, asked).ifPresent(remarks::add);
        } else {
            Instant loss = doubted.getLast().time();
            found = archive()
                    .lastUndoubted(target, addedBy(target), loss)
                    .map(DeviceVersion::time)
                    .orElse(loss.minusNanos(1));
            ArchivedDevice good = devices.require(source, found, like.served());
            device = time == null ? good : devices.withChanges(good, time);
            remarks.add("the version of " + loss + " has lost most of the device, and nobody has accepted it."
                    + " So the version of " + found + " is taken, with Trimtab's later changes");
        }
        if (time == null) {
            // A device may have died before the check that would have archived its last changes, or before it got them.
            device = devices.laterChanges().upTo(device, source);
        }
        List<String> logins = Stream.of(found, Instant.MAX)
                .flatMap(at -> upTo(target, at).limit(1))
                .map(DeviceVersion::login)
                .filter(login -> !login.isEmpty())
                .distinct()
                .toList();
        return new Chosen(withRestless(device, target), logins.size() > 1, remarks);
    }

    /** Says that a device has announced an edit between its newest version of a time and that time. */
    public Optional<String> announcement(TargetId target, Instant time) {
        return archive()
                .after(target, addedBy(target), time)
                .flatMap(next -> next.announced().stream()
                        .filter(edit -> !edit.isAfter(time))
                        .findFirst()
                        .map(edit -> "the device has announced an edit at " + edit.truncatedTo(ChronoUnit.MILLIS)
                                + ", which the version of that time lacks. The version of " + next.time()
                                + " is the first that has it"));
    }

    /** A version may be older than the insight that a value changes by itself. */
    private ArchivedDevice withRestless(ArchivedDevice device, TargetId target) {
        Stream<DeviceVersion.Skipped> restless = upTo(target, Instant.MAX)
                .limit(1)
                .flatMap(newest -> archive().configuration(newest).skipped().stream())
                .filter(DeviceVersion.Skipped::isRestless);
        return new ArchivedDevice(
                device.time(),
                device.origin(),
                device.snapshot(),
                Stream.concat(device.skipped().stream(), restless).distinct().toList());
    }

    private Stream<DeviceVersion> upTo(TargetId target, Instant time) {
        return archive().upTo(target, addedBy(target), time);
    }

    private long addedBy(TargetId target) {
        return devices.laterChanges().log().addedBy(target);
    }

    private DeviceArchive archive() {
        return devices.laterChanges().archive();
    }
}
