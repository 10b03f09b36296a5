package dev.trimtab.adapter.kit;

/** The system understood and said no; the same configuration will be refused again. */
public final class BackendRefusedException extends BackendException {
    private static final long serialVersionUID = 1;

    private final boolean isRepeated;

    public BackendRefusedException(String reason) {
        this(reason, false);
    }

    /** A refusal of which it is known whether it {@linkplain #isRepeated is repeated}. */
    public BackendRefusedException(String reason, boolean isRepeated) {
        super(reason, null);
        this.isRepeated = isRepeated;
    }

    /** Whether only what was refused before is refused again: the systems have all that is new since the previous call. */
    public boolean isRepeated() {
        return isRepeated;
    }
}
