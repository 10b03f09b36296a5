package dev.trimtab.southbound.archive;

import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceLosses;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Decides whether a version has lost most of its device. Defaults do not count, since a device shows them after a reset too.
 *
 * @param good the last version that is not doubted
 * @param own the nodes that the server has written or deleted since
 * @param refilled the managed nodes that the device has lost and got again
 * @param wasDoubted whether the version before is doubted
 */
record Doubt(TargetSnapshot good, Set<Path> own, Set<Path> refilled, boolean wasDoubted) {
    /** @param managed what the server writes again after a reset */
    boolean isRaisedBy(ArchivedDevice device, TargetSnapshot managed) {
        Set<Path> had = TreeParts.values(good);
        Set<Path> has = TreeParts.values(device.snapshot());
        had.removeIf(value -> !has.contains(value) && (Nodes.isWithin(value, own) || device.hasSkipped(value)));
        List<Path> lost = had.stream().filter(value -> !has.contains(value)).toList();
        if (lost.isEmpty()) {
            return false;
        }
        if (has.isEmpty() || DeviceLosses.isMost(lost.size(), had.size())) {
            return true;
        }
        // A correction hides a reset, however much of the device is managed. So after one only the values of others
        // count.
        long missed = lost.size()
                + has.stream().filter(value -> Nodes.isWithin(value, refilled)).count();
        if (!wasDoubted && !DeviceLosses.isMost(missed, had.size())) {
            return false;
        }
        Set<Path> ours = TreeParts.values(managed);
        return 2 * without(lost, ours) > without(had, ours);
    }

    private static long without(Collection<Path> values, Set<Path> others) {
        return values.stream().filter(value -> !others.contains(value)).count();
    }
}
