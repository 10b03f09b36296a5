package dev.trimtab.adapter.kit.objects;

import java.util.Set;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the user of an adapter does and is told. The {@link Judge} gets nothing else, besides the system's records. */
sealed interface Told {

    /** The ways to commit a transaction. */
    enum Kind {
        CHANGE,
        IMPORT,
        UNDO,
        UNDO_OF_IMPORT
    }

    /** The results of a delivery. */
    enum Result {
        APPLIED,
        REFUSED,
        PENDING
    }

    /**
     * A transaction is committed, and not sent yet.
     *
     * @param undone the number of the transaction that it takes back; -1 for none
     * @param preview null if the dry run says that it has none
     */
    record Committed(
            int number,
            Kind kind,
            int undone,
            Map<String, Integer> configuration,
            @Nullable String preview) implements Told {}

    /** The transactions up to one with this number were sent. */
    record Answered(int number, Result result, String message) implements Told {}

    /**
     * A target's state.
     *
     * @param drift by record; null if it is not known
     */
    record Compared(@Nullable Map<String, String> drift) implements Told {}

    /** The user has consented to effects, such as {@code delete a}. That lasts until all that waits is applied. */
    record Consented(Set<String> effects) implements Told {}

    /** The user asks for a correction. It is over with the first answer that is not pending. */
    record Correcting() implements Told {}

    /** The background check has run, and has written these corrections to the audit log. */
    record Checked(String audit) implements Told {}

    /** Nobody is told of this, but the judge sees it at the system. */
    record ColleagueWrote(String name) implements Told {}

    /** The system begins or ceases to fail each read. */
    record ReadsFail(boolean fail) implements Told {}

    record Restarted() implements Told {}
}
