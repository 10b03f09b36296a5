package dev.trimtab.feature.alarms.route;

/** A receiver has not taken something. The message is for people, and has no secret. */
public final class DeliveryException extends Exception {
    DeliveryException(String message) { super(message); }
}
