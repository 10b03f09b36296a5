package dev.trimtab.store.raft;

import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.impl.RaftServiceManager;
import io.atomix.protocols.raft.storage.snapshot.Snapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/**
 * The snapshot at an orderly stop, after which a start replays nothing.
 *
 * <p>Atomix takes a snapshot only when a file of the log is full, and completes it ten seconds later. It has no public way to take one
 * at once (ADR 0018).
 */
final class ClosingSnapshot {
    private ClosingSnapshot() {}

    /** Takes the snapshot and drops the files of the log before it; called when nothing is proposed any more. */
    static CompletableFuture<Void> take(RaftContext raft) {
        // While the log's thread waits, no entry is appended and Atomix begins no snapshot of its own.
        return CompletableFuture.runAsync(
                () -> {
                    var stateThread = raft.getServiceManager().executor();
                    CompletableFuture.runAsync(() -> write(raft), stateThread).join();
                    compact(raft);
                },
                raft.getThreadContext());
    }

    private static void write(RaftContext raft) {
        Path folder = raft.getStorage().directory().toPath();
        if (Files.exists(folder.resolve(RaftNode.GROUP + "-" + raft.getLastApplied() + ".snapshot"))) {
            return; // Atomix would append a second one to the same file
        }
        raft.getLogWriter().flush(); // a snapshot must not be ahead of the log on the disk
        Snapshot written = inMemory(raft.getServiceManager()).persist();
        try (var names = FileChannel.open(folder)) {
            names.force(true); // before the older snapshot is deleted
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        written.complete();
    }

    private static Snapshot inMemory(RaftServiceManager services) {
        try {
            Method snapshot = RaftServiceManager.class.getDeclaredMethod("snapshot");
            snapshot.setAccessible(true);
            return (Snapshot) snapshot.invoke(services);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no snapshot could be taken; the next start replays the log", e);
        }
    }

    private static void compact(RaftContext raft) {
        Snapshot newest = raft.getSnapshotStore().getCurrentSnapshot();
        if (newest != null) {
            raft.getLog().compact(newest.index());
        }
    }
}
