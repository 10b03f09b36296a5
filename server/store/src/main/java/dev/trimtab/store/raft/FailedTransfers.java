package dev.trimtab.store.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Deletes what failed transfers of snapshots have left. Ratis receives each one into a folder of its own, and deletes none of them.
 *
 * <p>An empty file takes the place of a folder, so a transfer that was only slow fails and begins again. Ratis would otherwise make the folder
 * anew, and install a snapshot that lacks its first files. Not thread-safe.
 */
final class FailedTransfers {
    private static final int BLOCKED_MAX = 1000;

    private final Path received;
    private final Deque<Path> blocked = new ArrayDeque<>();
    private Map<Path, Long> sizes = Map.of();

    /** @param received has the folders */
    FailedTransfers(Path received) {
        this.received = received;
    }

    /** Deletes those that have not grown since the last call. Ratis must write nothing meanwhile. */
    void deleteStalled() throws IOException {
        Map<Path, Long> present = new HashMap<>();
        for (Path transfer : DurableFiles.list(received)) {
            if (Files.isDirectory(transfer)) {
                present.put(transfer, bytes(transfer));
            }
        }
        for (Map.Entry<Path, Long> transfer : present.entrySet()) {
            if (transfer.getValue().equals(sizes.get(transfer.getKey()))) {
                DurableFiles.delete(transfer.getKey());
                blocked.add(Files.createFile(transfer.getKey()));
            }
        }
        sizes = present;
        while (blocked.size() > BLOCKED_MAX) {
            Files.deleteIfExists(blocked.remove());
        }
    }

    private static long bytes(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
