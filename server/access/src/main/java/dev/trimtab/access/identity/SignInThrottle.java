package dev.trimtab.access.identity;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.connections.Backoff;
import dev.trimtab.engine.failure.Failure;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;

/**
 * Slows down who guesses passwords, or begins sign-ins and never ends them: five attempts are free, then each failed one doubles the wait,
 * from one second up to a minute. A success, or a quarter of an hour without an attempt, starts again.
 *
 * <p>For passwords {@link PasswordThrottle} says what is counted together. Who gives no name goes by their
 * address. An attempt counts as failed from its start, so that a hundred at once do not all count as the first.
 */
public final class SignInThrottle {
    static final int FREE_ATTEMPTS = 5;
    static final Duration LONGEST_WAIT = Duration.ofMinutes(1);
    static final Duration FORGOTTEN_AFTER = Duration.ofMinutes(15);
    private static final Backoff WAITS = new Backoff(Duration.ofSeconds(1), LONGEST_WAIT);
    private static final int NAMES_MAX = 10_000;

    private final InstantSource clock;
    private final Cache<String, Attempts> attempts;

    private record Attempts(int failed, Instant last) {
        Instant nextAt() {
            return failed < FREE_ATTEMPTS ? last : last.plus(WAITS.withoutJitter(failed - FREE_ATTEMPTS + 1));
        }
    }

    public SignInThrottle(InstantSource clock) {
        this.clock = clock;
        this.attempts = CacheBuilder.newBuilder()
                .maximumSize(NAMES_MAX)
                .expireAfterWrite(FORGOTTEN_AFTER)
                .ticker(new ClockTicker(clock))
                .build();
    }

    /** Counts an attempt, or throws {@code Throttled} when it comes too early; one that comes too early is not counted. */
    public synchronized void begin(String name) {
        Instant now = clock.instant();
        Attempts before = Objects.requireNonNullElse(attempts.getIfPresent(name), new Attempts(0, now));
        Duration wait = Duration.between(now, before.nextAt());
        if (wait.isPositive()) {
            throw new Failure.Throttled("too many failed sign-ins, try again later", wait).asException();
        }
        attempts.put(name, new Attempts(before.failed() + 1, now));
    }

    public synchronized void succeeded(String name) {
        attempts.invalidate(name);
    }
}
