package dev.trimtab.core.transaction;

import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.engine.failure.Failure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hears of each command. For metrics and traces; it must be quick. */
@FunctionalInterface
public interface CommitObserver {
    /** A command has arrived. Called on the caller's thread. */
    Observation begin();

    /** Follows one command. */
    @FunctionalInterface
    interface Observation {
        /** Called on the committer's thread, before any reader or backend sees the transaction. */
        default void committed(long transaction) {}

        /**
         * The command is over. Called on the caller's thread.
         *
         * @param transaction 0 if it has committed nothing, or repeats an earlier command
         * @param failure null if it was accepted
         */
        void answered(List<Stopwatch.Stage> stages, long transaction, @Nullable Failure failure);
    }
}
