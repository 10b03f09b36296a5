package dev.trimtab.core.command;

/**
 * What an author says of a change beside its content. A commit, an undo and the commit of a draft all have these terms.
 *
 * @param comment why, for the history; at most 1,000 characters
 * @param idempotencyKey at most 200 characters; a second command of the same principal with the same key answers the first one's
 *     result; empty for none
 * @param dryRun whether to stop before the commit
 * @param noOverwrite whether it is refused if it may overwrite a value that somebody else has set at a backend
 * @param consent the destructive effects that it may have
 */
public record Terms(String comment, String idempotencyKey, boolean dryRun, boolean noOverwrite, Consent consent) {
    public static final Terms NONE = new Terms("", "", false);

    /** Creates terms without consent. */
    public Terms(String comment, String idempotencyKey, boolean dryRun) {
        this(comment, idempotencyKey, dryRun, false, Consent.NONE);
    }

    public Terms commented(String text) {
        return new Terms(text, idempotencyKey, dryRun, noOverwrite, consent);
    }

    /** Returns these terms with a comment, unless they have one. */
    public Terms orCommented(String text) {
        return comment.isEmpty() ? commented(text) : this;
    }

    public Terms withKey(String key) {
        return new Terms(comment, key, dryRun, noOverwrite, consent);
    }

    public Terms asDryRun() {
        return new Terms(comment, idempotencyKey, true, noOverwrite, consent);
    }

    public Terms withNoOverwrite(boolean wanted) {
        return new Terms(comment, idempotencyKey, dryRun, wanted, consent);
    }

    /** Returns these terms with more consent. */
    public Terms allowing(Consent more) {
        return new Terms(comment, idempotencyKey, dryRun, noOverwrite, consent.and(more));
    }
}
