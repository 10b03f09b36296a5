package dev.trimtab.cluster;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Finds out whether a disk hangs. While a member stores nothing, another thread forces one byte to its disk. An idle member needs that too,
 * because a request may wait for the disk before it reaches Raft. Used by one thread, which it never blocks.
 */
final class DiskProbe {
    private static final int QUIET_UNITS = 2;
    private static final int HANGS_UNITS = StallTimer.CONFIRMED_UNITS - QUIET_UNITS;
    private static final int SPARE_CARRIERS = 32;

    private final long ticksPerUnit;
    private volatile boolean isUnderWay;
    private long progress;

    /** Counts the ticks since the member's last progress, or since the start of the last probe if that is later. */
    private long quiet;

    private boolean hasSpareCarriers;

    DiskProbe(Duration electionTimeout) {
        this.ticksPerUnit = StallTimer.ticksPerUnit(electionTimeout);
    }

    /** Counts one tick, and returns whether the disk hangs. Any change of {@code progressNow} shows that the disk works. */
    boolean observe(Path file, long progressNow) {
        quiet = progressNow == progress ? quiet + 1 : 0;
        progress = progressNow;
        if (!isUnderWay && quiet >= QUIET_UNITS * ticksPerUnit) {
            isUnderWay = true;
            quiet = 0;
            Thread.ofPlatform().daemon().name("trimtab-disk-probe").start(() -> force(file));
        }
        boolean isPending = isUnderWay;
        keepSpareCarriers(isPending && quiet >= ticksPerUnit);
        return isPending && quiet >= HANGS_UNITS * ticksPerUnit;
    }

    /** A virtual thread keeps its carrier while it waits for a file. A few of them would silence the probes, the metrics and the cluster port. */
    private void keepSpareCarriers(boolean areNeeded) {
        if (areNeeded != hasSpareCarriers) {
            hasSpareCarriers = areNeeded;
            var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
            synchronized (DiskProbe.class) {
                scheduler.setParallelism(scheduler.getParallelism() + (areNeeded ? SPARE_CARRIERS : -SPARE_CARRIERS));
            }
        }
    }

    private void force(Path file) {
        try (var channel = FileChannel.open(file, CREATE, WRITE)) {
            channel.write(ByteBuffer.allocate(1));
            channel.force(false);
        } catch (IOException _) {
            // A disk that refuses has answered. The log reports its own failed writes.
        } finally {
            isUnderWay = false;
        }
    }
}
