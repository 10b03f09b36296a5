package dev.trimtab.core.southbound.backend;

import java.time.Duration;

/** How long to wait before something that failed is tried again. */
public final class Pauses {
    private Pauses() {}

    /** The pause after this one: twice as long, and {@code max} at most. */
    public static Duration after(Duration pause, Duration max) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(max) > 0 ? max : twice;
    }
}
