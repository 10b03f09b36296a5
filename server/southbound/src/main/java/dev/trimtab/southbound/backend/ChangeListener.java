package dev.trimtab.southbound.backend;

/** Receives a device's events about its configuration. Any thread may call it, and it does not block. */
public interface ChangeListener {
    /** Somebody else has changed the configuration, or events were lost. */
    void changed(Authors authors);

    /** The device sends events from now on. */
    void available();

    /** The device sends no events, so only the timer finds its drift. */
    void unavailable(String reason);
}
