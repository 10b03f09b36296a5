package dev.trimtab.adapter.kit;

/** Keeps an adapter on a deposed leader from writing what the new leader no longer wants. Thread-safe. */
@FunctionalInterface
public interface Fence {
    /** For an adapter in a process of its own, which follows the term of each Set instead. */
    Fence NONE = () -> {};

    /**
     * Returns if this node still leads. Call it right before each write to a system, after any wait.
     *
     * @throws BackendUnavailableException if it does not, or cannot tell
     */
    void check() throws BackendUnavailableException;
}
