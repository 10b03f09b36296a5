package dev.trimtab.core.southbound.backend;

/** A backend refused a change for a reason that trying again does not mend; the message is the backend's reason. */
public final class BackendRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean isRepeated;

    public BackendRefusedException(String reason) {
        this(reason, false);
    }

    public BackendRefusedException(String reason, boolean isRepeated) {
        super(reason);
        this.isRepeated = isRepeated;
    }

    /** Whether an adapter refuses only what it refused in the previous Set: its systems have all that is new since. */
    public boolean isRepeated() {
        return isRepeated;
    }
}
