package dev.trimtab.model;

/** A plugin does not carry out an action, and has done nothing. */
public final class ActionRefusedException extends Exception {
    private static final long serialVersionUID = 1;

    /**
     * A refusal.
     *
     * @param reason a sentence for the caller, without secrets
     */
    public ActionRefusedException(String reason) {
        super(reason);
    }
}
