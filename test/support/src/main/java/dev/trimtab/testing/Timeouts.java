package dev.trimtab.testing;

import java.time.Duration;
import java.util.Map;

/** Timeouts that only a fault reaches, however busy the machine is. A test of a timeout sets its own. */
public final class Timeouts {
    /** For test servers. With the 5 s of production, a write that waits behind many others gets 503 on a busy machine. */
    public static final Duration COMMIT = Duration.ofMinutes(2);

    /** The settings of a test server that give its commits and its plugins' hooks that long. */
    public static final Map<String, String> SETTINGS = Map.of(
            "commit-timeout-ms", Long.toString(COMMIT.toMillis()),
            "plugin-timeout-ms", Long.toString(COMMIT.toMillis()));

    /** For a condition that a test waits for. Awaitility's own default is 10 s. */
    public static final Duration AWAIT = Duration.ofMinutes(2);

    private Timeouts() {}
}
