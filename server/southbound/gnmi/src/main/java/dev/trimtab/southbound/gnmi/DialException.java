package dev.trimtab.southbound.gnmi;

/** No channel can be opened, because of the credentials or the adapter. The message says why, for the operator. */
final class DialException extends Exception {
    DialException(String message) {
        super(message);
    }

    DialException(String message, Throwable cause) {
        super(message, cause);
    }
}
