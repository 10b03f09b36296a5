package dev.trimtab.feature.alarms.route;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A receiver has not taken something. The message is for people, and has no secret. */
public final class DeliveryException extends Exception {
    private final boolean isPartial;
    private final @Nullable Duration retryAfter;

    DeliveryException(String message) {
        this(message, false);
    }

    DeliveryException(String message, boolean isPartial) {
        super(message);
        this.isPartial = isPartial;
        this.retryAfter = null;
    }

    /** The receiver is busy or down, whatever it is sent. */
    DeliveryException(String message, Duration retryAfter) {
        super(message);
        this.isPartial = false;
        this.retryAfter = retryAfter;
    }

    /** Empty if the events themselves may be the cause. */
    Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }

    /** Whether some recipients have got it, so that it is not sent again. */
    boolean isPartial() {
        return isPartial;
    }
}
