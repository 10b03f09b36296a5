package dev.trimtab.store.keys;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The keys of one node, and how far it has got with a new data key. Nodes of two releases exchange it, so fields are only added.
 *
 * @param keyFile id of the key that wraps its keyring
 * @param dataKey id of the active one
 * @param percent of the history that has the active key
 * @param problem what keeps it from going on; empty if nothing does
 * @param file null from release 0.5.0, which switches to a new key file by itself
 */
public record NodeKeys(
        String keyFile,
        String dataKey,
        Stage stage,
        int percent,
        String problem,
        @Nullable KeyFile file) {
    /**
     * The key file as it is now.
     *
     * @param offered id of its first key; empty if there is a problem
     * @param opens whether the node could start with it
     * @param problem why it is not used; empty if it is good
     * @param ids of all its keys; empty if it cannot be read
     */
    public record KeyFile(String offered, boolean opens, String problem, List<String> ids) {}

    /** Ids of the keys that a thief of its disk would have. */
    Stream<String> held() {
        return Stream.concat(file == null ? Stream.empty() : file.ids().stream(), Stream.of(keyFile));
    }

    /** Id of the key that it is ready to wrap with; empty for none. */
    public String offered() {
        return file == null ? keyFile : file.offered();
    }

    /** What it rewrites or waits for, in this order. */
    public enum Stage {
        HISTORY,
        CHECKPOINTS,
        /** The leader has to fill the log. */
        LOG,
        SNAPSHOTS,
        /** None of its files needs an older key. */
        DONE
    }
}
