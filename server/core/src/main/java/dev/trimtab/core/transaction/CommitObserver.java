package dev.trimtab.core.transaction;

import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.engine.failure.Failure;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hears of each command when it is answered, on the caller's thread. For metrics and traces; it must be quick. */
@FunctionalInterface
public interface CommitObserver {
    /**
     * A command is over.
     *
     * @param transaction 0 if it has committed nothing, or repeats an earlier command
     * @param failure null if it was accepted
     */
    void answered(List<Stopwatch.Stage> stages, long transaction, @Nullable Failure failure);
}
