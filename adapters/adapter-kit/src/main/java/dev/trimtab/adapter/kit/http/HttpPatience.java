package dev.trimtab.adapter.kit.http;

import java.time.Duration;

/**
 * How patient a client is.
 *
 * @param requestTimeout longest wait for one answer
 * @param attemptsMax most attempts at one write that fails in passing, 1 or more; a read is tried once, since checks repeat it
 * @param retryPause pause before the second attempt; doubles with each further one, as {@link dev.trimtab.connections.Backoff} says
 */
public record HttpPatience(Duration requestTimeout, int attemptsMax, Duration retryPause) {
    public HttpPatience {
        if (attemptsMax < 1) {
            throw new IllegalArgumentException("attempts-max is less than 1: " + attemptsMax);
        }
    }

    public static HttpPatience defaults() {
        return new HttpPatience(Duration.ofSeconds(5), 3, Duration.ofMillis(200));
    }
}
