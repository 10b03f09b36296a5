package dev.trimtab.changes.view;

import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.records.ChangeLog;
import java.time.Instant;

/** Lets a person say that a device is right to have lost most of its configuration. Thread-safe. */
public record DoubtedVersions(Kernel kernel, Backends backends) {
    /** Accepts the newest version, and returns its time. A later restore may delete all that it lacks, so that needs the right to write everything. */
    public Instant accept(Principal principal, TargetId target) {
        var _ = kernel.reads().read(principal, Action.READ, target);
        if (!kernel.authorizer().decide(principal, Action.WRITE, target).isEverything()) {
            throw new Failure.Denied("accepting a version needs the right to write all of target " + target)
                    .asException();
        }
        var archive = new DeviceArchive(kernel.store(), kernel.clock());
        long addedBy = new ChangeLog(kernel.store(), kernel.transactions().earlierTargets()).addedBy(target);
        DeviceVersion newest = archive.versionAt(target, addedBy, Instant.MAX)
                .filter(DeviceVersion::isDoubted)
                .orElseThrow(() -> new Failure.FailedPrecondition(
                                "the newest version of target " + target + " is not doubted")
                        .asException());
        if (!backends.accept(newest)) {
            throw new Failure.FailedPrecondition(
                            "target " + target + " has just got a newer version; look at that first")
                    .asException();
        }
        return newest.time();
    }
}
