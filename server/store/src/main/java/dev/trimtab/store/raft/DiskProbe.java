package dev.trimtab.store.raft;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;

/** Finds out whether a disk hangs, by forcing one byte to it on another thread. Used by one thread, which it never blocks. */
public final class DiskProbe {
    private final Path file;
    private final Duration patience;
    private volatile boolean isUnderWay;
    private long began;

    DiskProbe(Path file, Duration patience) {
        this.file = file;
        this.patience = patience;
        this.began = System.nanoTime() - patience.toNanos();
    }

    /** Begins a probe, unless the last one is recent or has not ended. */
    public void start() {
        if (!isUnderWay && isOld()) {
            isUnderWay = true;
            began = System.nanoTime();
            Thread.ofPlatform().daemon().name("trimtab-disk-probe").start(this::force);
        }
    }

    public boolean hangs() {
        return isUnderWay && isOld();
    }

    private boolean isOld() {
        return System.nanoTime() - began >= patience.toNanos();
    }

    private void force() {
        try (var channel = FileChannel.open(file, CREATE, WRITE, DELETE_ON_CLOSE)) {
            channel.write(ByteBuffer.allocate(1));
            channel.force(true);
        } catch (IOException _) {
            // A disk that refuses has answered. The log reports its own failed writes.
        } finally {
            isUnderWay = false;
        }
    }
}
