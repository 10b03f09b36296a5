package dev.trimtab.connections;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The retry policy: the pause doubles with each failure in a row. The caller counts the failures, waits, and decides when to give up.
 *
 * @param first the pause after the first failure
 * @param max no pause is longer, not even the first
 */
public record Backoff(Duration first, Duration max) {
    /** For background work that has no reason for other bounds. */
    public static final Backoff DEFAULT = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10));

    private static final double JITTER = 0.2;
    private static final int QUICK_REDIALS = 10;
    private static final Backoff LONG_OUTAGE = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(1));

    /** The pause after so many failures, less up to a fifth by chance, so that those who failed together do not retry together. */
    public Duration after(int failures) {
        Duration pause = withoutJitter(failures);
        return pause.minusMillis(
                (long) (pause.toMillis() * ThreadLocalRandom.current().nextDouble(JITTER)));
    }

    /** The pause before connecting again. A peer that is still away after ten tries is tried less and less often, down to once a minute. */
    public Duration beforeRedial(int failures) {
        return failures <= QUICK_REDIALS ? after(failures) : LONG_OUTAGE.after(failures - QUICK_REDIALS);
    }

    /** The longest that {@link #after} can be. */
    public Duration withoutJitter(int failures) {
        Duration pause = first;
        for (int i = 1; i < failures && pause.isPositive() && pause.compareTo(max) < 0; i++) {
            pause = pause.multipliedBy(2);
        }
        return pause.compareTo(max) < 0 ? pause : max;
    }

    /** Whether to log this failure. The 1st, 2nd, 4th and so on are logged, so that a lasting fault does not fill the log. */
    public static boolean isLogged(int failures) {
        return Integer.bitCount(failures) == 1;
    }
}
