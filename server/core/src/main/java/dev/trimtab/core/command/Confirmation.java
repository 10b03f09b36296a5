package dev.trimtab.core.command;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import java.time.Duration;

/**
 * Asks that a change is undone unless somebody confirms it in time: a confirmed commit.
 *
 * @param id whoever confirms or cancels the commit names it
 * @param within from the commit to the deadline
 */
public record Confirmation(String id, Duration within) {
    /** The key prefix of the records that lock targets. */
    public static final String LOCKS = "commit-locks/";

    private static final int ID_MAX = 200;
    public static final Duration WITHIN_MAX = Duration.ofDays(1);

    /** @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} */
    public Confirmation {
        if (id.isEmpty() || id.length() > ID_MAX || id.chars().anyMatch(Character::isISOControl)) {
            throw malformed("the id of a commit has 1 to " + ID_MAX + " characters, and no control characters");
        }
        if (!within.isPositive() || within.compareTo(WITHIN_MAX) > 0) {
            throw malformed("the time to confirm a commit is more than 0 and at most 24 hours");
        }
    }

    private static FailureException malformed(String message) {
        return new Failure.Malformed(Path.ROOT, message).asException();
    }
}
