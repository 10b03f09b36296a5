package dev.trimtab.changes;

import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Terms;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a request says of a change beside its content.
 *
 * @param patience how long to wait for the backends; null for not at all
 * @param requestsApproval whether a change that needs a second person becomes a request for approval
 * @param abandoned whether the client has left, so that nobody waits for the answer
 */
public record Options(
        Terms terms, How how, @Nullable Duration patience, boolean requestsApproval, BooleanSupplier abandoned) {
    /** Returns the options of a change for whose backends nobody waits. */
    public static Options of(Terms terms, How how) {
        return new Options(terms, how, null, false, () -> false);
    }

    public Options on(Terms others) {
        return new Options(others, how, patience, requestsApproval, abandoned);
    }

    /** Returns these options with a comment, unless they have one. */
    public Options orCommented(String text) {
        return on(terms.orCommented(text));
    }

    public Options waiting(Duration duration) {
        return new Options(terms, how, duration, requestsApproval, abandoned);
    }

    /** Returns the options of a dry run that waits for no backend. */
    public Options asDryRun() {
        return new Options(terms.asDryRun(), how, null, requestsApproval, abandoned);
    }

    /** Returns null unless the change is a confirmed commit. */
    public @Nullable Confirmation confirmation() {
        return how instanceof How.Timed timed ? timed.confirmation() : null;
    }
}
