package dev.trimtab.api.rest.http;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.engine.failure.Failure;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Bounds how many requests one user makes in a second, so that a program that runs wild leaves room for the others.
 *
 * <p>Who was quiet for a second may send a second's worth at once; then each request must be as far from the one before as the rate says.
 * May be called from any number of threads. Source: the generic cell rate algorithm, ITU-T I.371.
 */
public final class RequestRate {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();
    private static final int USERS_MAX = 10_000;

    private final long interval;
    private final LongSupplier nanoTime;
    /** For each user the time at which everything that was sent so far would have been sent at an even rate. */
    private final Cache<String, AtomicLong> evenTimes = CacheBuilder.newBuilder()
            .maximumSize(USERS_MAX)
            .expireAfterAccess(Duration.ofMinutes(1))
            .build();

    /** @param perSecond 0 for any number */
    public RequestRate(int perSecond, LongSupplier nanoTime) {
        this.interval = perSecond == 0 ? 0 : SECOND / perSecond;
        this.nanoTime = nanoTime;
    }

    /**
     * Counts one request of a user.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Throttled} for a request too many, which is not counted
     */
    public void count(String user) {
        if (interval == 0) {
            return;
        }
        long now = nanoTime.getAsLong();
        evenTimes.asMap().computeIfAbsent(user, _ -> new AtomicLong(now)).updateAndGet(evenTime -> {
            long next = (evenTime - now < 0 ? now : evenTime) + interval;
            if (next - now > SECOND) {
                throw new Failure.Throttled(
                                "more requests of user " + user + " in a second than the server takes",
                                Duration.ofNanos(next - now - SECOND))
                        .asException();
            }
            return next;
        });
    }
}
