package dev.trimtab.feature.alarms.route;

/** A receiver has not taken something. The message is for people, and has no secret. */
public final class DeliveryException extends Exception {
    private final boolean isPartial;

    DeliveryException(String message) {
        this(message, false);
    }

    DeliveryException(String message, boolean isPartial) {
        super(message);
        this.isPartial = isPartial;
    }

    /** Whether some recipients have got it, so that it is not sent again. */
    boolean isPartial() {
        return isPartial;
    }
}
