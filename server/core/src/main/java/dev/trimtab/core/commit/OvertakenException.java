package dev.trimtab.core.commit;

/** What a candidate was built on did not come to be: nothing is committed, and the command has to be built again. */
public final class OvertakenException extends RuntimeException {
    private static final long serialVersionUID = 1;

    OvertakenException() {
        super("another change came first", null, false, false);
    }
}
