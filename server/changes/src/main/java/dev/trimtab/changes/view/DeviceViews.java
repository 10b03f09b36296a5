package dev.trimtab.changes.view;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.ArchiveService;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.southbound.archive.Archiver;
import dev.trimtab.southbound.archive.LaterChanges;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.records.ChangeLog;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** What a target has had at any time: from the archive for a device, and from the history for any other target. Thread-safe. */
public record DeviceViews(Kernel kernel, PastService past, Backends backends, Cache<Newest, ArchivedDevice> decoded) {
    public DeviceViews(Kernel kernel, PastService past, Backends backends) {
        this(
                kernel,
                past,
                backends,
                CacheBuilder.newBuilder()
                        .softValues()
                        .maximumSize(8)
                        .expireAfterAccess(Duration.ofMinutes(1))
                        .build());
    }

    /** Names a target's newest version, as it is decoded for the hint of {@link #unmanaged}. */
    public record Newest(long stamp, long addedBy, ServedModel served) {}

    /**
     * A target at one time, as a principal may see it.
     *
     * @param archived null if it is the stored configuration
     * @param checked when the device was last found to have it; null unless it is the newest version
     * @param problem why the device may have changed since; empty if nothing says so
     */
    public record View(
            VisibleTarget visible,
            @Nullable ArchivedDevice archived,
            @Nullable Instant checked,
            String problem) {
        public boolean hasSkipped(Path node) {
            return archived != null && archived.hasSkipped(node);
        }
    }

    public ArchiveService archive() {
        return new ArchiveService(kernel);
    }

    /** A device that has been disconnected from its target still has its versions. */
    public boolean isDevice(TargetId target) {
        return backends.archiveStatus(target).isPresent()
                || (!backends.drives(target) && archive().hasAny(target));
    }

    /** The stored configuration, now if the time is null. */
    public View stored(Principal principal, TargetId target, @Nullable Instant time) {
        return new View(
                time == null ? kernel.reads().read(principal, Action.READ, target) : past.at(principal, target, time),
                null,
                null,
                "");
    }

    /**
     * Fails with {@code NotFound} if the archive does not go back so far.
     *
     * @param time null for the newest version
     * @param reads whether the device is read first, if the newest version is wanted
     */
    public View at(Principal principal, TargetId target, @Nullable Instant time, boolean reads) {
        VisibleTarget present = kernel.reads().read(principal, Action.READ, target);
        if (!isDevice(target)) {
            return stored(principal, target, time);
        }
        boolean isUnread = time == null
                && reads
                && backends.driftAndArchive(target).stream()
                        .anyMatch(one -> one.drift().isEmpty());
        ArchivedDevice device = require(present.view().snapshot(), time, null);
        VisibleTarget visible = visible(principal, device);
        if (time != null) {
            return new View(visible, device, null, "");
        }
        Archiver.Status status = status(target);
        return new View(
                visible,
                device,
                status.checked() == null ? device.time() : Comparators.max(status.checked(), device.time()),
                status.problem().isEmpty() && isUnread ? "the device cannot be compared now" : status.problem());
    }

    /** The device of a removed target, in its last version if the time is null. Fails as {@link ArchiveService#removedAt} does. */
    public View removed(Principal principal, TargetId target, @Nullable Instant time) {
        ArchivedDevice device = archive().removedAt(principal, target, time == null ? Instant.MAX : time);
        return new View(visible(principal, device), device, null, "");
    }

    private VisibleTarget visible(Principal principal, ArchivedDevice device) {
        return new VisibleTarget(
                TargetView.of(device.snapshot()),
                kernel.reads().with(principal, device.snapshot()).orElseThrow().visibility());
    }

    /** A version without access control. That of a time has the changes that the device had taken by then. The time and the model are as in {@link #at} and {@link ArchiveService#at}. */
    public ArchivedDevice require(TargetSnapshot present, @Nullable Instant time, @Nullable ServedModel served) {
        ArchivedDevice version = archive()
                .at(present, time == null ? Instant.MAX : time, served)
                .orElseThrow(() -> {
                    TargetId target = present.target();
                    String problem = status(target).problem();
                    return new Failure.NotFound(
                                    time != null && archive().hasAny(target)
                                            ? "the archive of target " + target + " has no version as old as "
                                                    + time.truncatedTo(ChronoUnit.MILLIS) + "; 'trimtab archive "
                                                    + target + "' lists what it has"
                                            : "the archive has no version of target " + target + ": "
                                                    + (problem.isEmpty()
                                                            ? "the device has not been read whole yet"
                                                            : problem))
                            .asException();
                });
        return time == null ? version : withChanges(version, time);
    }

    /** Returns a version with the changes that its device had taken by a later time. */
    ArchivedDevice withChanges(ArchivedDevice version, Instant time) {
        Revision confirmed = backends.archived(version.snapshot().target())
                .flatMap(BackendController::confirmed)
                .map(one -> one.revision())
                .orElse(Revision.NONE);
        return laterChanges().until(version, time, confirmed, kernel.store());
    }

    public LaterChanges laterChanges() {
        return new LaterChanges(
                new DeviceArchive(kernel.store(), kernel.clock()),
                new ChangeLog(kernel.store(), kernel.transactions().earlierTargets()));
    }

    private Archiver.Status status(TargetId target) {
        return backends.archiveStatus(target).orElse(new Archiver.Status(null, "the target has no device"));
    }

    /** Says how many visible values below a path only the device had in its newest version; empty if it had none. */
    public Optional<String> unmanaged(VisibleTarget present, Path path) {
        TargetSnapshot configured = present.view().snapshot();
        TargetId target = configured.target();
        long stamp = new DeviceArchive(kernel.store(), kernel.clock()).stamp(target);
        if (stamp == 0 || backends.isObserved(target) || isManagedValue(configured, path)) {
            return Optional.empty();
        }
        var key = new Newest(stamp, archive().addedBy(target), configured.served());
        Optional<ArchivedDevice> newest = Optional.ofNullable(decoded.getIfPresent(key))
                .or(() -> archive().at(configured, Instant.MAX, configured.served()));
        newest.ifPresent(found -> decoded.put(key, found));
        return newest.flatMap(archived -> {
            var device = new VisibleTarget(TargetView.of(archived.snapshot()), present.visibility());
            var more = new AtomicInteger();
            device.find(path, Content.CONFIG, false)
                    .forEach(match -> device.leaves(
                            match, new JsonWriter.Options(false, false, Content.CONFIG, 0), (leaf, schema, _) -> {
                                boolean isOnlyThere = Nodes.at(configured, leaf).isEmpty()
                                        && Nodes.at(archived.snapshot(), leaf).stream()
                                                .noneMatch(one -> Nodes.isDefault(schema, one.node()));
                                more.addAndGet(isOnlyThere ? 1 : 0);
                            }));
            return Optional.of("at its last read, the device had " + more + (more.get() == 1 ? " value" : " values")
                            + " here that Trimtab does not manage; 'trimtab get --device' shows the device")
                    .filter(_ -> more.get() > 0);
        });
    }

    private static boolean isManagedValue(TargetSnapshot configured, Path path) {
        return Nodes.at(configured, path).stream()
                .limit(1)
                .anyMatch(one -> Nodes.isValue(one.instance().schema())
                        && one.instance().path().equals(configured.canonical(path)));
    }
}
