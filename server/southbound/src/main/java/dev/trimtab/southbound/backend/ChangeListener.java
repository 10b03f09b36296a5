package dev.trimtab.southbound.backend;

import dev.trimtab.model.Path;

/** Receives a device's events about its configuration. Any thread may call it, and it does not block. */
public interface ChangeListener {
    /** Somebody else has changed the configuration, or events were lost. */
    void changed(Authors authors);

    /** Comes before {@link #changed} if the device names a user, so that the edit is certain. */
    default void edited() {}

    /** Comes before {@link #changed} if the event is a streamed value of a node. */
    default void streamed(Path node) {}

    /** The device sends events from now on. */
    void available();

    /** The device sends no events, so only the timer finds its drift. */
    void unavailable(String reason);
}
