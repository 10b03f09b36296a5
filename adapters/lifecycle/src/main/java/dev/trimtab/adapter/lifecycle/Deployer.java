package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import java.util.List;

/** One way to deploy, for one cluster. For one thread; calls block. */
interface Deployer extends AutoCloseable {
    /**
     * Makes the cluster run these releases, removes those that the ledger says, and reads how they are. A release that fails holds up no
     * other. The observation has a problem as long as a release that is due for removal is still there.
     *
     * @throws BackendException when the cluster cannot be read
     */
    Observation converge(Destination destination, List<ReleaseSpec> releases) throws BackendException;

    /** What the last pass found with the adapter's labels, and in neither ledger nor configuration; for people. */
    List<String> leftBehind();

    /** Whether it is changing a release in the background. It wakes the worker at the end. */
    default boolean isBusy() {
        return false;
    }

    /** Whether the worker is woken by every change, so that it need not poll often. */
    default boolean isWatched() {
        return false;
    }

    @Override
    void close();
}
