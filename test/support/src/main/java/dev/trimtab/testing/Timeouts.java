package dev.trimtab.testing;

import java.time.Duration;

/** Timeouts that only a fault reaches, however busy the machine is. A test of a timeout sets its own. */
public final class Timeouts {
    /** For test servers. With the 5 s of production, a write that waits behind many others gets 503 on a busy machine. */
    public static final Duration COMMIT = Duration.ofMinutes(2);

    /** The same as the value of the setting {@code commit-timeout-ms}. */
    public static final String COMMIT_MILLIS = Long.toString(COMMIT.toMillis());

    /** For a condition that a test waits for. Awaitility's own default is 10 s. */
    public static final Duration AWAIT = Duration.ofMinutes(2);

    private Timeouts() {}
}
