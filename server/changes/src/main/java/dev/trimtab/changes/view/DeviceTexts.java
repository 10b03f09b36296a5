package dev.trimtab.changes.view;

import com.google.common.collect.Comparators;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.ArchiveLog;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceText;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.ArchiveService;
import dev.trimtab.southbound.archive.TextFetches;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.jgit.diff.DiffFormatter;
import org.eclipse.jgit.diff.HistogramDiff;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.jspecify.annotations.Nullable;

/** The archived texts of devices. No rule about paths can apply inside a text, so a reader gets all of it or nothing. Thread-safe. */
public record DeviceTexts(Kernel kernel) {
    /** Returns the text that a device had at a time, or the newest one if the time is null. */
    public DeviceText at(Principal reader, TargetId target, @Nullable Instant time) {
        Optional<String> off = TextFetches.whyOff(
                kernel.reads().read(reader, Action.READ, target).model());
        requireRight(reader, target);
        return new DeviceArchive(kernel.store(), kernel.clock())
                .textAt(target, new ArchiveService(kernel).addedBy(target), time == null ? Instant.MAX : time)
                .filter(_ -> off.isEmpty())
                .orElseThrow(() -> new Failure.NotFound("the archive has no text of target " + target
                                + (time == null ? "" : " as old as " + time)
                                + off.map(reason -> ": " + reason)
                                        .orElse("; 'trimtab targets test " + target + "' tries the request"))
                        .asException());
    }

    /** The same for the target of that name that was removed last. Fails as {@link ArchiveService#removed} does. */
    public DeviceText ofRemoved(Principal reader, TargetId target, @Nullable Instant time) {
        var archive = new ArchiveService(kernel);
        ArchiveService.Removed removed = archive.removed(reader, ArchiveLog.Series.texts(target));
        requireRight(reader, target);
        Optional<String> off = TextFetches.whyOff(
                archive.removedAt(reader, target, Instant.MAX).snapshot().model());
        return new DeviceArchive(kernel.store(), kernel.clock())
                .textAt(
                        target,
                        removed.addedBy(),
                        time == null ? removed.last() : Comparators.min(time, removed.last()))
                .filter(_ -> off.isEmpty())
                .orElseThrow(() -> new Failure.NotFound(
                                "the archive of the removed target " + target + " has no text of that time")
                        .asException());
    }

    private void requireRight(Principal reader, TargetId target) {
        if (!kernel.authorizer().decide(reader, Action.READ_TEXT, target).isEverything()) {
            throw new Failure.Denied(
                            "the text of a device has its secrets, and needs the right read-text on all of target "
                                    + target)
                    .asException();
        }
    }

    /** Returns the hunks of a unified diff; empty if the texts are the same. */
    public static String difference(DeviceText from, DeviceText to) {
        var before = new RawText(from.text().getBytes(StandardCharsets.UTF_8));
        var after = new RawText(to.text().getBytes(StandardCharsets.UTF_8));
        var hunks = new ByteArrayOutputStream();
        try (var formatter = new DiffFormatter(hunks)) {
            formatter.format(new HistogramDiff().diff(RawTextComparator.DEFAULT, before, after), before, after);
        } catch (IOException e) {
            throw new UncheckedIOException("memory takes every write", e);
        }
        return hunks.toString(StandardCharsets.UTF_8);
    }
}
