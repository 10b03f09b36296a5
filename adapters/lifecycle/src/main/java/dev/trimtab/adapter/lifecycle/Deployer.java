package dev.trimtab.adapter.lifecycle;

import dev.trimtab.adapter.kit.BackendException;
import java.util.List;

/** One way to deploy, for one cluster. For one thread; calls block. */
interface Deployer extends AutoCloseable {
    /**
     * Makes the cluster run these releases and no others of ours, and reads how they are. A release that fails holds up no other. The
     * observation has a problem as long as a release that is not wanted is still there.
     *
     * @throws BackendException when the cluster cannot be read
     */
    Observation converge(Destination destination, List<ReleaseSpec> releases) throws BackendException;

    /** Whether the worker is woken by every change, so that it need not poll often. */
    default boolean isWatched() {
        return false;
    }

    @Override
    void close();
}
