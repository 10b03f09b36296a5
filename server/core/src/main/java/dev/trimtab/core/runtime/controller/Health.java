package dev.trimtab.core.runtime.controller;

/** The overall health of the server. */
public enum Health {
    /** Every controller works. */
    UP,
    /** The server takes requests, but some background work fails. */
    DEGRADED,
    /** The server should get no requests: it is stopping, its store has stopped, or an essential controller keeps failing. */
    DOWN
}
