package dev.trimtab.workflow.runtime;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds instances that were running at two crashes in a row. Thread-safe. See ADR 40.
 *
 * <p>A file says that the server runs; a start that finds it follows a crash. After a crash, each instance has a file of its own from when
 * it is resumed until it waits or stores its next state. A start that finds such a file follows the second crash. The files are empty, and
 * are not synced: they need to outlive the process only.
 */
public final class CrashGuard implements AutoCloseable {
    /** Finds nothing, for an engine without a folder. */
    public static final CrashGuard NONE = new CrashGuard(null);

    private static final Logger log = LoggerFactory.getLogger(CrashGuard.class);
    private static final String RUNNING = "running";

    private final @Nullable Path folder;
    /** The file of each instance that has not got anywhere since the crash. */
    private final Map<String, Path> suspects = new ConcurrentHashMap<>();

    private final Set<String> culprits = ConcurrentHashMap.newKeySet();

    CrashGuard(@Nullable Path folder) {
        this.folder = folder;
    }

    /** Reads what the last process has left; called once, before any instance is resumed. */
    void open(List<Instances.Kept> running) {
        if (folder == null) {
            return;
        }
        Set<Path> left = new HashSet<>();
        attempt(() -> {
            try (Stream<Path> files = Files.list(Files.createDirectories(folder))) {
                files.forEach(left::add);
            }
        });
        if (left.remove(folder.resolve(RUNNING))) {
            for (Instances.Kept kept : running) {
                Path file = folder.resolve(fileName(kept));
                suspects.put(kept.instance().id(), file);
                if (left.remove(file)) {
                    culprits.add(kept.instance().id());
                }
            }
        }
        left.forEach(file -> attempt(() -> Files.deleteIfExists(file)));
        attempt(() -> Files.write(folder.resolve(RUNNING), new byte[0]));
    }

    /** The name is another one once the instance has got further. Ids are hashed, since the folder is not encrypted. */
    private static String fileName(Instances.Kept kept) {
        return Hashing.sha256()
                .hashString(kept.instance().id() + " " + kept.record().version(), StandardCharsets.UTF_8)
                .toString();
    }

    /** Whether an instance was running at the last two crashes. */
    boolean isCulprit(String id) {
        return culprits.contains(id);
    }

    /** An instance begins to work. */
    void resuming(String id) {
        Path file = suspects.get(id);
        if (file != null) {
            attempt(() -> Files.write(file, new byte[0]));
        }
    }

    /** An instance has got to a wait or to the store. */
    void survived(String id) {
        Path file = suspects.remove(id);
        if (file != null) {
            culprits.remove(id);
            attempt(() -> Files.deleteIfExists(file));
        }
    }

    /** The server stops in order. */
    @Override
    public void close() {
        if (folder != null) {
            attempt(() -> Files.deleteIfExists(folder.resolve(RUNNING)));
        }
    }

    private interface FileWork {
        void run() throws IOException;
    }

    /** Workflows also run on a disk that takes no more files. */
    private static void attempt(FileWork work) {
        try {
            work.run();
        } catch (IOException e) {
            log.atWarn().setCause(e).log("a crash marker of workflows cannot be read or written");
        }
    }
}
