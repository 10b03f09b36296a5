package dev.trimtab.queries.past;

import com.google.common.collect.Comparators;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ArchiveLog.Series;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.log.history.VisibleChanges;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The archived versions of devices. The reader's present rights apply to them as they do to the configuration. Thread-safe. Source: ADR 244. */
public record ArchiveService(Kernel kernel) {
    /** Most versions that are examined for one page of all targets. */
    private static final int EXAMINED_MAX = 5000;

    /** The times from {@code since} up to, but without, {@code until}. */
    public record Range(Instant since, Instant until) {
        public static final Range ALL = new Range(Instant.MIN, Instant.MAX);
    }

    /** Some versions, the newest first. The following page is that before {@code next}, which is 0 at the end. */
    public record Page(List<DeviceVersion> versions, long next) {}

    /**
     * The versions of all targets that a principal may read. A page may be short although more follow.
     *
     * @param before {@code Long.MAX_VALUE} for the first page
     */
    public Page versions(Principal reader, Range range, long before, int max) {
        List<DeviceVersion> found = new ArrayList<>();
        Iterator<DeviceVersion> all =
                archive().all(range.since(), range.until(), before).iterator();
        long next = 0;
        for (int examined = 0; examined < EXAMINED_MAX && found.size() < max && all.hasNext(); examined++) {
            DeviceVersion version = all.next();
            next = version.index();
            if (kernel.targets().settings(version.target()).isPresent()
                    && version.transaction() >= addedBy(version.target())
                    && kernel.authorizer()
                            .decide(reader, Action.READ, version.target())
                            .allowsAnything()) {
                found.add(seenBy(reader, version));
            }
        }
        return new Page(found, all.hasNext() ? next : 0);
    }

    /** The versions of one target. Fails with {@code NotFound} if the principal may not read it. */
    public Page versions(Principal reader, TargetId target, Range range, long before, int max) {
        var _ = kernel.reads().read(reader, Action.READ, target);
        return versions(reader, target, addedBy(target), range, before, max);
    }

    /** The same for the target of that name that was removed last. Fails with {@code Denied} unless the reader is an administrator. */
    public Page removedVersions(Principal reader, TargetId target, Range range, long before, int max) {
        Removed removed = removed(reader, Series.versions(target));
        var bounded = new Range(
                range.since(), Comparators.min(range.until(), removed.last().plusMillis(1)));
        return versions(reader, target, removed.addedBy(), bounded, before, max);
    }

    /** What the device of such a target had at a time. Fails as {@link #removedVersions} does, and with {@code NotFound}. */
    public ArchivedDevice removedAt(Principal reader, TargetId target, Instant time) {
        Removed removed = removed(reader, Series.versions(target));
        DeviceVersion version = archive()
                .versionAt(target, removed.addedBy(), Comparators.min(time, removed.last()))
                .orElseThrow(() -> new Failure.NotFound(
                                "the archive of the removed target " + target + " has no version of that time")
                        .asException());
        ServedModel model = kernel.models()
                .find(version.model())
                .orElseThrow(() -> new Failure.NotFound("this version needs the model " + version.model()
                                + ", which the server no longer has; add that model again")
                        .asException());
        return ArchivedDevice.of(version, archive().configuration(version), model.model(), model);
    }

    /** The part of a series that belongs to a removed target, with the time of its last entry. */
    public record Removed(long addedBy, Instant last) {}

    /** Fails as {@link #removedAt} does. The rights of others go by names and labels, which may now be those of another target. */
    public Removed removed(Principal reader, Series series) {
        TargetId target = series.target();
        if (!kernel.authorizer().decide(reader, Action.ADMIN, TargetId.SYSTEM).isEverything()
                || !kernel.authorizer().decide(reader, Action.READ, target).allowsAnything()) {
            throw new Failure.Denied("only administrators read the archive of a removed target").asException();
        }
        return kernel.transactions()
                .earlierTargets()
                .lives(target)
                .lastRemoved()
                .flatMap(life ->
                        archive().lastBefore(series, life.removedBy()).map(last -> new Removed(life.addedBy(), last)))
                .orElseThrow(() ->
                        new Failure.NotFound("the archive has nothing of a removed target " + target).asException());
    }

    private Page versions(Principal reader, TargetId target, long addedBy, Range range, long before, int max) {
        Instant last = Comparators.max(range.until(), Instant.EPOCH).minusNanos(1);
        List<DeviceVersion> found = archive()
                .upTo(target, addedBy, last)
                .limit(1)
                .flatMap(newest -> archive().of(target, addedBy, Math.min(before, newest.index() + 1)))
                .takeWhile(version -> !version.time().isBefore(range.since()))
                .limit(max + 1L)
                .toList();
        return new Page(
                found.stream().limit(max).map(one -> seenBy(reader, one)).toList(),
                found.size() > max ? found.get(max).index() + 1 : 0);
    }

    /**
     * What a device had at a time, without access control; empty if the archive does not go back so far.
     *
     * @param served decodes it; null for the model of that time
     */
    public Optional<ArchivedDevice> at(TargetSnapshot present, Instant time, @Nullable ServedModel served) {
        return archive().at(present, addedBy(present.target()), time, kernel.models(), served);
    }

    /** Returns the time of a target's oldest version, if none is as old as a time. */
    public Optional<Instant> beginAfter(TargetId target, Instant time) {
        return archive().versionAt(target, addedBy(target), time).isPresent()
                ? Optional.empty()
                : archive().after(target, addedBy(target), time).map(DeviceVersion::time);
    }

    /** Whether a target has a version of its own. */
    public boolean hasAny(TargetId target) {
        return archive().stamp(target) != 0
                && archive().versionAt(target, addedBy(target), Instant.MAX).isPresent();
    }

    private DeviceVersion seenBy(Principal reader, DeviceVersion version) {
        var changes = new VisibleChanges(kernel.models(), kernel.authorizer());
        UnaryOperator<List<Edit>> seen = edits -> edits.isEmpty()
                ? edits
                : changes.of(new TargetChange(version.model(), version.revision(), edits), reader, version.target())
                        .edits();
        return version.withEdits(seen.apply(version.ownEdits()), seen.apply(version.deviceEdits()));
    }

    /** The transaction with which a target's archive begins. */
    public long addedBy(TargetId target) {
        return kernel.transactions().earlierTargets().lives(target).addedBy();
    }

    private DeviceArchive archive() {
        return new DeviceArchive(kernel.store(), kernel.clock());
    }
}
