package dev.trimtab.adapter.kit.objects;

import java.net.URI;
import java.util.Optional;

/** When the kit calls a system, and how much it sends at a time. Optional abilities of a {@link SystemClient}. */
public interface ClientScheduling {
    /**
     * Whether each system converges on its own, in the background. A change is then accepted without waiting for any system, and the
     * status of each says how far it is. Its transaction is pending until the systems have the objects that it alters (ADR 98).
     * Nothing is rolled back: a refused object is tried again later, and the other objects are written.
     * An object must not move from one system to another. Source: ADR 47.
     */
    default boolean convergesInBackground() {
        return false;
    }

    /** See {@link dev.trimtab.adapter.kit.Backend#wantsEachTransaction}. */
    default boolean wantsEachTransaction() {
        return false;
    }

    /** Whether a system that {@linkplain #convergesInBackground converges in the background} gets each transaction, or only the newest. */
    default boolean wantsEachTransaction(URI system) {
        return wantsEachTransaction();
    }

    /** Who writes the kind of which a change may have thousands, if there is one. Always the same answer. */
    default Optional<BulkWriter> bulkWriter() {
        return Optional.empty();
    }

    /**
     * Whether the client watches a system at this moment and calls {@link ClientContext#changed} for it. The kit then does not poll it
     * while all is well, apart from a check every ten minutes. Returns at once.
     */
    default boolean isWatching(URI system) {
        return false;
    }

    /** A check of all targets at a system begins. A client may then read the system once for all of them. Returns at once. */
    default void beginCheck(URI system) {}

    /** No target has objects at a system any more: connections and watches can be closed. A later change may use it again. */
    default void disconnect(URI system) {}
}
