package dev.trimtab.southbound.adapter;

/** An adapter cannot be loaded or started; the message says why, for the operator. */
public final class AdapterException extends Exception {
    AdapterException(String message) {
        super(message);
    }

    AdapterException(String message, Throwable cause) {
        super(message, cause);
    }
}
