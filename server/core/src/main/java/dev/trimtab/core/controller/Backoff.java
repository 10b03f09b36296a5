package dev.trimtab.core.controller;

import java.time.Duration;

/** The retry policy of background work: it never gives up, and waits twice as long after each failure, from 100 ms to 10 s. */
public final class Backoff {
    private static final long FIRST_MILLIS = 100;
    private static final long MAX_MILLIS = 10_000;

    private Backoff() {}

    /** How long to wait after so many failures in a row, at least one. */
    public static Duration after(int failures) {
        return Duration.ofMillis(Math.min(MAX_MILLIS, FIRST_MILLIS << Math.min(failures - 1, 16)));
    }

    /** Whether to log this failure. The 1st, 2nd, 4th and so on are logged, so that a lasting fault does not fill the log. */
    public static boolean isLogged(int failures) {
        return Integer.bitCount(failures) == 1;
    }
}
