package dev.trimtab.store.keys;

/**
 * The keys of one node, and how far it has got with a new data key. Nodes of two releases exchange it, so fields are only added.
 *
 * @param keyFile id of the key that wraps its keyring
 * @param dataKey id of the active one
 * @param percent of the history that has the active key
 * @param problem what keeps it from going on; empty if nothing does
 */
public record NodeKeys(String keyFile, String dataKey, Stage stage, int percent, String problem) {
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
