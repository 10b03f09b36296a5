package dev.trimtab.southbound.backend;

/** A backend did not answer, or cannot at present; the message says what was seen. */
public final class BackendUnavailableException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean unanswered;
    private boolean unfinished;
    private boolean throttled;
    private boolean reset;
    private boolean unread;

    /** The backend has answered that it cannot, or never got the request. */
    public BackendUnavailableException(String reason) {
        this(reason, false);
    }

    /** @param unanswered whether the request may have left and no answer came */
    public BackendUnavailableException(String reason, boolean unanswered) {
        super(reason);
        this.unanswered = unanswered;
    }

    /** The backend is still at work on the change, and says how far it is. */
    public static BackendUnavailableException unfinished(String progress) {
        var exception = new BackendUnavailableException(progress);
        exception.unfinished = true;
        return exception;
    }

    /** The backend is healthy, and takes no more calls for now. The change is then unfinished. */
    public static BackendUnavailableException throttled(String reason) {
        BackendUnavailableException exception = unfinished("the backend takes no more calls for now: " + reason);
        exception.throttled = true;
        return exception;
    }

    /** The backend has reset the call without an answer, and the connection has stayed. It may have carried the request out. */
    public static BackendUnavailableException reset(String reason) {
        var exception = new BackendUnavailableException(reason, true);
        exception.reset = true;
        return exception;
    }

    /**
     * Nothing is sent, since the read before it has failed.
     *
     * @param hasAnswered whether the device has answered that read. The change is then unfinished
     */
    public static BackendUnavailableException unread(String reason, boolean hasAnswered) {
        var exception = new BackendUnavailableException(reason);
        exception.unfinished = hasAnswered;
        exception.unread = true;
        return exception;
    }

    /** Whether this exception was made by {@link #unread}. */
    public boolean isUnread() {
        return unread;
    }

    /** Whether this exception was made by {@link #reset}. */
    public boolean isReset() {
        return reset;
    }

    /** Whether this exception was made by {@link #throttled}. */
    public boolean isThrottled() {
        return throttled;
    }

    /** Whether this exception was made by {@link #unfinished}. */
    public boolean isUnfinished() {
        return unfinished;
    }

    /** Whether the backend may still carry the request out. */
    public boolean isUnanswered() {
        return unanswered;
    }
}
