package dev.trimtab.api.sequence;

/** The product has done something wrong. A shorter script has the same fault if it breaks the same invariant. */
public final class BrokenInvariant extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String invariant;

    public BrokenInvariant(String invariant, Object details) {
        super("broken: " + invariant + ": " + details, details instanceof Throwable cause ? cause : null);
        this.invariant = invariant;
    }

    public static void unless(boolean holds, String invariant, Object details) {
        if (!holds) {
            throw new BrokenInvariant(invariant, details);
        }
    }

    public String invariant() {
        return invariant;
    }
}
